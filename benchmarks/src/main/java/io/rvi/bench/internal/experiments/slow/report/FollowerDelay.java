package io.rvi.bench.internal.experiments.slow.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Plot.Point;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.Outline;
import io.rvi.bench.internal.report.Outline.Rank;
import io.rvi.bench.internal.report.Readings;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.internal.report.Setup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Describes latency against the delay of one follower's links. */
record FollowerDelay(ReportData data, Outline outline) {
  private static final String SLOW = "slow";

  void add() {
    List<Integer> delays =
        new ArrayList<>(data.book().levels(SLOW, "delay-(\\d+)ms\\.p50\\.settled"));
    delays.removeIf(delay -> medians(delay).isEmpty());
    if (delays.isEmpty()) {
      outline.unmeasured("Latency with a slow follower", "-P experiment=slow");
      return;
    }
    int longest = Collections.max(delays);
    Readings medians = medians(longest);
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Added round trip (ms, not to scale)", false),
            new LinePlot.Axis("ms", true));
    for (Row row : medians.rows()) {
      plot.curve("Median", row.backend(), row.backend(), points(row, delays, "p50", "settled"));
      plot.curve("p99", row.backend(), row.backend(), points(row, delays, "p99", "during"));
    }
    Sentence finding =
        medians.statement(
            "With "
                + medians.replicas()
                + " and "
                + 2 * longest
                + " ms added to one follower's round trip, median latency was",
            "cluster");
    Sentence text =
        medians
            .with(SLOW, metric(longest, "p50.before"))
            .values()
            .between("Before the delay it was ", ". ")
            .say(
                "An in-sync set waits for its slowest member until that is evicted; a"
                    + " majority needs only the fastest replicas. Latency beyond one round trip"
                    + " depends on the implementation and its limits on requests in flight.");
    Setup setup = new Setup(data);
    Chart chart =
        setup.chart(
            "slow-follower",
            finding,
            "Append latency with one slow follower",
            plot,
            "cluster",
            setup.rate("outageRatePerSecond"));
    outline.answer(Rank.MAJOR, "What does one slow follower do?", chart, text);
  }

  private Readings medians(int delay) {
    return Readings.of(data, SLOW, metric(delay, "p50.settled")).where(one -> one.value() > 0);
  }

  private static String metric(int delay, String statistic) {
    return "delay-" + delay + "ms." + statistic;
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
