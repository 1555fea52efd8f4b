package io.rvi.raft.client;

import io.rvi.api.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts the batches that a client has in flight to each node, over all partitions. */
final class NodeWindows {
  private final Map<NodeId, AtomicInteger> batches = new ConcurrentHashMap<>();

  /**
   * One partition's part of a node's count. A share is not thread-safe, but different threads may
   * use different shares concurrently.
   */
  final class Share {
    private AtomicInteger total = new AtomicInteger();
    private int own;

    /** Sets this partition's count. If {@code leader} is null, the batches count toward no node. */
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

    /** The batches that other partitions have in flight to this partition's leader. */
    int others() {
      return total.get() - own;
    }
  }
}
