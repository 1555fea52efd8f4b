package io.rvi.raft.client;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that a client uses for incomplete appends. Thread-safe. */
final class PendingBudget {
  /** The maximum number of pending records. Even an empty record uses memory. */
  static final int RECORDS_MAX = 1 << 20;

  private final long bytesMax;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicInteger records = new AtomicInteger();

  PendingBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Reserves space for a record. Returns false, and reserves nothing, if the record does not fit.
   */
  boolean take(int payloadBytes) {
    if (records.incrementAndGet() > RECORDS_MAX) {
      records.decrementAndGet();
      return false;
    }
    if (bytes.addAndGet(payloadBytes) > bytesMax) {
      bytes.addAndGet(-payloadBytes);
      records.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Releases the space that {@link #take} reserved. */
  void give(int payloadBytes) {
    bytes.addAndGet(-payloadBytes);
    records.decrementAndGet();
  }

  long bytesMax() {
    return bytesMax;
  }
}
