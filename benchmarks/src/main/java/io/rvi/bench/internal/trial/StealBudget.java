package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.marks.ConditionMarks;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which rounds to repeat because the hypervisor took the CPUs away. It never sees a
 * latency. Steal time accrues only while there is work, so busy rounds are repeated more often.
 */
public final class StealBudget {
  private static final Duration REPEATS_MAX = Duration.ofMinutes(1);

  /** Bursts of steal time can last for twenty minutes. */
  private static final Duration POOLED_REPEATS_MAX = Duration.ofMinutes(30);

  private static final Logger LOG = LoggerFactory.getLogger(StealBudget.class);

  private final Duration length;
  private Duration spent = Duration.ZERO;

  /** Allows repeats of this length in total. */
  public StealBudget(Duration length) {
    this.length = length;
  }

  /** The budget of one warm cluster. A run with a fixed warm-up keeps its fixed length. */
  public static StealBudget of(Shape shape) {
    Duration max = shape.warmUpMax() == null ? Duration.ZERO : shape.warmUpMax();
    return new StealBudget(max.compareTo(REPEATS_MAX) < 0 ? max : REPEATS_MAX);
  }

  /**
   * The same for the latency experiment. One starved repetition would decide a pooled p99, so such
   * loads wait much longer, but only until one is starved regardless: the host may never be quiet.
   */
  public static StealBudget of(Shape shape, int repetitions, List<CellFinding> earlier) {
    long each = Math.round(shape.ratePerSecond() * Estimates.seconds(shape.measured()));
    boolean isPooled =
        !SampleSize.carries(0.99, each) && SampleSize.carries(0.99, each * repetitions);
    boolean wasStarved =
        earlier.stream()
            .flatMap(found -> Stream.ofNullable(found.load()))
            .anyMatch(load -> load.marks(load.p50()).contains(Mark.CPU_STARVED));
    return isPooled && !wasStarved && shape.warmUpMax() != null
        ? new StealBudget(POOLED_REPEATS_MAX)
        : of(shape);
  }

  /** Whether to repeat a round of this length; if so, its time is spent. */
  boolean repeats(double stolenShare, Duration round) {
    if (stolenShare <= ConditionMarks.STOLEN_MAX || spent.plus(round).compareTo(length) > 0) {
      return false;
    }
    boolean wasBrief = spent.compareTo(REPEATS_MAX) <= 0;
    spent = spent.plus(round);
    if (wasBrief && spent.compareTo(REPEATS_MAX) > 0) {
      LOG.warn(
          "the hypervisor is taking CPU time from this machine; repeating disturbed rounds for up to {} minutes",
          length.toMinutes());
    }
    return true;
  }
}
