package io.rvi.bench.experiment;

/** How replicas are killed in a crash trial; repetitions go through these in turn. */
public enum CrashVariant {
  /** One after the other, whoever leads first. */
  IN_TURN_LEADER_FIRST,
  /** One after the other, followers while there are any. */
  IN_TURN_FOLLOWERS_FIRST,
  /** Several at once, the leader among them. */
  AT_ONCE_WITH_LEADER,
  /** Several followers at once. */
  AT_ONCE_WITHOUT_LEADER
}
