package io.rvi.raft.transport;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Decides when heartbeats are due. Ratis sends a heartbeat once a follower has been silent for half
 * the minimum election timeout, and at most once per quarter of that timeout. Here all heartbeats
 * are sent on the ticks of one timer, so that the heartbeats of many groups share a system call.
 *
 * @param timeoutMinNanos the configured minimum election timeout. An overloaded leader lengthens
 *     its own timeout, but heartbeats ignore that, because a follower may still use the configured
 *     one.
 */
record HeartbeatTimes(long timeoutMinNanos) {
  /**
   * The maximum interval between ticks. An idle follower learns of a commit within two ticks, even
   * if the election timeouts are long.
   */
  private static final Duration TICK_MAX = Duration.ofMillis(30);

  private static final Duration TICK_MIN = Duration.ofMillis(1);

  static HeartbeatTimes of(RaftProperties properties) {
    return new HeartbeatTimes(
        RaftServerConfigKeys.Rpc.timeoutMin(properties).toLong(TimeUnit.NANOSECONDS));
  }

  long tickNanos() {
    return Math.max(TICK_MIN.toNanos(), Math.min(TICK_MAX.toNanos(), timeoutMinNanos / 8));
  }

  /** Whether a heartbeat must be sent now, because it would be late at the next tick. */
  boolean isDue(long silentNanos, long sinceHeartbeatNanos) {
    return silentNanos + tickNanos() >= timeoutMinNanos / 2
        && sinceHeartbeatNanos + tickNanos() >= timeoutMinNanos / 4;
  }
}
