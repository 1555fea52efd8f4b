package io.rvi.bench.experiment;

/** How replicas are lost in a trial; repetitions go through these in turn. */
public enum LossVariant {
  /** The acknowledging set dies at once; the leader's disk is lost first. */
  AT_ONCE_LEADER_FIRST,
  /** One at a time, the leader last. The replicas that were cut off are first tested alone. */
  IN_TURN_LEADER_LAST,
  /** One at a time, the leader first. The survivors restart at the theoretical limit. */
  IN_TURN_LEADER_FIRST,
  /** All at once, the leader's disk last. The survivors restart at the theoretical limit. */
  AT_ONCE_LEADER_LAST
}
