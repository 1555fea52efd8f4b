package io.rvi.isr.wire;

import io.netty.util.internal.PlatformDependent;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that clients' incomplete frames hold across all connections of a node. Without
 * it, a few clients that start a large frame and then stall could take the memory that the node
 * needs for replies and replication.
 *
 * <p>A client over the limit is disconnected. Pausing its reads instead could cause a deadlock, in
 * which every client has sent part of a frame and none can finish. Nodes are exempt so that
 * replication keeps up.
 */
final class InboundFrames {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  /** Creates a budget of {@code bytesMax} bytes for all client connections together. */
  InboundFrames(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Creates a budget of a quarter of the JVM's maximum direct memory. */
  static InboundFrames ofThisProcess() {
    return new InboundFrames(PlatformDependent.maxDirectMemory() / 4);
  }

  /**
   * Reserves memory for a frame and returns whether that succeeded. A frame may exceed the limit if
   * no other frame holds any memory.
   *
   * @param more the additional bytes
   * @param held the bytes that the same frame already holds
   */
  boolean take(long more, long held) {
    long all = bytes.addAndGet(more);
    if (all <= bytesMax || all == held + more) {
      return true;
    }
    bytes.addAndGet(-more);
    return false;
  }

  /** Releases the bytes that a frame held. */
  void release(long held) {
    bytes.addAndGet(-held);
  }
}
