package io.rvi.bench.report;

import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TimePlot;
import java.util.List;
import java.util.Optional;

/** The chart of a run's timelines. */
final class LatencyOverTime {
  private static final double NS_PER_MS = 1e6;
  private static final double MIB = 1 << 20;

  private LatencyOverTime() {}

  static Optional<Block.Answer> of(ReportData data) {
    List<TimePlot.Load> loads =
        data.timelines().stream()
            .filter(one -> one.points().stream().anyMatch(at -> at.latency().operations() > 0))
            .map(
                one ->
                    new TimePlot.Load(
                        title(data, one),
                        one.backend(),
                        one.intervalNs() / 1e9,
                        one.points().stream().map(LatencyOverTime::interval).toList()))
            .toList();
    if (loads.isEmpty()) {
      return Optional.empty();
    }
    boolean hasTurns = data.timelines().stream().anyMatch(one -> one.turns() > 1);
    boolean hasFailures =
        loads.stream().flatMap(one -> one.intervals().stream()).anyMatch(one -> one.failed() > 0);
    String method =
        "Each panel is the first repetition of a load."
            + (hasTurns ? " The loads took turns, and the axis leaves out the breaks." : "")
            + (hasFailures ? " A failed append is drawn at its deadline." : "");
    String warning =
        data.timelines().stream().anyMatch(one -> missedRate(data, one))
            ? "Caution: a load whose title says \"rate missed\" did not reach its rate in at least"
                + " one repetition, so its times may be those of a growing queue."
            : "";
    return Optional.of(
        new Block.Answer(
            "The bars show what rvi observed at the same time, which need not be the cause.",
            new ConditionsText(data)
                .chartWithoutIds(
                    "latency-over-time",
                    Sentence.of("How does latency vary over time?"),
                    new TimePlot(data.backends(), loads),
                    method,
                    warning)));
  }

  private static boolean missedRate(ReportData data, Timeline load) {
    String rate = Measurement.rate(load.ratePerSecond());
    return data.figures().all().stream()
        .filter(one -> one.id().cell().equals(load.cell()) && Readings.missedRate(one))
        .anyMatch(one -> data.meanings().basis(one).load().startsWith(rate));
  }

  private static TimePlot.Interval interval(Timeline.Point point) {
    Timeline.Latency latency = point.latency();
    Timeline.Events events = point.events();
    Long writtenBack = events.writtenBackBytes();
    return new TimePlot.Interval(
        latency.operations(),
        latency.failed(),
        latency.p50Ns() / NS_PER_MS,
        latency.p99Ns() / NS_PER_MS,
        latency.maxNs() / NS_PER_MS,
        events.pauses().stream().mapToLong(JvmPauses::longestNs).max().orElse(0) / NS_PER_MS,
        (double) events.compiledMs(),
        writtenBack == null ? null : (Double) (writtenBack / MIB));
  }

  private static String title(ReportData data, Timeline load) {
    List<Design> designs = data.cells().stream().map(Design::of).toList();
    return ConditionsText.join(
        designs.stream()
            .filter(one -> one.cell().equals(load.cell()))
            .findFirst()
            .map(one -> one.fullName(designs))
            .orElse(load.cell()),
        Measurement.rate(load.ratePerSecond()),
        load.linkDelay() == null ? "" : "links delayed by " + load.linkDelay(),
        missedRate(data, load) ? "rate missed" : "");
  }
}
