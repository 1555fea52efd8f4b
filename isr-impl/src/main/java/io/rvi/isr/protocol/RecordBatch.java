package io.rvi.isr.protocol;

/**
 * The protocol's view of a record batch: its position, size and producer. The payload is opaque. A
 * real node implements this over its buffers, and the simulator over small values.
 *
 * @implSpec The values of an instance never change. A batch from a client has no position yet: its
 *     {@link #baseOffset()} and {@link #epoch()} are -1, and {@link ReplicaEffect.Append} supplies
 *     them. A batch fetched from a leader has both.
 */
public interface RecordBatch {
  /** The producer id of a batch whose retries need not be deduplicated. */
  long NO_PRODUCER = -1;

  /** The number of records, 1 or more; the batch occupies as many offsets. */
  int count();

  /** The size of the batch in the log. */
  int sizeBytes();

  /** The offset of the first record, or -1. */
  long baseOffset();

  /** The leader epoch in which a leader appended the batch, or -1. */
  long epoch();

  /** The producer's identity, 0 or more and unique in the cluster, or {@link #NO_PRODUCER}. */
  long producerId();

  /** The producer's epoch, 0 or more; a higher one fences the lower ones of the same id. */
  int producerEpoch();

  /** The first record's sequence number. Records are numbered from 0 in each producer epoch. */
  long firstSequence();
}
