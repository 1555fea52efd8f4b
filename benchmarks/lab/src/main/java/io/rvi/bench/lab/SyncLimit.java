package io.rvi.bench.lab;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;

/**
 * Computes how long the lab's ZooKeeper servers wait for an unresponsive ensemble member. No
 * session expires while the ensemble has no leader. A wait longer than {@code failureDetection}
 * would therefore prolong outages, and only for the backends that need ZooKeeper.
 */
public final class SyncLimit {
  /**
   * The key of this limit's row in {@code ParitySheet}, the table of settings that must be equal
   * for a fair comparison of backends.
   */
  public static final String KEY = "zooKeeperSyncLimit";

  /**
   * The minimum limit in milliseconds. The limit also applies to a follower's fsync and to the
   * election handshake, so cold JVMs on a busy machine could exceed a smaller value. The ensemble
   * would then keep re-electing its leader, which renews every session and hides real failures.
   */
  private static final long MS_MIN = 500;

  /**
   * The minimum limit in ticks. The ZooKeeper leader counts whole ticks, so a limit of one tick
   * could expire immediately.
   */
  private static final int TICKS_MIN = 2;

  private SyncLimit() {}

  /** ZooKeeper's {@code syncLimit} for a cluster with these settings. */
  public static int ticks(Settings settings, int tickMs) {
    return ticks(settings.get(CommonSettings.FAILURE_DETECTION).toMillis(), tickMs);
  }

  /** Returns the {@code syncLimit} closest to a duration, but at least the safe minimum. */
  public static int ticks(long limitMs, int tickMs) {
    return (int) Math.max(TICKS_MIN, Math.round((double) Math.max(MS_MIN, limitMs) / tickMs));
  }
}
