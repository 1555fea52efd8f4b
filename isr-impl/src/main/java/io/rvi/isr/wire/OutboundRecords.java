package io.rvi.isr.wire;

import io.netty.util.internal.PlatformDependent;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of records that are queued for sending across all connections of a node, so that
 * direct memory remains for incoming data.
 *
 * <p>Clients together may use half of the budget, so that heavy reading cannot make replicas fall
 * behind. Bytes queued for nodes do not count against that half. Two further limits keep one
 * connection from starving the others: it may queue at most a quarter of the budget, and no more
 * than the amount that would remain free. These two limits do not apply to a connection that has
 * nothing queued. If no connection has anything queued, one reply of any size is allowed.
 */
final class OutboundRecords {
  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();

  /** The part of {@link #bytes} that is queued for clients. */
  private final AtomicLong clientBytes = new AtomicLong();

  /** Creates a budget of {@code bytesMax} bytes for all connections together. */
  OutboundRecords(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Creates a budget of half of the JVM's maximum direct memory. */
  static OutboundRecords ofThisProcess() {
    return new OutboundRecords(PlatformDependent.maxDirectMemory() / 2);
  }

  /**
   * Whether a connection may queue more records.
   *
   * @param more the additional bytes
   * @param held the bytes that the connection has already queued
   * @param client whether the peer is a client rather than a node
   */
  boolean haveRoom(int more, long held, boolean client) {
    long all = bytes.get();
    long free = bytesMax - all - more;
    if (client) {
      free = Math.min(free, bytesMax / 2 - clientBytes.get() - more);
    }
    if (all > 0 && free < 0) {
      return false;
    }
    return held == 0 || held + more <= Math.min(bytesMax / 4, free);
  }

  /**
   * Adjusts the count of queued bytes.
   *
   * @param more positive when bytes are queued, and negative once they are written
   * @param client whether the peer is a client rather than a node
   */
  void add(int more, boolean client) {
    bytes.addAndGet(more);
    if (client) {
      clientBytes.addAndGet(more);
    }
  }
}
