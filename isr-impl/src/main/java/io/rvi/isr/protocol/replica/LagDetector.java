package io.rvi.isr.protocol.replica;

/**
 * Decides whether a follower is lagging. A follower keeps up if its log contains everything that
 * the leader had at some time within the last {@code lagTimeMaxMs}. A follower that always trails a
 * busy leader by a round trip or an fsync therefore keeps up. The detector samples the leader's log
 * end. Once the follower reaches a sampled offset, it counts as having been caught up at the time
 * of that sample.
 *
 * <p>All times are supplied by the caller, from the leader's monotonic clock.
 */
final class LagDetector {
  private static final long NEVER = Long.MIN_VALUE / 2;
  private static final long NOTHING = -1;

  // The follower is known to have everything that the leader had at this time.
  private long caughtUpMs;
  // The mark is a sample of the leader's log end, with the time of the sample. The follower must
  // reach this offset next. The mark stays fixed until the follower reaches it. If the mark moved
  // with every observation, a follower that trails by several observations would never reach it.
  private long markedLeaderEnd = NOTHING;
  private long markedMs = NEVER;

  /**
   * Creates a detector for an ISR member that has not fetched yet. The member's lag is measured
   * from {@code graceFromMs}.
   */
  static LagDetector withGrace(long graceFromMs) {
    LagDetector detector = new LagDetector();
    detector.caughtUpMs = graceFromMs;
    return detector;
  }

  /** Creates a detector for a follower that counts as lagging until it has caught up. */
  static LagDetector behind() {
    LagDetector detector = new LagDetector();
    detector.caughtUpMs = NEVER;
    return detector;
  }

  /** Records that the follower has all records below {@code offset} at {@code nowMs}. */
  void observe(long offset, long leaderEnd, long nowMs) {
    if (offset >= leaderEnd) {
      caughtUpMs = Math.max(caughtUpMs, nowMs);
    } else if (offset < markedLeaderEnd) {
      return;
    }
    caughtUpMs = Math.max(caughtUpMs, markedMs);
    markedLeaderEnd = leaderEnd;
    markedMs = nowMs;
  }

  /** Reduces the follower's lag by the time for which the leader itself was paused. */
  void forgive(long pausedMs) {
    caughtUpMs += pausedMs;
  }

  /** Whether the follower last caught up more than {@code lagTimeMaxMs} ago. */
  boolean lags(long nowMs, long lagTimeMaxMs) {
    return nowMs - caughtUpMs > lagTimeMaxMs;
  }
}
