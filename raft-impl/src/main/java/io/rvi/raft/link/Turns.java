package io.rvi.raft.link;

import java.time.Duration;

/**
 * Hands out turns at a bounded rate, in order of request, after an initial burst. It keeps the
 * retries of many groups from taking the CPU time that their recovery needs. Thread-safe.
 */
public final class Turns {
  private final long spacingNanos;
  private final long burstNanos;

  /** When the turns handed out so far would all be over, had there been no burst. */
  private long busyUntilNanos;

  /**
   * Turns of which a whole burst is available.
   *
   * @param spacing the time between turns once the burst is used up
   * @param burst how many turns need no wait after a quiet period
   * @param nowNanos the monotonic time
   */
  public Turns(Duration spacing, int burst, long nowNanos) {
    this.spacingNanos = spacing.toNanos();
    this.burstNanos = burst * spacingNanos;
    this.busyUntilNanos = nowNanos;
  }

  /** Takes the next turn and returns how long the caller must wait for it. */
  public synchronized Duration take(long nowNanos) {
    long backlogNanos = Math.max(0, busyUntilNanos - nowNanos) + spacingNanos;
    busyUntilNanos = nowNanos + backlogNanos;
    return Duration.ofNanos(Math.max(0, backlogNanos - burstNanos));
  }
}
