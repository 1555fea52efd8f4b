package io.rvi.bench.load;

import java.time.Duration;

/**
 * The limits on a warm-up's duration. Equal limits give it a fixed length.
 *
 * @param min the minimum duration, even if the load is steady earlier
 * @param max the maximum duration, even if the load is not yet steady
 */
public record WarmUpLimits(Duration min, Duration max) {
  /**
   * The maximum length of the warm-up for an additional load shape (a kind of load, such as an open
   * loop) on warm JVMs. Such a shape needs little compilation, and a high-throughput shape would
   * fill the disk in a longer warm-up.
   */
  private static final Duration FURTHER_LOAD_MAX = Duration.ofSeconds(75);

  public WarmUpLimits {
    if (min.isNegative() || max.compareTo(min) < 0) {
      throw new IllegalArgumentException(
          "a warm-up needs 0 <= minimum <= maximum, not " + min + " and " + max);
    }
  }

  /** A warm-up of exactly this length. */
  public static WarmUpLimits fixed(Duration length) {
    return new WarmUpLimits(length, length);
  }

  /** Returns the limits for another load shape on a cluster that has already been warmed up. */
  public WarmUpLimits forFurtherLoad() {
    return new WarmUpLimits(capped(min), capped(max));
  }

  private static Duration capped(Duration length) {
    return length.compareTo(FURTHER_LOAD_MAX) < 0 ? length : FURTHER_LOAD_MAX;
  }
}
