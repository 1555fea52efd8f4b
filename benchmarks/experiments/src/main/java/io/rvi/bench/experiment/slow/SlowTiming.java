package io.rvi.bench.experiment.slow;

import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Computes latency statistics for time windows of a load. */
final class SlowTiming {
  private SlowTiming() {}

  /**
   * The counts and percentiles of the appends in one window.
   *
   * @param operations the operations of a load that has ended
   */
  static SlowFinding.Window window(OperationLog operations, long fromNs, long untilNs) {
    long[] responsesNs = new long[operations.size()];
    int acked = 0;
    long intended = 0;
    long ackedWithin = 0;
    for (int i = 0; i < operations.size(); i++) {
      boolean committed = operations.outcome(i) == Outcome.COMMITTED;
      if (committed && isWithin(operations.endedNs(i), fromNs, untilNs)) {
        ackedWithin++;
      }
      if (isWithin(operations.intendedNs(i), fromNs, untilNs)) {
        intended++;
        if (committed) {
          responsesNs[acked++] = operations.responseNs(i);
        }
      }
    }
    long[] sorted = Arrays.copyOf(responsesNs, acked);
    Arrays.sort(sorted);
    return new SlowFinding.Window(
        intended,
        acked,
        ackedWithin,
        atQuantile(sorted, intended, 0.50),
        atQuantile(sorted, intended, 0.99));
  }

  private static boolean isWithin(long timeNs, long fromNs, long untilNs) {
    return timeNs >= fromNs && timeNs < untilNs;
  }

  /** The nearest-rank quantile. Unacknowledged appends count as slower than all others. */
  private static @Nullable Long atQuantile(long[] sorted, long intended, double quantile) {
    int rank = (int) Math.max(1, (long) Math.ceil(quantile * intended));
    return rank > sorted.length ? null : (Long) sorted[rank - 1];
  }
}
