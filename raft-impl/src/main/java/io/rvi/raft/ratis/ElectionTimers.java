package io.rvi.raft.ratis;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * Changes the election timeouts of a running replica. Ratis sets them only once, when the replica
 * opens.
 */
public final class ElectionTimers {
  private ElectionTimers() {}

  /**
   * Sets both timeouts. Ratis reads the minimum and then the maximum without a lock, so the maximum
   * must never fall below a minimum that Ratis may have read. If {@code maxMs} is below the
   * previous minimum, that minimum therefore serves as the maximum until the next call.
   */
  public static void set(RaftServer.Division replica, long minMs, long maxMs) {
    DivisionProperties timers = replica.properties();
    if (timers.minRpcTimeoutMs() != minMs || timers.maxRpcTimeoutMs() != maxMs) {
      Members ratis = Members.get();
      ratis.timeoutMax.set(timers, millis(Math.max(maxMs, timers.minRpcTimeoutMs())));
      ratis.timeoutMin.set(timers, millis(minMs));
    }
  }

  private static TimeDuration millis(long ms) {
    return TimeDuration.valueOf(ms, TimeUnit.MILLISECONDS);
  }
}
