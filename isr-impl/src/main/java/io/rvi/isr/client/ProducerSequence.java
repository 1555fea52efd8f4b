package io.rvi.isr.client;

/**
 * Numbers a producer's records in one partition, starting from 0 in each producer epoch. The leader
 * refuses a gap in the sequence, so the producer starts a new epoch whenever a numbered record may
 * never reach the leader.
 */
final class ProducerSequence {
  private final long producerId;
  private int epoch;
  private long next;

  ProducerSequence(long producerId) {
    this.producerId = producerId;
  }

  long producerId() {
    return producerId;
  }

  int epoch() {
    return epoch;
  }

  /** Reserves the next {@code count} numbers and returns the first. */
  long take(int count) {
    long first = next;
    next += count;
    return first;
  }

  void beginEpoch() {
    epoch++;
    next = 0;
  }
}
