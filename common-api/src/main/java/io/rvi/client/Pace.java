package io.rvi.client;

/**
 * Estimates how long a partition takes to acknowledge a batch. In an overload, the oldest records
 * would otherwise always be sent first, expire on the way, and be stored with nobody waiting.
 *
 * <p>The <em>pace</em> is a batch's response time divided by its <em>place</em>, which is the
 * number of batches that were in flight when it left, including itself. No estimate outlasts its
 * cause: a young record may always leave if nothing is in flight, and its acknowledgement replaces
 * the estimate.
 */
final class Pace {
  /** A record needs this many times the expected response time, because response times vary. */
  private static final int SAFETY = 2;

  private final long marginNanosMin;
  private final long marginNanosMax;

  /** The pace of the latest acknowledged batch. */
  private long latestNanos;

  /**
   * The pace that has held for two round trips in a row. One stall does not raise it, so the
   * records that waited through a stall still get their chance. Invariant: at most {@code
   * latestNanos}.
   */
  private long lastingNanos;

  Pace(ClientSettings settings) {
    this.marginNanosMin = 2 * settings.tickNanos();
    this.marginNanosMax = settings.lifetimeNanos() / 10 * 9;
  }

  long latestNanos() {
    return latestNanos;
  }

  /**
   * Records an acknowledgement.
   *
   * @param beforeNanos what {@link #latestNanos} was when the batch left
   */
  void acknowledged(long tookNanos, int place, long beforeNanos) {
    latestNanos = tookNanos / place;
    lastingNanos = Math.min(latestNanos, beforeNanos);
  }

  /**
   * Whether a batch may leave in this place, which it may behind half a deadline's work at most.
   * Its own share is left out. Only a deeper window can show that a leader is as slow at any load,
   * so counting it would keep such a leader at one batch for good.
   */
  boolean allows(int place) {
    return SAFETY * latestNanos * (place - 1) <= marginNanosMax;
  }

  /** The time that a record must have left to be worth sending in this place. */
  long marginNanos(int place) {
    return Math.max(marginNanosMin, Math.min(marginNanosMax, SAFETY * lastingNanos * place));
  }
}
