package io.rvi.bench.internal.experiments.rate.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot.Point;
import io.rvi.bench.report.internal.document.Sentence;
import java.util.ArrayList;
import java.util.List;

/** Describes latency against offered rate, and the highest rate sustained. */
record RateCurves(ReportData data, Outline outline) {
  private static final String RATE = "rate";

  void add() {
    MetricByBackend limits = MetricByBackend.of(data, RATE, RateReporter.BOUND);
    if (limits.isEmpty()) {
      outline.unmeasured("Latency at higher rates", "-P experiment=rate");
      return;
    }
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Offered appends/s (log scale)", true, "%s/s"),
            new LinePlot.Axis("ms", true));
    for (Row row : limits.rows()) {
      plot.curve("Median", row.backend(), row.backend(), points(row, "p50"));
      plot.curve("p99", row.backend(), row.backend(), points(row, "p99"));
    }
    if (plot.figures().isEmpty()) {
      outline.conclude(Topic.OTHER, Cause.NONE, finding(limits));
      return;
    }
    plot.limit("p99", limits.all().get(0).figure());
    String only = plot.figures().get(0).id().metric().split("\\.", 2)[0];
    String title =
        "Append latency "
            + (plot.hasOnePosition() ? "at " + only + " appends/s" : "by offered rate");
    String length = data.conditions().value("rateTime").map(time -> time + " per rate").orElse("");
    ConditionsText setup = new ConditionsText(data);
    String load = ConditionsText.join(length, setup.workload());
    Chart chart = setup.chart("offered-rate", finding(limits), title, plot, "cluster", load);
    outline.answer(Topic.OTHER, "What rate can it sustain?", chart);
  }

  private static Sentence finding(MetricByBackend limits) {
    MetricByBackend sustained = limits.with(RATE, RateReporter.SUSTAINED);
    MetricByBackend others = limits.where(one -> !sustained.rows().contains(one.row()));
    Sentence words = sustained.statement("the sustained rate was", "cluster");
    words.append(
        limits
            .with(RATE, RateReporter.NEXT)
            .values()
            .between("; the next rate tested, ", ", was not"));
    if (!others.isEmpty()) {
      words.separate("; ").say("no rate was confirmed for " + others.backends());
    }
    return Sentence.of("Within a p99 of ")
        .show(limits.all().get(0).figure())
        .say(", ")
        .append(words);
  }

  /** Stops at the first rate that a cluster missed: higher ones show only the better clusters. */
  private List<Point> points(Row row, String percentile) {
    List<Point> points = new ArrayList<>();
    for (int rate : data.book().levels(RATE, "(\\d+)\\.p50")) {
      if (data.book().positive(RATE, row.cell(), rate + ".missed").isPresent()) {
        break;
      }
      data.book()
          .positive(RATE, row.cell(), rate + "." + percentile)
          .ifPresent(figure -> points.add(new Point(rate, Integer.toString(rate), figure)));
    }
    return points;
  }
}
