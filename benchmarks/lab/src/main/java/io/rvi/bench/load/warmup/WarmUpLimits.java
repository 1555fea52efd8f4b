package io.rvi.bench.load.warmup;

import java.time.Duration;

/**
 * How long a warm-up may last. Equal limits fix its length.
 *
 * @param min it continues at least this long, steady or not
 * @param max it ends after this long, steady or not
 */
public record WarmUpLimits(Duration min, Duration max) {
  /**
   * A new load shape on warm JVMs needs little compilation, and a fast one fills the disk. It gets
   * at most this long.
   */
  private static final Duration FURTHER_SHAPE_MAX = Duration.ofSeconds(75);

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

  /** The limits for another load shape on a cluster that was warmed within these. */
  public WarmUpLimits forFurtherShape() {
    return new WarmUpLimits(capped(min), capped(max));
  }

  private static Duration capped(Duration length) {
    return length.compareTo(FURTHER_SHAPE_MAX) < 0 ? length : FURTHER_SHAPE_MAX;
  }
}
