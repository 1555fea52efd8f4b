package io.rvi.client;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the records that a client holds, and their payload bytes. Thread-safe. */
final class Budget {
  /** Even an empty record uses memory. */
  static final int RECORDS_MAX = 1 << 20;

  private static final long ONE_RECORD = 1L << 40;

  private final long bytesMax;

  /** The records times {@link #ONE_RECORD}, plus their bytes, so that one update changes both. */
  private final AtomicLong held = new AtomicLong();

  Budget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Reserves room for a record. Returns false, and reserves nothing, if there is none. */
  boolean take(int payloadBytes) {
    long now = held.addAndGet(ONE_RECORD + payloadBytes);
    if (now / ONE_RECORD > RECORDS_MAX || now % ONE_RECORD > bytesMax) {
      give(1, payloadBytes);
      return false;
    }
    return true;
  }

  void give(int records, long payloadBytes) {
    held.addAndGet(-records * ONE_RECORD - payloadBytes);
  }
}
