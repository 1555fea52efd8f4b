package io.rvi.isr.wire;

/** Why a node refuses a request. For a produce request it also says what became of the batch. */
public enum WireError {
  /** This node does not lead the partition; the hint names the leader, if known. Not stored. */
  NOT_LEADER(Outcome.NOT_STORED),
  /** The batch was appended, but its leader's epoch ended before it was committed. */
  LEADER_CHANGED(Outcome.UNKNOWN),
  /** No topic of this name or id is known here. Not stored. */
  UNKNOWN_TOPIC(Outcome.NOT_STORED),
  /** The topic has no such partition. Not stored. */
  UNKNOWN_PARTITION(Outcome.NOT_STORED),
  /** Fewer in-sync replicas than demanded, found before the append. Not stored. */
  NOT_ENOUGH_REPLICAS(Outcome.NOT_STORED),
  /** Fewer in-sync replicas than demanded, found after the append. */
  NOT_ENOUGH_REPLICAS_AFTER_APPEND(Outcome.UNKNOWN),
  /** The batch is not the next of its producer: a batch before it is missing. Not stored now. */
  OUT_OF_ORDER_SEQUENCE(Outcome.NOT_STORED),
  /** The producer has a newer epoch. Not stored now. */
  STALE_PRODUCER_EPOCH(Outcome.NOT_STORED),
  /** A repetition of a batch so old that its offset is no longer known. */
  FORGOTTEN_DUPLICATE(Outcome.UNKNOWN),
  /** The bytes are not an intact batch. Not stored. */
  CORRUPT_BATCH(Outcome.NOT_STORED),
  /** A record is larger than the cluster allows. Not stored. */
  RECORD_TOO_LARGE(Outcome.NOT_STORED),
  /** The node holds as many unfinished requests as it may. Not stored. */
  OVERLOADED(Outcome.NOT_STORED),
  /** The replica's storage failed or is damaged; the detail names file and offset. */
  STORAGE(Outcome.UNKNOWN),
  /** The offset lies outside the readable range; the detail names the range. */
  OFFSET_OUT_OF_RANGE(Outcome.NOT_STORED),
  /** The leader does not know its high watermark yet; ask again soon. */
  NOT_READY(Outcome.NOT_STORED),
  /** The request's leader epoch is behind the replica's. */
  FENCED_EPOCH(Outcome.NOT_STORED),
  /** The request's leader epoch is ahead of the replica's; ask again soon. */
  UNKNOWN_EPOCH(Outcome.NOT_STORED),
  /** This node is not the controller; the hint names it, if known. */
  NOT_CONTROLLER(Outcome.NOT_STORED),
  /** The sender was the controller of an earlier epoch. */
  STALE_CONTROLLER(Outcome.NOT_STORED),
  /** The request is meant for an earlier incarnation of this node. */
  STALE_INCARNATION(Outcome.NOT_STORED),
  /** A topic of this name exists with another shape. */
  TOPIC_EXISTS(Outcome.NOT_STORED),
  /** An argument is wrong; the detail says which. */
  INVALID_ARGUMENT(Outcome.NOT_STORED),
  /** The node belongs to another cluster. */
  WRONG_CLUSTER(Outcome.NOT_STORED),
  /** The node does not do this as it is configured. */
  UNSUPPORTED(Outcome.NOT_STORED),
  /** The node is stopping. Not stored. */
  STOPPING(Outcome.NOT_STORED),
  /** A fault of the node itself. */
  INTERNAL(Outcome.UNKNOWN);

  private enum Outcome {
    NOT_STORED,
    UNKNOWN
  }

  private final Outcome outcome;

  WireError(Outcome outcome) {
    this.outcome = outcome;
  }

  /** Whether a produce request that ended so may have stored its batch. */
  public boolean outcomeUnknown() {
    return outcome == Outcome.UNKNOWN;
  }
}
