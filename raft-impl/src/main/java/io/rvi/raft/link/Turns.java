package io.rvi.raft.link;

import java.time.Duration;

/**
 * A rate limiter that allows an initial burst, and then spaces out its callers in the order of
 * their requests. Each permit is called a turn. The limiter keeps the retries of many groups from
 * using up the CPU time that those groups need to recover. Thread-safe.
 */
public final class Turns {
  private final long spacingNanos;
  private final long burstNanos;

  /** The time at which all turns granted so far would end without the burst allowance. */
  private long busyUntilNanos;

  /**
   * Creates a limiter with its full burst available.
   *
   * @param spacing the time between turns once the burst is used up
   * @param burst the number of turns granted without a wait after an idle period
   * @param nowNanos the current monotonic time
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
