package io.rvi.bench.internal.trial;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The times at which consumers received the records of one round. Records are identified by the
 * round and index in their payload. Offsets cannot be used, because the producer may learn an
 * offset after the consumer has received the record, or never.
 */
final class ReceiveTimes {
  /** The placeholder for loads that are not timed end to end. */
  static final ReceiveTimes NONE = new ReceiveTimes(0);

  private static final long NOT_RECEIVED = Long.MIN_VALUE;

  private final int round;
  private long[] receivedNs = {};

  private ReceiveTimes(int round) {
    this.round = round;
  }

  /** Creates an empty instance for the next round. */
  ReceiveTimes next() {
    return new ReceiveTimes(round + 1);
  }

  /**
   * Returns the first eight bytes of a record, which identify this round and the record's index in
   * it.
   */
  long stamp(long index) {
    return ((long) round << Integer.SIZE) | Integer.toUnsignedLong((int) index);
  }

  /** Notes a record's first receipt. Records of other rounds are ignored. */
  void received(byte[] payload, long nowNs) {
    ByteBuffer stamp = ByteBuffer.wrap(payload);
    if (round != NONE.round && stamp.getInt() == round) {
      put(stamp.getInt(), nowNs);
    }
  }

  private synchronized void put(int index, long nowNs) {
    int length = receivedNs.length;
    if (index >= length) {
      receivedNs = Arrays.copyOf(receivedNs, 2 * (index + 1));
      Arrays.fill(receivedNs, length, receivedNs.length, NOT_RECEIVED);
    }
    if (receivedNs[index] == NOT_RECEIVED) {
      receivedNs[index] = nowNs;
    }
  }

  /**
   * Returns the {@link System#nanoTime} at which a record was received, or empty if it was not
   * received.
   */
  synchronized OptionalLong of(int index) {
    return index < receivedNs.length && receivedNs[index] != NOT_RECEIVED
        ? OptionalLong.of(receivedNs[index])
        : OptionalLong.empty();
  }
}
