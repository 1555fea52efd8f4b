package io.rvi.isr.wire;

import io.netty.util.internal.PlatformDependent;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory that unfinished frames of clients hold on all connections of one node, and says
 * whether there may be more: a few clients that begin a long frame and stop must not take the
 * memory that a node answers and replicates with.
 *
 * <p>A client over the limit is disconnected. Pausing reads could deadlock, with every client
 * holding part of a frame. Nodes are exempt so that replication keeps up.
 */
final class InboundFrames {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  /**
   * Nothing is held.
   *
   * @param bytesMax what all connections of clients together may hold
   */
  InboundFrames(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** With a quarter of the direct memory that this process may have. */
  static InboundFrames ofThisProcess() {
    return new InboundFrames(PlatformDependent.maxDirectMemory() / 4);
  }

  /**
   * Takes memory for a frame, if there is room; a frame that is alone may always go on, however
   * long it is.
   *
   * @param more bytes
   * @param held bytes that the same frame holds already
   */
  boolean take(long more, long held) {
    long all = bytes.addAndGet(more);
    if (all <= bytesMax || all == held + more) {
      return true;
    }
    bytes.addAndGet(-more);
    return false;
  }

  /** Gives back what a frame held. */
  void release(long held) {
    bytes.addAndGet(-held);
  }
}
