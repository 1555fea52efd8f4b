package io.rvi.isr.protocol.replica;

/**
 * Throttles a follower that is catching up outside the ISR. No append waits for such a follower,
 * but serving it at full speed would take CPU time from the replicas that appends do wait for. The
 * leader therefore delays each fetch response briefly. There is no delay if producers are appending
 * little, or if the follower is gaining so slowly that it might never catch up.
 *
 * <p>Times are on the leader's clock, and amounts are in records.
 */
final class CatchUpPace {
  /**
   * The delay added to each response. The value equals the clock's resolution, and is negligible if
   * the link or disk is slow.
   */
  private static final long REST_MS = 1;

  /**
   * The append rate counts as negligible if the follower stores at least this many records for each
   * record that the leader appends.
   */
  private static final int FEW_PART = 16;

  /** The record counts are halved at this interval, so that they reflect recent traffic. */
  private static final long HALF_LIFE_MS = 100;

  private static final long NEVER = -1;

  // Decaying counts of the records that the follower stored and that the leader appended, as of the
  // last fetch.
  private long stored;
  private long appended;
  private long halvedMs;
  // The log ends of the follower and the leader at the last fetch. followerEnd is NEVER before the
  // first fetch.
  private long followerEnd = NEVER;
  private long leaderEnd;

  /**
   * Records a fetch.
   *
   * @param fromOffset the follower's log end
   * @param endOffset the leader's log end
   */
  void fetched(long fromOffset, long endOffset, long nowMs) {
    if (followerEnd != NEVER) {
      stored += Math.max(0, fromOffset - followerEnd);
      appended += endOffset - leaderEnd;
    }
    followerEnd = fromOffset;
    leaderEnd = endOffset;
    if (nowMs - halvedMs >= HALF_LIFE_MS) {
      stored /= 2;
      appended /= 2;
      halvedMs = nowMs;
    }
  }

  /** Whether a fetch that has been waiting since {@code sinceMs} needs no further delay. */
  boolean isRested(long sinceMs, long endOffset, long nowMs) {
    long all = appended + endOffset - leaderEnd;
    boolean few = all * FEW_PART <= stored;
    // The follower counts as gaining if it stores more than five records for every four that the
    // leader appends.
    boolean gains = 4 * stored > 5 * all;
    return nowMs - sinceMs >= REST_MS || few || !gains;
  }
}
