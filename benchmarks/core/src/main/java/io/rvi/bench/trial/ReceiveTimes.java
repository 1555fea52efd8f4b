package io.rvi.bench.trial;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The times at which consumers received the records of one round. Records are identified by the
 * round and index in their payload. Offsets cannot be used, because the producer may learn an
 * offset after the consumer has received the record, or never.
 */
final class ReceiveTimes implements Receipts {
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
   * Identifies this round and the record's index in it. An index is unique only within a round, so
   * loads that are not timed end to end use the append's number instead.
   */
  @Override
  public long stamp(long index, long number) {
    long position = round == NONE.round ? number : index;
    return ((long) round << Integer.SIZE) | Integer.toUnsignedLong((int) position);
  }

  /** Notes a record's first receipt. Records of other rounds are ignored. */
  @Override
  public void received(byte[] payload, long nowNs) {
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
