package io.rvi.isr.protocol;

/**
 * The protocol's view of a record batch: its position, size and producer. The payload is opaque. A
 * real node implements this interface on top of its buffers, and the simulator implements it with
 * small value objects.
 *
 * @implSpec The values of an instance never change. A batch from a client has no position yet: its
 *     {@link #baseOffset()} and {@link #epoch()} are -1, and {@link ReplicaEffect.Append} supplies
 *     them. A batch fetched from a leader has both.
 */
public interface RecordBatch {
  /** The producer id of a batch whose retries need not be deduplicated. */
  long NO_PRODUCER = -1;

  /** The number of records, 1 or more. Each record occupies one offset. */
  int count();

  /** The offset of the first record, or -1 if no leader has appended the batch yet. */
  long baseOffset();

  /** The leader epoch in which the batch was appended, or -1 if no leader has appended it yet. */
  long epoch();

  /** The producer's identity, 0 or more and unique in the cluster, or {@link #NO_PRODUCER}. */
  long producerId();

  /**
   * The producer's epoch, 0 or more. A higher epoch fences all lower epochs of the same producer
   * id.
   */
  int producerEpoch();

  /** The first record's sequence number. Records are numbered from 0 in each producer epoch. */
  long firstSequence();
}
