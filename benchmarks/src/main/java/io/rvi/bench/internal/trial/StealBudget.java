package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.analysis.ConditionMarks;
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

  /** The budget of one warm cluster. A run with a fixed warm-up keeps its fixed length. */
  public static StealBudget of(Shape shape) {
    Duration max = shape.warmUpMax() == null ? Duration.ZERO : shape.warmUpMax();
    return new StealBudget(max.compareTo(REPEATS_MAX) < 0 ? max : REPEATS_MAX);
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
