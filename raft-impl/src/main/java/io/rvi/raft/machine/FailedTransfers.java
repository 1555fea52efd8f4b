package io.rvi.raft.machine;

import io.rvi.api.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the nodes that recently failed to take over a group's leadership. Ratis rejects all
 * writes during a transfer, so a transfer to such a node is not retried at once. Thread-safe.
 */
final class FailedTransfers {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Map<NodeId, Long> failedAt = new ConcurrentHashMap<>();

  /** Records that a transfer to the node has failed. */
  void failed(NodeId node) {
    failedAt.put(node, System.nanoTime());
  }

  boolean includes(NodeId node) {
    Long at = failedAt.get(node);
    return at != null && System.nanoTime() - at < NANOS;
  }
}
