package io.rvi.bench.internal.experiments.slow.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot.Point;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Describes latency against the delay of one follower's links. */
record FollowerDelay(ReportData data, Outline outline) {
  private static final String SLOW = SlowReporter.SLOW;

  /** Above the factor by which implementations differ without a slow follower. */
  private static final double SLOWED = 10;

  void add() {
    List<Integer> delays =
        new ArrayList<>(data.book().levels(SLOW, "delay-(\\d+)ms\\.p50\\.settled"));
    delays.removeIf(delay -> medians(delay).isEmpty());
    if (delays.isEmpty()) {
      outline.unmeasured("Latency at several delays of one follower", "-P experiment=slow");
      return;
    }
    int longest = Collections.max(delays);
    MetricByBackend medians = medians(longest);
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Added round trip (ms, not to scale)", false, "+%s ms"),
            new LinePlot.Axis("ms", true));
    for (String windows : List.of("", SlowReporter.MATCHED)) {
      String kind = windows.isEmpty() ? "" : ", matched windows";
      for (Row row : medians.rows()) {
        plot.curve(
            "Median" + kind,
            row.backend(),
            row.backend(),
            points(row, delays, windows + ".p50", "settled"));
        plot.curve(
            "p99" + kind,
            row.backend(),
            row.backend(),
            points(row, delays, windows + ".p99", "during"));
      }
    }

    Sentence finding = finding(medians, longest);
    Contrast.of(medians, SLOWED).ifPresent(split -> conclude(split, medians, longest, finding));
    ConditionsText setup = new ConditionsText(data);
    Chart chart =
        setup.chart(
            "slow-follower",
            finding,
            "Append latency with one slow follower",
            plot,
            "cluster",
            setup.rate("outageRatePerSecond"));
    outline.answer(Topic.STALLS, "What does one slow follower do?", chart);
  }

  /**
   * Backends of different protocols also differ in their code and windows, so their gap gets no
   * cause. The baselines differ in the acknowledgement rule alone, and show what that rule costs.
   */
  private void conclude(Contrast split, MetricByBackend medians, int delay, Sentence finding) {
    Sentence words =
        finding.between(
            "One slow follower costs "
                + split.high().backends()
                + " far more than "
                + split.low().backends()
                + ". ",
            "");
    MetricByBackend baselines = medians.with(SLOW, metric(delay, ".p50.settled.baseline"));
    Cause cause = Cause.UNKNOWN;
    if (differOnlyInCode(medians.rows())) {
      cause = Cause.IMPLEMENTATION;
    } else if (baselines.all().size() == medians.all().size()) {
      cause = Cause.NONE;
      words.append(
          baselines
              .values()
              .between(". In a minimal implementation, the acknowledgement rule alone takes ", ""));
    }
    outline.conclude(Topic.STALLS, cause, words);
  }

  private boolean differOnlyInCode(List<Row> rows) {
    ReplicationProtocol protocol = data.protocol(rows.get(0).backend());
    return protocol != ReplicationProtocol.UNDECLARED
        && data.differences().isEmpty()
        && rows.stream().allMatch(row -> data.protocol(row.backend()) == protocol)
        && rows.stream().map(data::minIsr).distinct().count() == 1;
  }

  private static Sentence finding(MetricByBackend medians, int delay) {
    String opening =
        "With "
            + medians.replicas()
            + " and "
            + 2 * delay
            + " ms added to one follower's round trip, median latency was";
    MetricByBackend matched =
        medians.with(SLOW, metric(delay, SlowReporter.MATCHED + ".p50.settled"));
    if (matched.isEmpty()) {
      return medians.statement(opening, "cluster");
    }
    boolean saysOnce = medians.reservations("cluster").equals(matched.reservations("cluster"));
    Sentence first =
        saysOnce
            ? medians.values().between(opening + " ", "")
            : medians.statement(opening, "cluster");
    return first.append(matched.statement("; with matched windows,", "cluster"));
  }

  private MetricByBackend medians(int delay) {
    return MetricByBackend.of(data, SLOW, metric(delay, ".p50.settled"))
        .where(one -> one.value() > 0);
  }

  private static String metric(int delay, String statistic) {
    return "delay-" + delay + "ms" + statistic;
  }

  private List<Point> points(Row row, List<Integer> delays, String percentile, String window) {
    List<Point> points = new ArrayList<>();
    data.book()
        .positive(SLOW, row.cell(), metric(Collections.max(delays), percentile + ".before"))
        .ifPresent(one -> points.add(new Point(0, "0", one)));
    for (int delay : delays) {
      data.book()
          .positive(SLOW, row.cell(), metric(delay, percentile + "." + window))
          .ifPresent(
              one ->
                  points.add(
                      new Point(delays.indexOf(delay) + 1, Integer.toString(2 * delay), one)));
    }
    return points;
  }
}
