package io.rvi.raft.node;

import java.time.Duration;

/**
 * Counts the terms in which one replica led but committed nothing, and derives how much longer it
 * should wait for a majority before it steps down again.
 *
 * <p>On a slow link, heartbeats queue behind a large entry. The leader steps down and is elected
 * again, and the follower rejects the entry because its term has passed. Without a longer wait,
 * that repeats for ever. Times are monotonic. Not thread-safe.
 */
final class FutileTerms {
  private static final int GROWTH = 4;
  static final int FACTOR_MAX = 64;

  /**
   * How long the factor stays raised after a term without a commit. This outlasts the next such
   * term, and the retries of the append that caused them.
   */
  static final Duration MEMORY = Duration.ofMinutes(1);

  private static final long NONE = -1;

  /**
   * The replica's term at the last call if it was then a leader without a commit in that term, and
   * otherwise {@link #NONE}.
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
   * Records the replica's current role and term. Returns the factor for its timeout, which is 1
   * unless it leads.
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
