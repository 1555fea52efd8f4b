package io.rvi.bench.experiment;

/** How replicas are lost in a trial; repetitions go through these in turn. */
public enum LossVariant {
  /** The acknowledging set dies at once; the leader's disk is lost first. */
  AT_ONCE_LEADER_FIRST,
  /** One after the other, the leader last. Those that were cut off are tried alone before. */
  IN_TURN_LEADER_LAST,
  /**
   * One after the other, the leader first. Who is left when theory's limit is met is brought back.
   */
  IN_TURN_LEADER_FIRST,
  /** At once, the leader's disk last. Who is left at theory's limit is brought back. */
  AT_ONCE_LEADER_LAST
}
