package io.rvi.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a topic.
 *
 * @param partitions ordered by partition number
 */
public record TopicDescription(String topic, List<Partition> partitions) {
  public TopicDescription {
    partitions = List.copyOf(partitions);
  }

  /**
   * The state of a partition.
   *
   * @param partition the partition number, 0 or more
   * @param leader empty if there is no leader or it does not respond
   * @param epoch the leader epoch (Raft: term), 0 or more
   * @param replicas the assigned nodes, preferred leader first; during a reassignment, outgoing
   *     replicas come last
   * @param inSync with ISR, the replicas that an append waits for; with Raft, the voters, which
   *     count toward the majority
   * @param highWatermark the leader's high watermark, or 0 without a leader
   * @param logEnd the offset after the leader's last record, committed or not
   * @param replicaStates the state reported by each replica that responded
   */
  public record Partition(
      int partition,
      Optional<NodeId> leader,
      long epoch,
      List<NodeId> replicas,
      Set<NodeId> inSync,
      long highWatermark,
      long logEnd,
      List<ReplicaState> replicaStates) {
    public Partition {
      replicas = List.copyOf(replicas);
      inSync = Set.copyOf(inSync);
      replicaStates = List.copyOf(replicaStates);
    }
  }

  /**
   * The state that a replica reports about itself.
   *
   * @param epoch the latest leader epoch (Raft: term) that the replica knows
   * @param highWatermark the replica's own high watermark, which may trail the leader's
   * @param logEnd the offset after the replica's last record
   */
  public record ReplicaState(NodeId node, long epoch, long highWatermark, long logEnd) {}
}
