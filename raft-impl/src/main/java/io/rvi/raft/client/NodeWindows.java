package io.rvi.raft.client;

import io.rvi.api.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Holds the per-node state that all of a client's partitions share: the number of batches in flight
 * to the node, and the node's {@link NodeTurns}.
 */
final class NodeWindows {
  /**
   * A client with at most this many partitions is never limited by {@code NodeTurns}. Such a client
   * cannot keep enough threads busy to overload a node.
   */
  private static final int PARTITIONS_FREE = 24;

  private final AtomicInteger partitions = new AtomicInteger();
  private final Map<NodeId, AtomicInteger> batches = new ConcurrentHashMap<>();
  private final Map<NodeId, NodeTurns> turns = new ConcurrentHashMap<>();

  /** Returns the {@code NodeTurns} of a node. Every call must pass the same {@code tolerance}. */
  NodeTurns turnsAt(NodeId node, Duration tolerance) {
    return turns.computeIfAbsent(
        node, unused -> new NodeTurns(tolerance, () -> partitions.get() > PARTITIONS_FREE));
  }

  /**
   * One partition's contribution to the number of batches in flight to a node. A share is not
   * thread-safe, but different threads may use different shares concurrently.
   */
  final class Share {
    private AtomicInteger total = new AtomicInteger();
    private int own;

    Share() {
      partitions.incrementAndGet();
    }

    /**
     * Sets the number of batches that this partition has in flight. If {@code leader} is null, the
     * batches count toward no node.
     */
    void set(@Nullable NodeId leader, int inFlight) {
      AtomicInteger next =
          leader == null
              ? new AtomicInteger()
              : batches.computeIfAbsent(leader, node -> new AtomicInteger());
      total.addAndGet(-own);
      next.addAndGet(inFlight);
      total = next;
      own = inFlight;
    }

    /**
     * Returns the number of batches that other partitions have in flight to the node that leads
     * this partition.
     */
    int others() {
      return total.get() - own;
    }
  }
}
