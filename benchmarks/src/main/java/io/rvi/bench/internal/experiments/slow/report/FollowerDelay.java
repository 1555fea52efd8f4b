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
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Describes latency against the delay of one follower's links. */
record FollowerDelay(ReportData data, Outline outline) {
  private static final String SLOW = SlowReporter.SLOW;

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
      for (String windows : List.of("", SlowReporter.MATCHED)) {
        String name = row.backend() + (windows.isEmpty() ? "" : ", matched windows");
        plot.curve("Median", row.backend(), name, points(row, delays, windows + ".p50", "settled"));
        plot.curve("p99", row.backend(), name, points(row, delays, windows + ".p99", "during"));
      }
    }
    Sentence finding = finding(medians, longest);
    Sentence text =
        medians
            .with(SLOW, metric(longest, ".p50.before"))
            .values()
            .between("Before the delay it was ", ". ")
            .say(
                "An in-sync set waits for its slowest member until that is evicted; a"
                    + " majority needs only the fastest replicas. ")
            .append(causes(medians, longest));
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

  private static Sentence finding(Readings medians, int delay) {
    String opening =
        "With "
            + medians.replicas()
            + " and "
            + 2 * delay
            + " ms added to one follower's round trip, median latency was";
    Readings matched = medians.with(SLOW, metric(delay, SlowReporter.MATCHED + ".p50.settled"));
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

  /** The split for the first backend that must wait for the follower; a table has the others. */
  private Sentence causes(Readings medians, int delay) {
    for (Readings.Reading protocol :
        medians.with(SLOW, metric(delay, "." + WindowSplit.PROTOCOL)).all()) {
      String cell = protocol.row().cell();
      Optional<CitedFigure> windows =
          data.book().measured(SLOW, cell, metric(delay, "." + WindowSplit.WINDOWS));
      Optional<CitedFigure> rest =
          data.book().measured(SLOW, cell, metric(delay, "." + WindowSplit.REST));
      if (protocol.value() > 0 && windows.isPresent() && rest.isPresent()) {
        return Sentence.of("Of the increase for " + protocol.row().backend() + ", ")
            .show(protocol.figure())
            .say(" is the protocol's round trip, ")
            .show(windows.get())
            .say(
                " goes away with wide, matched windows (the limits on replication messages and client requests in flight), and ")
            .show(rest.get())
            .say(" remains.");
      }
    }
    return Sentence.of(
        "Latency beyond one round trip depends on the implementation and its limits on requests in flight.");
  }

  private Readings medians(int delay) {
    return Readings.of(data, SLOW, metric(delay, ".p50.settled")).where(one -> one.value() > 0);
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
