package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import java.util.List;

/** One action in a schedule of faults. */
sealed interface Step {
  /** Injects a fault and lets it act for a while before the next step. */
  record Inject(Fault fault, int holdMs) implements Step {}

  /** Copies a node's data directory for a later {@link Fault.Rollback} or {@link Restore}. */
  record Backup(NodeId node) implements Step {}

  /** Restores a node's data directory from its {@link Backup}. The node must be down. */
  record Restore(NodeId node) implements Step {}

  /** Stops the producers and readers, and waits for their requests in flight. */
  record SuspendLoad() implements Step {}

  /** Ends a {@link SuspendLoad}. */
  record ResumeLoad() implements Step {}

  /** Waits until the partition acknowledges a record of {@link Layout#LARGE_RECORD_BYTES}. */
  record AppendLarge(int partition) implements Step {}

  /** Waits until the nodes of all healed outages have started. */
  record AwaitRestarts() implements Step {}

  /** Reassigns each partition to the given replicas. All servers must be reachable. */
  record Place(List<List<NodeId>> replicas) implements Step {}

  /** Makes a replica the leader. A quorum of the partition must be reachable. */
  record Lead(int partition, NodeId node) implements Step {}

  /**
   * Waits for pending restarts, and then until every partition that has a quorum acknowledges a new
   * append.
   *
   * @param outage the outage that the wait is attributed to
   * @param large whether the records have {@link Layout#LARGE_RECORD_BYTES}
   */
  record Check(Fault.Outage outage, boolean large) implements Step {}

  /** Lets the active outages act for a while. */
  record Wait(int holdMs) implements Step {}

  /** Waits until all nodes have caught up, except those that are down because of an outage. */
  record Settle() implements Step {}

  /** Ends an outage. */
  record Heal(Fault.Outage outage) implements Step {}
}
