package io.rvi.bench.plan;

import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.List;

/**
 * A sweep of rising rates on each cluster, which measures latency by offered rate and the highest
 * sustained rate.
 *
 * @param ladder appends per second, ascending; the sweep ends at the first rate that is missed
 * @param length the length of the load at each rate; its first third does not count
 * @param warmUp the minimum warm-up before each rate
 * @param latencyMax the highest p99 at which a rate counts as sustained
 * @param steps the number of further rates that narrow down the limit afterwards; 0 for none
 * @param clusters the number of fresh clusters per cell, 1 or more, each with its own sweep
 */
public record RatePlan(
    List<Cell> cells,
    List<Integer> ladder,
    Duration length,
    Duration warmUp,
    Duration latencyMax,
    int steps,
    int clusters) {
  /** The quantile that {@code latencyMax} limits. */
  static final double BOUND_QUANTILE = 0.99;

  /** A load's length divided by this number is the length of its unmeasured start. */
  private static final int UNCOUNTED_PART = 3;

  public RatePlan {
    cells = List.copyOf(cells);
    ladder = List.copyOf(ladder);
    if (ladder.isEmpty() || ladder.get(0) < 1) {
      throw new IllegalArgumentException("rates are 1 or more, and at least one, not " + ladder);
    }
    for (int i = 1; i < ladder.size(); i++) {
      if (ladder.get(i) <= ladder.get(i - 1)) {
        throw new IllegalArgumentException("rates ascend, not " + ladder);
      }
    }
    if (clusters < 1 || steps < 0 || length.toMillis() < 1 || latencyMax.toNanos() < 1) {
      throw new IllegalArgumentException(
          "clusters, length and latency are above 0 and steps 0 or more, not "
              + List.of(clusters, length, latencyMax, steps));
    }
  }

  /** The unmeasured start of each load, in which the previous rate's queues drain. */
  public Duration uncounted() {
    return length.dividedBy(UNCOUNTED_PART);
  }

  /** Returns the length of the measured part of each load. */
  public Duration counted() {
    return length.minus(uncounted());
  }

  /** Whether a load at this rate has enough appends for a p99. */
  public boolean carries(int rate) {
    return SampleSize.carries(BOUND_QUANTILE, rate * counted().toMillis() / 1_000);
  }

  /** The number of appends that each load needs for a p99. */
  public static long appendsMin() {
    return SampleSize.carriedFrom(BOUND_QUANTILE);
  }
}
