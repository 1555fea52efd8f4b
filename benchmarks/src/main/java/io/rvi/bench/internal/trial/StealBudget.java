package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.analysis.ConditionMarks;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;

/**
 * Decides which rounds to repeat because the hypervisor took the CPUs away. It never sees a
 * latency. Steal time accrues only while there is work, so busy rounds are repeated more often.
 */
public final class StealBudget {
  private static final Duration REPEATS_MAX = Duration.ofMinutes(1);

  private Duration left;

  /** Allows repeats of this length in total. */
  public StealBudget(Duration length) {
    this.left = length;
  }

  /**
   * The budget of one warm cluster. A run with a fixed warm-up keeps its fixed length. A load that
   * is too short for its own p99 may wait for longer, because one starved repetition would decide
   * the pooled p99.
   */
  public static StealBudget of(Shape shape) {
    Duration max = shape.warmUpMax() == null ? Duration.ZERO : shape.warmUpMax();
    long operations = Math.round(shape.ratePerSecond() * Estimates.seconds(shape.measured()));
    boolean isPooled = !SampleSize.carries(0.99, operations);
    return new StealBudget(isPooled || max.compareTo(REPEATS_MAX) < 0 ? max : REPEATS_MAX);
  }

  /** Whether to repeat a round of this length; if so, its time is spent. */
  boolean repeats(double stolenShare, Duration round) {
    if (stolenShare <= ConditionMarks.STOLEN_MAX || left.compareTo(round) < 0) {
      return false;
    }
    left = left.minus(round);
    return true;
  }
}
