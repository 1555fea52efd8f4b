package io.rvi.isr.sim;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A partition's replicas, together with the global knowledge about the partition that the invariant
 * checks need.
 */
final class SimPartition {
  private final TopicPartition id;
  private final List<NodeId> assigned;
  private final Invariants invariants;
  private final SimZooKeeper zooKeeper;
  // One replica per node, in order of node id.
  private final List<SimReplica> replicas = new ArrayList<>();
  // The records that retention has deleted on any replica. Each key is the resulting log start
  // offset, with the epoch of the last deleted record.
  private final Map<OffsetAndEpoch, List<SimBatch>> deleted = new HashMap<>();
  private boolean changed;
  private long acknowledgements;

  SimPartition(
      TopicPartition id, List<NodeId> assigned, Invariants invariants, SimZooKeeper zooKeeper) {
    this.id = id;
    this.assigned = List.copyOf(assigned);
    this.invariants = invariants;
    this.zooKeeper = zooKeeper;
  }

  TopicPartition id() {
    return id;
  }

  int index() {
    return id.partition();
  }

  /** The initial assignment, starting with the preferred leader. */
  List<NodeId> assigned() {
    return assigned;
  }

  Invariants invariants() {
    return invariants;
  }

  List<SimReplica> replicas() {
    return replicas;
  }

  SimReplica replica(NodeId node) {
    return replicas.get(node.value() - 1);
  }

  /**
   * Returns the replicas that belong to the current assignment, according to the state in
   * ZooKeeper.
   */
  List<SimReplica> present() {
    List<NodeId> nodes = stored().state().replicas(assigned);
    return replicas.stream().filter(replica -> nodes.contains(replica.id())).toList();
  }

  /** The state in ZooKeeper. */
  VersionedState stored() {
    return zooKeeper.state(this);
  }

  /** The leader according to the stored state, or null if its node is dead. */
  @Nullable SimReplica leader() {
    SimReplica leader = replica(stored().state().leader());
    return leader.node().isAlive() ? leader : null;
  }

  void noteDeleted(SimDisk disk, long offset) {
    List<SimBatch> before =
        disk.batches().stream().filter(batch -> batch.baseOffset() < offset).toList();
    deleted.put(new OffsetAndEpoch(offset, before.get(before.size() - 1).epoch()), before);
  }

  /**
   * Returns the deleted records that precede a log start position. When a replica restarts its log
   * at that position, invariant G9 checks that these records are committed.
   */
  List<SimBatch> deletedBefore(OffsetAndEpoch start) {
    List<SimBatch> before = start.offset() == 0 ? List.of() : deleted.get(start);
    if (before == null) {
      throw new InvariantViolation("G9 HighWatermarkSafety", "no log ever began at " + start);
    }
    return before;
  }

  /** Marks the partition for the next check of the invariants. */
  void touch() {
    changed = true;
  }

  /** Checks the invariants that must hold at every moment, if anything may have changed. */
  void check() {
    if (changed) {
      changed = false;
      for (int i = 0; i < replicas.size(); i++) {
        replicas.get(i).check();
      }
      invariants.checkStored(stored(), replicas);
    }
  }

  void acknowledged(SimBatch batch, long offset) {
    acknowledgements++;
    invariants.acknowledged(batch, offset);
  }

  long acknowledgements() {
    return acknowledgements;
  }
}
