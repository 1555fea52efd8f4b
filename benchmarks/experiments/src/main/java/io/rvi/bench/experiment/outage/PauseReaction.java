package io.rvi.bench.experiment.outage;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;

/** Tracks, from polls, whether pausing one node caused a failover or an eviction. Thread-safe. */
final class PauseReaction {
  private final NodeId victim;
  private final long epochBefore;
  private boolean failover;
  private boolean eviction;

  PauseReaction(NodeId victim, long epochBefore) {
    this.victim = victim;
    this.epochBefore = epochBefore;
  }

  /**
   * Records the result of a poll. Results may arrive in any order. If a poll finds no leader, its
   * in-sync set is ignored, because that set may be stale or empty.
   */
  synchronized void see(TopicDescription.Partition partition) {
    failover |= partition.epoch() > epochBefore;
    eviction |= partition.leader().isPresent() && !partition.inSync().contains(victim);
  }

  /**
   * Whether a new epoch began. An election counts even if the old leader wins it, because writes
   * stop during any election.
   */
  synchronized boolean failover() {
    return failover;
  }

  synchronized boolean eviction() {
    return eviction;
  }
}
