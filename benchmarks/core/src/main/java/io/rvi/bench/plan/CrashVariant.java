package io.rvi.bench.plan;

/** How replicas are killed in a crash trial; successive repetitions cycle through the variants. */
public enum CrashVariant {
  /** One at a time, starting with the current leader. */
  IN_TURN_LEADER_FIRST,
  /** One at a time, starting with the followers. */
  IN_TURN_FOLLOWERS_FIRST,
  /** Several at once, including the leader. */
  AT_ONCE_WITH_LEADER,
  /** Several followers at once. */
  AT_ONCE_WITHOUT_LEADER
}
