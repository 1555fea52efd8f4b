package io.rvi.raft.transport;

/**
 * Decides what to do about a connection to a peer that owes a reply and is silent. One instance
 * follows a connection and its replacements. Not thread-safe.
 *
 * <p>A peer answers a ping whatever its disk does, and reports progress while a message is still
 * arriving, so neither a slow disk nor a slow link is silent. A paused peer or a stalled link is,
 * and a replacement would only discard what the connection has already carried. A connection is
 * therefore replaced only if it stays silent after the peer has answered on a fresh one.
 */
final class Silence {
  /**
   * TCP resumes an old connection later than it opens a new one, by up to the length of the stall.
   * The grace therefore doubles with each replacement, up to this many periods.
   */
  private static final int GRACE_PERIODS_MAX = 8;

  /** What the connection needs now. */
  enum Step {
    NOTHING,
    PING,
    /** Find out whether the peer answers on a fresh connection. */
    PROBE,
    REPLACE
  }

  private final long periodNanos;

  /** Invariant: {@code periodNanos <= graceNanos <= GRACE_PERIODS_MAX * periodNanos}. */
  private long graceNanos;

  private long owedNanos;
  private long quietNanos;
  private boolean pinged;

  /** The value of {@link #owedNanos} at which a fresh connection answered, or 0 if none has. */
  private long reachedAtNanos;

  Silence(long periodNanos) {
    this.periodNanos = periodNanos;
    this.graceNanos = periodNanos;
  }

  /**
   * Records that bytes have arrived. A quick reply shows that a replacement would discard little.
   *
   * @param roundTripNanos that of the connection's latest reply, or 0 if it has had none
   */
  void heard(long roundTripNanos) {
    restart();
    if (roundTripNanos > 0 && roundTripNanos < periodNanos) {
      graceNanos = periodNanos;
    }
  }

  /** Records that the peer has answered on a fresh connection. */
  void reached() {
    if (reachedAtNanos == 0 && owedNanos >= periodNanos) {
      reachedAtNanos = owedNanos;
    }
  }

  /** Records a time in which nothing arrived. */
  Step passed(long nanos, boolean owesReply) {
    quietNanos += nanos;
    if (!owesReply) {
      forgive();
      return Step.NOTHING;
    }
    owedNanos += nanos;
    if (reachedAtNanos > 0) {
      if (owedNanos - reachedAtNanos < graceNanos) {
        return Step.NOTHING;
      }
      graceNanos = Math.min(GRACE_PERIODS_MAX * periodNanos, 2 * graceNanos);
      return Step.REPLACE;
    }
    if (owedNanos >= periodNanos / 2 && !pinged) {
      pinged = true;
      return Step.PING;
    }
    return owedNanos >= periodNanos ? Step.PROBE : Step.NOTHING;
  }

  /** Whether the silence has outlasted a pause that an operator need not know of. */
  boolean isLong() {
    return owedNanos >= 2 * periodNanos;
  }

  /** Whether nothing has arrived here for as long as the other connection has owed a reply. */
  boolean wasQuietDuring(Silence other) {
    return quietNanos >= other.owedNanos;
  }

  /** Starts the count again, as for a new connection. */
  void restart() {
    quietNanos = 0;
    forgive();
  }

  private void forgive() {
    owedNanos = 0;
    reachedAtNanos = 0;
    pinged = false;
  }
}
