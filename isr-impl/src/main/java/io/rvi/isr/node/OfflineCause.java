package io.rvi.isr.node;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.replica.Obstacle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a partition is offline and how to fix it. The text is shown in the node's status and
 * sent to clients.
 */
final class OfflineCause {
  private static final String UNCLEAN =
      "set unclean.leader.election.enable on all nodes to recover from the most complete log,"
          + " which may lose acknowledged records";

  /**
   * The explanation for a missing ZooKeeper connection. The text mentions a restore from a backup
   * as a possible cause, because a ZooKeeper server refuses a client that has seen newer
   * transactions than the server has.
   */
  static final String NO_ZOOKEEPER =
      "no connection to ZooKeeper, so neither leaders nor in-sync sets can change: start and connect ZooKeeper, or restart this node if ZooKeeper was restored from a backup";

  private OfflineCause() {}

  /**
   * Returns why the partition is offline, or null if this node knows of no cause.
   *
   * @param obstacle what is blocking this node's replica, or null if nothing is
   */
  static @Nullable String of(
      TopicPartition partition, CachedCluster view, @Nullable Obstacle obstacle) {
    VersionedState stored = view.state(partition);
    if (stored == null) {
      return null;
    }
    PartitionState state = stored.state();
    if (obstacle != null) {
      return partition + of(obstacle);
    }
    if (!view.live().contains(state.leaderMember())) {
      List<NodeId> electable = state.electable().map(Member::node).sorted().toList();
      return partition
          + " has no leader: if no election follows, start one of "
          + electable
          + " with its data intact, or "
          + UNCLEAN;
    }
    return state.restored() == null
        ? null
        : partition
            + " is offline because ZooKeeper was restored from an older backup: start and connect"
            + " all nodes, and see their status";
  }

  private static String of(Obstacle obstacle) {
    List<NodeId> awaited = obstacle.awaited();
    return switch (obstacle.kind()) {
      case UNCONFIRMED_LOG -> " is waiting to compare logs: start and connect " + awaited;
      case INCOMPLETE_LOG ->
          " is offline because its elected replica lacks committed records, as an old copy does: "
              + (awaited.isEmpty()
                  ? "restore a newer copy of its data directory"
                  : "start and connect " + awaited)
              + ", or "
              + UNCLEAN;
      case COMMITTED_ELSEWHERE ->
          " is waiting to compare logs, because its elected replica lacks committed records that "
              + awaited
              + " reported: start, repair or connect those nodes, or "
              + UNCLEAN;
      case RESTORED_STATE ->
          " is offline because ZooKeeper was restored from an older backup, and any node may have"
              + " the newest records: start and connect "
              + awaited
              + " (empty, if its data is lost), or see its status if it is running";
      case TWO_HISTORIES ->
          " is offline because this node stored new records after ZooKeeper was restored, and"
              + " another may have older ones that it lacks: stop all nodes, and check with dump-log"
              + " which records you can give up; then move the partition's directory away either"
              + " here or on all others, keep it, and start them again";
    };
  }

  /** Explains why a leader refuses an append when it has too few in-sync followers. */
  static String ofSmallIsr(TopicPartition partition) {
    return partition
        + " has fewer than min.insync.replicas replicas in sync: start the others and connect them to the leader";
  }

  /** Explains why a replica on this node is offline when ZooKeeper does not have its topic. */
  static String ofUnknownTopic(ReplicaName name) {
    return name.partition()
        + " has records in "
        + NodeStorage.LOGS
        + "/"
        + name
        + ", but ZooKeeper does not have that topic: restore a ZooKeeper backup made after its"
        + " creation, or check with dump-log that you can give the records up and then move that"
        + " directory away on every node";
  }
}
