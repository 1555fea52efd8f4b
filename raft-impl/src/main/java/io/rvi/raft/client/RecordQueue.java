package io.rvi.raft.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The unsent records of one partition, in arrival order. */
final class RecordQueue {
  private final ClientLimits limits;
  private final ArrayDeque<PendingRecord> records = new ArrayDeque<>();

  /** The total payload size of the queued records. */
  private long bytes;

  RecordQueue(ClientLimits limits) {
    this.limits = limits;
  }

  boolean isEmpty() {
    return records.isEmpty();
  }

  void add(PendingRecord record) {
    records.addLast(record);
    bytes += record.payload().length;
  }

  /** The oldest record. The queue must not be empty. */
  PendingRecord first() {
    return records.getFirst();
  }

  /** Removes the oldest record. The queue must not be empty. */
  PendingRecord takeFirst() {
    PendingRecord record = records.removeFirst();
    bytes -= record.payload().length;
    return record;
  }

  /** Whether the queued records reach a batch's byte or record limit. */
  boolean fillsABatch() {
    return bytes >= limits.batchBytes() || records.size() >= limits.batchRecords();
  }

  /** Removes as many records as fit in a batch, and at least one. The queue must not be empty. */
  List<PendingRecord> takeBatch() {
    List<PendingRecord> batch = new ArrayList<>();
    long batchBytes = 0;
    do {
      batchBytes += first().payload().length;
      batch.add(takeFirst());
    } while (!isEmpty()
        && batch.size() < limits.batchRecords()
        && batchBytes + first().payload().length <= limits.batchBytes());
    return batch;
  }
}
