package io.rvi.bench.history;

/**
 * A violation of one of the log's guarantees.
 *
 * @param text one line that describes the operations and observations involved
 */
public record Violation(Kind kind, String text) {
  /** The guarantee that was violated. */
  public enum Kind {
    /** An acknowledged record is missing. */
    LOST,
    /** A record is in the log at two offsets. */
    DUPLICATED,
    /** Replicas or readers disagree about which record is at an offset. */
    DIVERGED,
    /**
     * The log has a gap. This is reported if a record is missing at an offset that retention had to
     * keep, if a deleted offset cannot be matched with any append, or if an offset is too high for
     * the number of appends.
     */
    HOLE,
    /**
     * A record is out of order. It precedes an earlier record of the same producer, or it was sent
     * after another record was known to be committed and yet precedes that record.
     */
    REORDERED,
    /** A record is committed although its append was reported as not committed. */
    FORBIDDEN,
    /** A record was never appended, or its payload does not identify a producer. */
    STRANGE,
    /** A record's payload differs from what was appended. */
    GARBLED,
    /**
     * A linearizable read missed records that were known to be committed before the read was sent.
     */
    STALE_READ,
    /** A reader saw the high watermark decrease. */
    WATERMARK_BACK,
    /** A read returned a record at or above its high watermark. */
    READ_ABOVE_WATERMARK
  }
}
