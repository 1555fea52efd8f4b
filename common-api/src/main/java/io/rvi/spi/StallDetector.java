package io.rvi.spi;

/**
 * Detects work that is pending but makes no progress for too long. The detector has no clock or
 * thread: the caller samples the work periodically and passes in the time.
 *
 * <p>The interval between two consecutive samples counts toward a stall only if both samples show
 * pending work and no work completed in between. The time counted for each interval is capped,
 * because a long interval means that the process was paused or the sampling thread was busy, which
 * is no evidence of a stalled disk.
 */
public final class StallDetector {
  private final long stallNanosMax;
  private final long gapNanosMax;

  /** The progress counter at the last sample. */
  private long done;

  private boolean waiting;
  private long sampledAtNanos;

  /**
   * The observed length of the current stall, or 0 when no work is pending. It never exceeds the
   * true length.
   */
  private long stoodStillNanos;

  /**
   * Creates a detector.
   *
   * @param stallNanosMax how long work may make no progress before it is stalled; must be above 0
   * @param gapNanosMax the most time counted for one interval between samples; must be above 0. It
   *     should be less than {@code stallNanosMax}, so that a single long interval is never a stall.
   */
  public StallDetector(long stallNanosMax, long gapNanosMax) {
    if (stallNanosMax < 1 || gapNanosMax < 1) {
      throw new IllegalArgumentException(
          "both bounds must be above 0, not " + stallNanosMax + " and " + gapNanosMax);
    }
    this.stallNanosMax = stallNanosMax;
    this.gapNanosMax = gapNanosMax;
  }

  /**
   * Takes a sample and returns whether the work is stalled.
   *
   * @param doneUpTo a counter that increases when, and only when, work completes
   * @param askedUpTo greater than {@code doneUpTo} while work is pending
   * @param nowNanos the time on a monotonic clock
   */
  public boolean isStalled(long doneUpTo, long askedUpTo, long nowNanos) {
    boolean waits = doneUpTo < askedUpTo;
    boolean stoodStill = waits && waiting && doneUpTo == done;
    long gapNanos = Math.min(nowNanos - sampledAtNanos, gapNanosMax);
    stoodStillNanos = stoodStill ? stoodStillNanos + gapNanos : 0;
    done = doneUpTo;
    waiting = waits;
    sampledAtNanos = nowNanos;
    return stoodStillNanos >= stallNanosMax;
  }

  /** How long the work has been observed to make no progress. */
  public long stoodStillNanos() {
    return stoodStillNanos;
  }
}
