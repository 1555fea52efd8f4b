package io.rvi.isr.log;

/**
 * The retention policy of a log. Whole segments are deleted, oldest first, and the active segment
 * is always kept. A segment's age is the age of its newest record.
 *
 * @param bytesMax the oldest segment is deleted if the rest of the log has at least this size;
 *     above 0
 * @param ageMsMax segments older than this are deleted; above 0
 * @param ageMsMin segments up to this age are exempt from {@code bytesMax}, because producers may
 *     still retry their batches; 0 or more
 */
public record Retention(long bytesMax, long ageMsMax, long ageMsMin) {
  /** Keeps all records forever. */
  public static final Retention ALL = new Retention(Long.MAX_VALUE, Long.MAX_VALUE, 0);

  /**
   * Whether the oldest remaining segment is past retention.
   *
   * @param bytesWithout the size of the log without that segment
   */
  boolean isExpired(Segment oldest, long bytesWithout, long nowMs) {
    long ageMs = nowMs - oldest.newestTimestampMs();
    return ageMs > ageMsMax || (bytesWithout >= bytesMax && ageMs > ageMsMin);
  }
}
