package io.rvi.raft.machine;

import io.rvi.api.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Who did not take a group's leadership over a short while ago. Ratis refuses all writes while it
 * waits for that, so nobody is asked again at once. Safe for several threads.
 */
final class FailedTransfers {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Map<NodeId, Long> failedAt = new ConcurrentHashMap<>();

  /** A node did not take over. */
  void failed(NodeId node) {
    failedAt.put(node, System.nanoTime());
  }

  boolean includes(NodeId node) {
    Long at = failedAt.get(node);
    return at != null && System.nanoTime() - at < NANOS;
  }
}
