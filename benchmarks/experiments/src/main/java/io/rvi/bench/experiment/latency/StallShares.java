package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.FewRepetitions;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.load.SlowestTimes;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Computes the share of appends that were delayed by a simulated disk's stalls. If that share is
 * near 1%, it is more stable than the p99, because chance then decides whether the p99 falls on a
 * stalled append.
 */
final class StallShares {
  static final Share.Kind KIND =
      new Share.Kind(
          "append.stalled",
          "Appends delayed by disk stalls",
          "The share of appends that took longer than half of a simulated fsync stall.");

  private StallShares() {}

  /** Returns a share for each cell, or an empty list if the run's disk had no stalls. */
  static List<Share> of(RunData run) {
    String delay = run.settings().fsyncDelay().orElse("");
    if (delay.isEmpty() || !FsyncDelay.stalls(delay)) {
      return List.of();
    }
    double limitNs = FsyncDelay.parse(delay).stall().meanNs() / 2;
    return Share.cells(run)
        .map(
            cell ->
                new Share(
                    cell,
                    above(
                            limitNs,
                            run.findings().loads(cell.name()).stream()
                                .flatMap(one -> Stream.ofNullable(one.slowest()))
                                .toList())
                        .withMarks(Share.marks(run, cell)),
                    above(
                        limitNs,
                        Share.baselines(run, cell).stream()
                            .flatMap(one -> Stream.ofNullable(one.slowest()))
                            .toList())))
        .filter(share -> share.own().value() != null)
        .toList();
  }

  /**
   * Returns the percentage of appends that were slower than the limit or failed, averaged over the
   * repetitions. It is a lower bound if a repetition had more slow appends than its finding stores.
   */
  static Figure above(double limitNs, List<SlowestTimes> repetitions) {
    int count = repetitions.size();
    if (count < CitingRule.MEASUREMENTS_MIN) {
      return Share.NONE;
    }
    double[] percents =
        repetitions.stream()
            .mapToDouble(one -> 100.0 * (slow(limitNs, one) + one.failed()) / one.operations())
            .toArray();
    double mean = StatUtils.mean(percents);
    if (repetitions.stream()
        .anyMatch(
            one ->
                slow(limitNs, one) == one.responseNs().size()
                    && slow(limitNs, one) + one.failed() < one.operations())) {
      return Figure.atLeast(PairedRatio.rounded(mean), Share.UNIT, count);
    }
    double margin = FewRepetitions.meanMargin(percents);
    return new Figure(
        PairedRatio.rounded(mean),
        Share.UNIT,
        PairedRatio.rounded(Math.max(0, mean - margin)),
        PairedRatio.rounded(Math.min(100, mean + margin)),
        false,
        count,
        "");
  }

  private static long slow(double limitNs, SlowestTimes times) {
    return times.responseNs().stream().filter(ns -> ns > limitNs).count();
  }
}
