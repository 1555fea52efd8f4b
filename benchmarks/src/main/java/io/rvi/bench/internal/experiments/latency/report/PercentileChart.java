package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The response time at each percentile, with a panel per replica count and flush class. */
record PercentileChart(ReportData data) {
  private static final String TITLE = "Append latency by percentile";
  private static final String CAPTION =
      "Response time of an append from its intended start, open loop, every intended append"
          + " counted; medians over the repetitions of each repetition's own percentile. A curve"
          + " ends where the operations carry no further percentile. Dashed: the floor's median,"
          + " the same bytes over bare sockets and files, waiting for as many followers.";
  private static final List<Double> QUANTILES =
      Stream.concat(Stream.of(0.5, 0.99), PercentileFigures.QUANTILES.stream()).sorted().toList();

  Block chart() {
    List<Row> rows = data.plainRows().stream().filter(row -> find(row, 0.5).isPresent()).toList();
    if (rows.stream().allMatch(row -> find(row, 0.9).isEmpty())) {
      String reason = "This bundle has no percentiles between the median and the tail.";
      return ReportData.leftOut("percentiles", TITLE, reason);
    }
    LinePlot lines = new LinePlot(data.backends());
    double widest = 1;
    for (Row row : rows) {
      List<Panel.Point> points = new ArrayList<>();
      for (double quantile : QUANTILES) {
        String label = CellName.of(row).option() + ", p" + Figures.percent(quantile);
        find(row, quantile)
            .ifPresent(one -> points.add(new Panel.Point(tail(quantile), one, label)));
      }
      widest = Math.max(widest, points.get(points.size() - 1).x());
      String panel = "n = " + row.replicas() + ", flush " + row.flush();
      data.book()
          .positive("floor", row.cell(), "floor.response.p50")
          .ifPresent(floor -> lines.level(panel, row.backend(), floor));
      lines.curve(panel, row.backend(), false, points);
    }
    Plot plot = lines.draw(scale(widest), "percentile of intended appends", "response time (ms)");
    boolean hasBars = plot.figures().stream().anyMatch(Figures::hasInterval);
    String bars = hasBars ? " Bars: 95 % intervals." : " Too few repetitions for intervals.";
    return data.loadChart("percentiles", title(rows), CAPTION + bars, "ratePerSecond", plot);
  }

  private Optional<CitedFigure> find(Row row, double quantile) {
    return data.book().positive("latency", row.cell(), PercentileFigures.metric(quantile));
  }

  /** The position of a quantile: each further nine adds the same distance. */
  private static double tail(double quantile) {
    return -Math.log10(1 - quantile);
  }

  private static Scale scale(double widest) {
    List<Scale.Tick> ticks =
        Stream.of(0.1, 0.5, 0.9, 0.99, 0.999, 0.9999)
            .map(quantile -> new Scale.Tick(tail(quantile), "p" + Figures.percent(quantile)))
            .filter(tick -> tick.value() <= widest + 1e-9)
            .toList();
    return new Scale(0, widest, false, ticks);
  }

  /** The medians at three replicas, if a title may state those of all backends. */
  private String title(List<Row> rows) {
    for (String flush : rows.stream().map(Row::flush).distinct().toList()) {
      List<Row> own =
          rows.stream().filter(row -> row.replicas() == 3 && row.flush().equals(flush)).toList();
      List<String> words = new ArrayList<>();
      for (Row row : own) {
        find(row, 0.5)
            .filter(median -> data.fitsTitle(median, row))
            .ifPresent(median -> words.add(row.backend() + " " + Figures.withInterval(median)));
      }
      if (!words.isEmpty() && words.size() == own.size()) {
        return "At n = 3, flush " + flush + ", the median append took " + String.join(", ", words);
      }
    }
    return TITLE;
  }
}
