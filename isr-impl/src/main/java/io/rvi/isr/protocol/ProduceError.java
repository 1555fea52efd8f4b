package io.rvi.isr.protocol;

/** Why an append was not acknowledged, and whether its records may be in the log. */
public enum ProduceError {
  /** The append was committed. */
  NONE,
  /** This replica is not the leader, or is not serving yet. Nothing was appended. */
  NOT_LEADER,
  /** The ISR is smaller than {@code min.insync.replicas}. Nothing was appended. */
  NOT_ENOUGH_REPLICAS,
  /** Too many appends are already pending. Nothing was appended. */
  OVERLOADED,
  /** The sequence number leaves a gap after the producer's last one. Nothing was appended. */
  OUT_OF_ORDER_SEQUENCE,
  /** A newer epoch of the producer was seen. Nothing was appended by this request. */
  FENCED_PRODUCER,
  /** The batch is a retry, but the leader no longer remembers the original batch's offset. */
  DUPLICATE_FORGOTTEN,
  /**
   * The leader does not know the producer, and may have forgotten an earlier copy of the batch.
   * Nothing was appended by this request.
   */
  UNKNOWN_PRODUCER,
  /** The leader's epoch ended while the append was pending. The batch may or may not commit. */
  EPOCH_CHANGED,
  /** The deadline passed while the append was pending. The batch may or may not commit. */
  TIMED_OUT,
  /** The replica's disk failed while the append was pending. The batch may or may not commit. */
  STORAGE
}
