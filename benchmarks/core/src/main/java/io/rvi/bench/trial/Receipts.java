package io.rvi.bench.trial;

/** Stamps a load's records, and hears when a consumer receives one. */
interface Receipts {
  /**
   * Returns the first eight bytes of a record.
   *
   * @param index the append's index in its load
   * @param number the append's position among all appends to the topic
   */
  long stamp(long index, long number);

  /** Notes that a record arrived at this {@link System#nanoTime}. */
  void received(byte[] payload, long nowNs);
}
