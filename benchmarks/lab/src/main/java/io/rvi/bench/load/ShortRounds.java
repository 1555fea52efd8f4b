package io.rvi.bench.load;

import java.time.Duration;
import java.util.Arrays;

/**
 * Leaves the slowest short rounds out when a load's rate is judged. A single stall can wipe out a
 * short round's throughput, whereas overload affects every round.
 */
public final class ShortRounds {
  /**
   * The maximum length of a round that counts as short. It is also the limit on the total length of
   * the rounds that are ignored. A load in a single round may miss its rate by 5%, and this value
   * is 5% of 12 s, the load duration in the {@code parity} preset.
   */
  private static final Duration SHORT_ROUND = Duration.ofMillis(600);

  /**
   * Up to 1/n of all rounds are ignored, where n is this value. With exactly four short rounds, one
   * is still ignored.
   */
  private static final int IGNORED_PART = 5;

  private ShortRounds() {}

  /** Returns the mean of the rates that count, for rounds that were each measured this long. */
  public static double meanRate(double[] perSecond, Duration each) {
    boolean areShort = perSecond.length > 3 && each.compareTo(SHORT_ROUND) <= 0;
    long ignored = Math.min(perSecond.length / IGNORED_PART, SHORT_ROUND.dividedBy(each));
    return Arrays.stream(perSecond)
        .sorted()
        .skip(areShort ? Math.max(1, ignored) : 0)
        .average()
        .orElseThrow();
  }
}
