package io.rvi.bench.lab.internal.backend;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;

/**
 * How long the servers of the lab's ZooKeeper ensemble wait for a silent member. No session expires
 * while the ensemble has no leader, so a longer wait than {@code failureDetection} would prolong
 * the outages of only those backends that need ZooKeeper.
 */
public final class SyncLimit {
  /** The row of the parity sheet. */
  public static final String KEY = "zooKeeperSyncLimit";

  /**
   * The limit also bounds a follower's fsync and the handshake of an election, which cold JVMs on a
   * busy machine can miss. An ensemble that flaps renews every session, and so hides real failures.
   */
  private static final long MS_MIN = 500;

  /** The leader counts whole ticks, so a limit of one could pass at once. */
  private static final int TICKS_MIN = 2;

  private SyncLimit() {}

  /** ZooKeeper's {@code syncLimit} for a cluster with these settings. */
  public static int ticks(Settings settings, int tickMs) {
    return ticks(settings.get(CommonSettings.FAILURE_DETECTION).toMillis(), tickMs);
  }

  /** The nearest {@code syncLimit} to a time that an ensemble can keep. */
  public static int ticks(long limitMs, int tickMs) {
    return (int) Math.max(TICKS_MIN, Math.round((double) Math.max(MS_MIN, limitMs) / tickMs));
  }
}
