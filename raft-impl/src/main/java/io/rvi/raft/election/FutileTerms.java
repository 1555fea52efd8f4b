package io.rvi.raft.election;

import java.time.Duration;

/**
 * Counts the terms in which a replica was leader but committed nothing. A leader steps down if it
 * has no majority for some time, and this class derives from the count a factor that lengthens that
 * time.
 *
 * <p>On a slow link, heartbeats queue behind a large entry. The leader steps down and is elected
 * again, and the follower rejects the entry because it was sent in an earlier term. Without a
 * longer wait, that repeats for ever. Times are monotonic. Not thread-safe.
 */
final class FutileTerms {
  private static final int GROWTH = 4;
  static final int FACTOR_MAX = 64;

  /**
   * How long the factor stays raised after a term without a commit. This is long enough to cover
   * the next such term, and the retries of the append that caused these terms.
   */
  static final Duration MEMORY = Duration.ofMinutes(1);

  private static final long NONE = -1;

  /**
   * The term in which the replica was leading without a commit at the last call of {@code observe},
   * or {@link #NONE} if the replica was not in that state.
   */
  private long unprovenTerm = NONE;

  private int factor = 1;
  private long lastFutileNanos;

  /** What a replica does in its current term. */
  enum Role {
    FOLLOWS,
    LEADS_WITHOUT_COMMIT,
    LEADS
  }

  /**
   * Records the replica's current role and term. Returns the factor by which to multiply the
   * replica's timeout. The factor is always 1 for a follower.
   */
  int observe(Role role, long term, long nowNanos) {
    if (unprovenTerm != NONE && (role == Role.FOLLOWS || term != unprovenTerm)) {
      factor = Math.min(FACTOR_MAX, GROWTH * factor);
      lastFutileNanos = nowNanos;
    } else if (role != Role.LEADS_WITHOUT_COMMIT && nowNanos - lastFutileNanos > MEMORY.toNanos()) {
      factor = 1;
    }
    unprovenTerm = role == Role.LEADS_WITHOUT_COMMIT ? term : NONE;
    return role == Role.FOLLOWS ? 1 : factor;
  }
}
