package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot.Point;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.spi.SettingType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Charts latency against distance, and concludes what waiting for all replicas costs. */
record DistanceAnswer(ReportData data, Outline outline) {
  private static final String NAME = Distance.NAME;

  void add() {
    List<Distance> distances = distances();
    if (distances.isEmpty()) {
      outline.unmeasured("Latency by network distance", "--preset distance");
      return;
    }
    Distance longest = distances.get(distances.size() - 1);
    MetricByBackend medians = medians(longest);
    Row first = medians.rows().get(0);
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Added round trip (ms)", true, "+%s ms"),
            new LinePlot.Axis("ms", true));
    for (Row row : medians.rows()) {
      plot.curve("Backends", row.backend(), row.backend(), points(row.cell(), distances));
    }
    Set<Replication> drawn = EnumSet.noneOf(Replication.class);
    for (Row row : medians.rows()) {
      boolean waitsForAll = data.usesInSyncSet(row.backend());
      Replication rule = waitsForAll ? Replication.IN_SYNC_SET : Replication.MAJORITY;
      if (drawn.add(rule)) {
        plot.curve(
            "Baseline",
            row.backend(),
            waitsForAll ? "waits for all" : "waits for a majority",
            points(baseline(rule, row), distances));
      }
    }
    Sentence finding =
        medians.statement(
            "With "
                + medians.replicas()
                + " and "
                + Figures.plain(longest.millis())
                + " ms added to a round trip, median latency was",
            "cluster");
    ConditionsText setup = new ConditionsText(data);
    outline.answer(
        Topic.LATENCY,
        "What does distance cost?",
        setup.chart(
            NAME,
            finding,
            "Median append latency by round trip",
            plot,
            "cluster",
            setup.rate("ratePerSecond")));
    Sentence cost = costOfWaitingForAll(first, distances);
    if (!cost.isEmpty()) {
      outline.conclude(Topic.LATENCY, Cause.PROTOCOL, cost);
    }
    outline.conclude(Topic.LATENCY, Cause.NONE, finding);
  }

  /** The configured distances that have medians, shortest first. */
  private List<Distance> distances() {
    return data.conditions().value(Distance.KEY).stream()
        .flatMap(text -> Stream.of(text.split(",", -1)))
        .map(SettingType.DURATION::parse)
        .sorted()
        .map(Distance::of)
        .filter(one -> !medians(one).isEmpty())
        .toList();
  }

  /** Empty without intervals across repetitions. */
  private Sentence costOfWaitingForAll(Row row, List<Distance> distances) {
    List<Sentence> parts = new ArrayList<>();
    for (Distance one : distances) {
      data.book()
          .measured(
              NAME,
              baseline(Replication.IN_SYNC_SET, row),
              one.label() + DistanceReporter.AGAINST_MAJORITY)
          .filter(Figures::hasInterval)
          .ifPresent(
              ratio ->
                  parts.add(
                      new Sentence()
                          .show(ratio, Figures.withInterval(ratio))
                          .say(" at " + Figures.plain(one.millis()) + " ms")));
    }
    return Sentence.list(parts)
        .between(
            "In a minimal implementation of both rules, waiting for all replicas instead of a majority multiplies median latency by ",
            " of added round trip");
  }

  private MetricByBackend medians(Distance distance) {
    return MetricByBackend.of(data, NAME, distance.label() + ".p50").where(one -> one.value() > 0);
  }

  private static String baseline(Replication rule, Row row) {
    return Floors.of(
            rule,
            row.replicas(),
            Flush.valueOf(row.flush().toUpperCase(Locale.ROOT)),
            row.recordBytes())
        .name();
  }

  private List<Point> points(String subject, List<Distance> distances) {
    List<Point> points = new ArrayList<>();
    for (Distance one : distances) {
      data.book()
          .positive(NAME, subject, one.label() + ".p50")
          .ifPresent(
              figure -> points.add(new Point(one.millis(), Figures.plain(one.millis()), figure)));
    }
    return points;
  }
}
