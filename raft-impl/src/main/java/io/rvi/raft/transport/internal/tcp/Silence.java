package io.rvi.raft.transport.internal.tcp;

/**
 * Decides when a connection to a peer has owed a reply in silence for too long. One instance
 * follows a connection and its replacements. Not thread-safe.
 *
 * <p>A peer answers a ping whatever its disk does, and reports progress while a message is still
 * arriving, so neither a slow disk nor a slow link is silent. A paused peer or a long delay cannot
 * be told from a dead connection. The limit therefore doubles with each replacement, and then
 * follows the round trips.
 */
final class Silence {
  private static final int STRETCH_MAX = 32;
  private static final int ROUND_TRIPS = 4;

  /** What the connection needs now. */
  enum Step {
    NOTHING,
    PING,
    REPLACE
  }

  private final long limitMinNanos;

  /** Invariant: {@code limitMinNanos <= limitNanos <= STRETCH_MAX * limitMinNanos}. */
  private long limitNanos;

  private long owedNanos;
  private long quietNanos;
  private boolean pinged;

  Silence(long limitMinNanos) {
    this.limitMinNanos = limitMinNanos;
    this.limitNanos = limitMinNanos;
  }

  /**
   * Records that bytes have arrived.
   *
   * @param roundTripNanos that of the connection's latest reply, or 0 if it has had none
   */
  void heard(long roundTripNanos) {
    restart();
    if (roundTripNanos > 0) {
      limitNanos = clamped(ROUND_TRIPS * roundTripNanos);
    }
  }

  /**
   * Records a period in which nothing arrived.
   *
   * @param queuedNanos how long the link is known to delay a message now
   */
  Step passed(long nanos, boolean owesReply, long queuedNanos) {
    quietNanos += nanos;
    owedNanos = owesReply ? owedNanos + nanos : 0;
    pinged &= owesReply;
    if (owedNanos > Math.max(limitNanos, clamped(2 * queuedNanos))) {
      limitNanos = clamped(2 * limitNanos);
      return Step.REPLACE;
    }
    if (owedNanos > limitNanos / 4 && !pinged) {
      pinged = true;
      return Step.PING;
    }
    return Step.NOTHING;
  }

  /** Whether nothing has arrived here for as long as the other connection has owed a reply. */
  boolean wasQuietDuring(Silence other) {
    return quietNanos >= other.owedNanos;
  }

  /** Starts the count again, as for a new connection. */
  void restart() {
    owedNanos = 0;
    quietNanos = 0;
    pinged = false;
  }

  private long clamped(long nanos) {
    return Math.max(limitMinNanos, Math.min(STRETCH_MAX * limitMinNanos, nanos));
  }
}
