package io.rvi.bench.plan;

/**
 * How replicas are lost in a disk-loss trial; successive repetitions cycle through the variants.
 * The trial's last records are written while only the fewest replicas that can acknowledge them are
 * up. Those replicas are the acknowledging set, and the others are said to be cut off.
 */
public enum LossVariant {
  /** The acknowledging set dies at once; the leader's disk is lost first. */
  AT_ONCE_LEADER_FIRST,
  /**
   * Replicas die one at a time, the leader last. The trial first tests the replicas that were cut
   * off, by restarting them without the others.
   */
  IN_TURN_LEADER_LAST,
  /**
   * Replicas die one at a time, the leader first. The survivors restart after as many losses as
   * theory allows.
   */
  IN_TURN_LEADER_FIRST,
  /**
   * Replicas die at once, and the leader's disk is lost last. The survivors restart after as many
   * losses as theory allows.
   */
  AT_ONCE_LEADER_LAST
}
