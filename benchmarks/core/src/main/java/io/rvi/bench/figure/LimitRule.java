package io.rvi.bench.figure;

import org.jspecify.annotations.Nullable;

/**
 * What a measured time can say about a limit. It decides a limit only if the limit lies outside its
 * interval. Tables, charts and reviews all ask this rule.
 *
 * @param canAdmit whether the time can show that a limit is met
 * @param canReject whether it can show that a limit is missed
 */
public record LimitRule(boolean canAdmit, boolean canReject) {
  /**
   * A pooled percentile cannot rule out a design, because a single bad cluster can determine it.
   * One from turns can, because its interval allows for that. So can the lower end alone, where
   * failed appends leave no upper one.
   *
   * @param isBeyondDoubt whether the figure has no {@linkplain Citing#doubts doubts}
   * @param sample null if it is not known
   */
  public static LimitRule ofP99(
      CitedFigure p99, boolean isBeyondDoubt, boolean isPooled, @Nullable Sample sample) {
    boolean isOfTurns = sample != null && sample.unit() == Sample.Unit.TURN;
    boolean isSound = isBeyondDoubt && (hasSample(p99) || (isOfTurns && p99.atLeast()));
    return new LimitRule(isSound && !p99.atLeast(), isSound && (isOfTurns || !isPooled));
  }

  /** A load's p99 is at least its median, so a median above the limit rules the design out. */
  public static LimitRule ofMedian(CitedFigure median, boolean isBeyondDoubt) {
    return new LimitRule(false, isBeyondDoubt && hasSample(median));
  }

  private static boolean hasSample(CitedFigure time) {
    return time.low() != null && time.high() != null && time.forks() >= CitingRule.MEASUREMENTS_MIN;
  }

  /** Whether the whole interval is within a limit, which is in the figure's unit. */
  public static boolean isWithin(CitedFigure time, double limit) {
    Double high = time.high() == null ? time.value() : time.high();
    return high != null && high <= limit;
  }

  /** Whether the whole interval is above a limit, which is in the figure's unit. */
  public static boolean isAbove(CitedFigure time, double limit) {
    Double low = time.low() == null ? time.value() : time.low();
    return low != null && low > limit;
  }
}
