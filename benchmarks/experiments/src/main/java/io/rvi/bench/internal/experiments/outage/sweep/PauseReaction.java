package io.rvi.bench.internal.experiments.outage.sweep;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;

/** What polls show of a cluster's reaction to one paused node. Thread-safe. */
final class PauseReaction {
  private final NodeId victim;
  private final long epochBefore;
  private boolean failover;
  private boolean eviction;

  PauseReaction(NodeId victim, long epochBefore) {
    this.victim = victim;
    this.epochBefore = epochBefore;
  }

  /** Takes a poll, in any order. Without a leader, its in-sync set may be stale or empty. */
  synchronized void see(TopicDescription.Partition partition) {
    failover |= partition.epoch() > epochBefore;
    eviction |= partition.leader().isPresent() && !partition.inSync().contains(victim);
  }

  /** An election counts even if the old leader wins it, because writes stop for it as well. */
  synchronized boolean failover() {
    return failover;
  }

  synchronized boolean eviction() {
    return eviction;
  }
}
