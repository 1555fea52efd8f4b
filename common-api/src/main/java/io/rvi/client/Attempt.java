package io.rvi.client;

import io.rvi.api.ErrorCode;

/**
 * One sending of a batch. The backend ends it with one call to {@link #committed}, {@link #retry},
 * {@link #retryInNewSequence}, {@link #unknownProducer} or {@link #giveUp}.
 */
public final class Attempt {
  /** Whether a failed attempt has stored its batch, or still may. */
  public enum Stored {
    /** The batch was never sent, or the leader refused it before it could be stored. */
    NO,
    /** Anything else. The batch can then no longer fail as not committed. */
    MAYBE
  }

  private final Appender appender;
  final OutgoingBatch batch;
  final long sentNanos;

  // The arguments of Pace.acknowledged.
  final int place;
  final long paceBeforeNanos;

  Attempt(Appender appender, OutgoingBatch batch, long sentNanos, int place, long paceBeforeNanos) {
    this.appender = appender;
    this.batch = batch;
    this.sentNanos = sentNanos;
    this.place = place;
    this.paceBeforeNanos = paceBeforeNanos;
  }

  /** Whether an earlier attempt may have stored the batch. */
  public boolean mayBeDuplicate() {
    return batch.mayBeStored();
  }

  /**
   * The lowest offset at which this or any other attempt can store the batch. A leader that does
   * not know the producer may accept the batch only if it has forgotten nothing from there on.
   */
  public long offsetMin() {
    return batch.offsetMin();
  }

  /** Whether all earlier batches have been acknowledged or given up. */
  public boolean isOldest() {
    return appender.isOldest(batch);
  }

  /** Reports that the batch is committed, with its first record at {@code baseOffset}. */
  public void committed(long baseOffset, long epoch) {
    appender.committed(this, baseOffset, epoch);
  }

  /**
   * Reports a failure after which the same batch is sent again.
   *
   * @param code the error to report if the deadline passes first
   */
  public void retry(Stored stored, ErrorCode code, String reason) {
    if (batch.end(this, stored)) {
      appender.failed(batch, code, reason);
    }
  }

  /** Reports that the leader did not store the batch, and never will under its present numbers. */
  public void retryInNewSequence(ErrorCode code, String reason) {
    if (batch.end(this, Stored.NO)) {
      appender.breakSequence();
      appender.failed(batch, code, reason);
    }
  }

  /**
   * Reports that the leader refused the batch, because it has forgotten batches above {@link
   * #offsetMin}. The batch is resent above the high watermark, unless it may be one of them.
   */
  public void unknownProducer(long highWatermark) {
    appender.committedUpTo(highWatermark);
    if (mayBeDuplicate()) {
      giveUp(
          Stored.NO,
          ErrorCode.LEADER_CHANGED,
          "an attempt got no answer, and the partition has forgotten whether it stored the record");
    } else {
      retryInNewSequence(ErrorCode.LEADER_CHANGED, "the leader does not know this producer yet");
    }
  }

  /**
   * Reports a failure that no retry can mend. The batch's appends fail, with an unknown outcome if
   * this or an earlier attempt may have stored them, and later batches start a new sequence.
   */
  public void giveUp(Stored stored, ErrorCode code, String reason) {
    if (batch.end(this, stored)) {
      appender.refused(batch, code, reason);
    }
  }
}
