package io.rvi.bench.attach;

import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.history.Payloads;
import io.rvi.spi.attach.ExistingCluster;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Tracks the records of one topic. Each record has a number, which determines its payload and its
 * partition. Thread-safe.
 */
final class Ledger {
  private final int partitions;
  private final int recordBytes;
  private final Payloads payloads;

  // Guarded by this.
  private final BitSet acked = new BitSet();
  private final BitSet found = new BitSet();
  private final int[] lastAcked;
  private long[] offsets = new long[1_024];
  private int size;

  Ledger(int partitions, int recordBytes, long seed) {
    this.partitions = partitions;
    this.recordBytes = recordBytes;
    this.payloads = new Payloads(recordBytes, seed);
    this.lastAcked = new int[partitions];
    Arrays.fill(lastAcked, -1);
  }

  int partition(int number) {
    return number % partitions;
  }

  /**
   * Returns an unused record number that maps to partition 0. All higher numbers are unused too.
   */
  synchronized int next() {
    return (size + partitions - 1) / partitions * partitions;
  }

  /**
   * Marks a record as sent and returns its payload, which is valid until this thread's next call.
   */
  byte[] send(int number) {
    synchronized (this) {
      size = Math.max(size, number + 1);
    }
    return payloads.stamped(number);
  }

  synchronized void acknowledge(int number, long offset) {
    if (number >= offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * number);
    }
    offsets[number] = offset;
    acked.set(number);
    lastAcked[partition(number)] = Math.max(lastAcked[partition(number)], number);
  }

  /** Whether every partition has acknowledged a record with this number or a higher one. */
  synchronized boolean allAcknowledgedFrom(int number) {
    return Arrays.stream(lastAcked).allMatch(last -> last >= number);
  }

  /**
   * Returns the record number of a payload, or empty unless the payload exactly matches a record
   * that was sent.
   */
  OptionalInt identify(byte[] payload) {
    long number = payload.length == recordBytes ? ByteBuffer.wrap(payload).getLong() : -1;
    return number >= 0 && number < next() && Arrays.equals(payload, payloads.stamped(number))
        ? OptionalInt.of((int) number)
        : OptionalInt.empty();
  }

  /** Notes a record that the final scan has read. */
  synchronized void find(int number) {
    found.set(number);
  }

  synchronized boolean wasFound(int number) {
    return found.get(number);
  }

  /**
   * Classifies every acknowledged record. A record counts as lost only if a complete scan missed it
   * and retention cannot have removed it.
   *
   * @param startOffsets the start offset of each partition that was scanned to its end, read after
   *     the scan
   * @param obstacle why the other partitions, if any, were not scanned to their end
   */
  synchronized LoadFinding.Records count(Map<Integer, Long> startOffsets, String obstacle) {
    long intact = 0;
    long lost = 0;
    long expired = 0;
    long unread = 0;
    String firstLoss = "";
    for (int number = acked.nextSetBit(0); number >= 0; number = acked.nextSetBit(number + 1)) {
      Long start = startOffsets.get(partition(number));
      long offset = offsets[number];
      if (found.get(number)) {
        intact++;
      } else if (start == null) {
        unread++;
      } else if (offset == ExistingCluster.Writer.NO_OFFSET ? start > 0 : offset < start) {
        expired++;
      } else if (lost++ == 0) {
        firstLoss = "the first was at offset " + offset + " of partition " + partition(number);
      }
    }
    return new LoadFinding.Records(
        intact, lost, expired, unread, lost > 0 ? firstLoss : unread > 0 ? obstacle : "");
  }
}
