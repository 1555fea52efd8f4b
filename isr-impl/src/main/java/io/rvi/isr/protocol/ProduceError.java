package io.rvi.isr.protocol;

/** Why an append was not acknowledged, and whether its records may be in the log. */
public enum ProduceError {
  /** The append was committed. */
  NONE(true),
  /** This replica is not the leader, or is not serving yet. Nothing was appended. */
  NOT_LEADER(true),
  /** The ISR is smaller than {@code min.insync.replicas}. Nothing was appended. */
  NOT_ENOUGH_REPLICAS(true),
  /** Too many appends are already pending. Nothing was appended. */
  OVERLOADED(true),
  /** The sequence number leaves a gap after the producer's last one. Nothing was appended. */
  OUT_OF_ORDER_SEQUENCE(true),
  /** A newer epoch of the producer was seen. Nothing was appended by this request. */
  FENCED_PRODUCER(true),
  /** The batch is a retry, but the leader no longer remembers the original batch's offset. */
  DUPLICATE_FORGOTTEN(false),
  /** The leader's epoch ended while the append was pending. The batch may or may not commit. */
  EPOCH_CHANGED(false),
  /** The deadline passed while the append was pending. The batch may or may not commit. */
  TIMED_OUT(false),
  /** The replica's disk failed while the append was pending. The batch may or may not commit. */
  STORAGE(false);

  private final boolean outcomeKnown;

  ProduceError(boolean outcomeKnown) {
    this.outcomeKnown = outcomeKnown;
  }

  /**
   * Whether the outcome of the append is certain. If so, {@code NONE} means that the batch was
   * committed, and any other value means that it was not appended.
   */
  public boolean outcomeKnown() {
    return outcomeKnown;
  }
}
