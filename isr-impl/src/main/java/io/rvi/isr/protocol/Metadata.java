package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A partition's state, as the controller sends it to a node. The message may be lost, duplicated or
 * reordered: the receiver rejects stale metadata (R11), and the controller resends until it gets an
 * acknowledgement.
 *
 * @param controllerEpoch the sender's epoch
 * @param incarnation the id of the recipient's registration in ZooKeeper; a node with a different
 *     incarnation rejects the message
 * @param replicas the assigned nodes, preferred leader first; a node that is not listed stops its
 *     replica
 * @param live the registrations of the replicas that the controller sees as running and not
 *     shutting down. A new leader uses the list as a hint, and does not wait for ISR members that
 *     are missing from it
 */
public record Metadata(
    TopicPartition partition,
    long controllerEpoch,
    long incarnation,
    List<NodeId> replicas,
    List<Member> live,
    VersionedState current) {
  /**
   * The placeholder controller epoch for metadata that a node built from ZooKeeper's state instead
   * of receiving it from a controller.
   */
  static final long NO_CONTROLLER = -1;

  /** Checks the components and copies the lists. */
  public Metadata {
    Objects.requireNonNull(partition, "partition");
    Objects.requireNonNull(current, "current");
    replicas = List.copyOf(replicas);
    live = List.copyOf(live);
  }

  /**
   * Builds the metadata that the controller would have sent for a stored state (R22).
   *
   * @param created the partition's replicas when its topic was created
   * @param registered the nodes known to be registered
   * @return null if the state gives this incarnation of the node no role
   */
  public static @Nullable Metadata ofStored(
      TopicPartition partition,
      VersionedState stored,
      List<NodeId> created,
      List<Member> registered,
      Member self) {
    PartitionState state = stored.state();
    List<NodeId> replicas = state.replicas(created);
    // The leader in the stored state may be a newer incarnation of this node that the node does not
    // know of yet. A replica enters each epoch only once. If the replica entered this epoch under
    // the old incarnation, it would never lead the epoch, and the partition would have no leader.
    boolean otherIncarnation =
        state.leader().equals(self.node()) && !state.leaderMember().equals(self);
    if (otherIncarnation || !replicas.contains(self.node())) {
      return null;
    }
    List<Member> live =
        registered.stream().filter(member -> replicas.contains(member.node())).toList();
    return new Metadata(partition, NO_CONTROLLER, self.incarnation(), replicas, live, stored);
  }

  /**
   * Whether the partition was created while {@code self} was running, and has kept its first
   * leader. Only in that case does a missing log prove that the node never had a log for the
   * partition. In any other case, the node may have lost its log when its disk was restored from a
   * backup (R21).
   */
  public boolean isNewTo(Member self) {
    return current.state().leaderEpoch() == 0 && current.state().isr().contains(self);
  }

  public Metadata withLive(List<Member> members) {
    return new Metadata(partition, controllerEpoch, incarnation, replicas, members, current);
  }

  public boolean isFromControllerBefore(long epoch) {
    return controllerEpoch != NO_CONTROLLER && controllerEpoch < epoch;
  }

  /**
   * Whether this metadata supersedes {@code known}, which has the same leader epoch. It does if its
   * version is higher, or if the version is equal and the replicas differ.
   */
  public boolean isNewerThan(Metadata known) {
    int version = known.current.version();
    return current.version() > version
        || (current.version() == version && !replicas.equals(known.replicas));
  }
}
