package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The controller tells a node the state of a partition. May be lost, repeated and reordered: the
 * receiver refuses what is older than it knows (R11), and the sender repeats until it is
 * acknowledged.
 *
 * @param partition the partition
 * @param controllerEpoch the sender's epoch
 * @param incarnation the life of the node that this is for; any other life refuses it
 * @param replicas the partition's nodes, the preferred leader first; a node that is not among them
 *     stops its replica
 * @param live those of the replicas that the controller sees registered and not about to stop, as
 *     they are registered. A hint: a new leader need not wait for other members of the in-sync set
 * @param current the state with its version
 */
public record Metadata(
    TopicPartition partition,
    long controllerEpoch,
    long incarnation,
    List<NodeId> replicas,
    List<Member> live,
    VersionedState current) {
  /** The controller epoch of metadata that a node has read from ZooKeeper itself. */
  static final long NO_CONTROLLER = -1;

  /** Checks the components and copies the lists. */
  public Metadata {
    Objects.requireNonNull(partition, "partition");
    Objects.requireNonNull(current, "current");
    replicas = List.copyOf(replicas);
    live = List.copyOf(live);
  }

  /**
   * What the controller would have sent, derived from a stored state (R22).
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
    // The state may name a registration that the node has yet to hear of. An epoch is entered once.
    boolean otherIncarnation =
        state.leader().equals(self.node()) && !state.leaderMember().equals(self);
    if (otherIncarnation || !replicas.contains(self.node())) {
      return null;
    }
    List<Member> live =
        registered.stream().filter(member -> replicas.contains(member.node())).toList();
    return new Metadata(partition, NO_CONTROLLER, self.incarnation(), replicas, live, stored);
  }

  Metadata withLive(List<Member> members) {
    return new Metadata(partition, controllerEpoch, incarnation, replicas, members, current);
  }

  boolean isFromControllerBefore(long epoch) {
    return controllerEpoch != NO_CONTROLLER && controllerEpoch < epoch;
  }

  /** Whether this adds to metadata of the same epoch: a later version, or other replicas. */
  boolean isNewerThan(Metadata known) {
    int version = known.current.version();
    return current.version() > version
        || (current.version() == version && !replicas.equals(known.replicas));
  }
}
