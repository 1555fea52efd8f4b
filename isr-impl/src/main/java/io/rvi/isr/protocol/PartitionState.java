package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A partition's state as stored in ZooKeeper: its leader, and the replicas that have every
 * committed record. The state changes only by compare-and-set on the znode's version. The leader
 * changes the ISR and the eligible replicas within its epoch. The controller raises the leader
 * epoch with every change that it makes. A replica also raises the leader epoch when it hands over
 * leadership after comparing its log with the others (R21), or finds that ZooKeeper was restored
 * from a backup (R24).
 *
 * @param topicId distinguishes the topic from a deleted one with the same name
 * @param leader always a member of {@code isr}
 * @param leaderEpoch 0 or more; never decreases
 * @param isr the in-sync replicas; never empty, and each node appears once (G15)
 * @param elr the eligible leader replicas (R18), disjoint from {@code isr}. Typically these are
 *     replicas whose removal shrank the ISR below {@code min.insync.replicas}. An ISR that small
 *     freezes the high watermark, so these replicas still have every committed record. A log
 *     comparison or an unclean election can also add entries (R21)
 * @param controllerEpoch the epoch of the last controller that changed this state
 * @param nonce identifies the write that stored this state
 * @param placement the assignment after a reassignment, or null if the partition still has the
 *     assignment that it was created with
 * @param prefix the log prefix that every electable replica holds (R23), or null if that is not
 *     tracked
 * @param restored the end offset and newest epoch of the leader's log while the partition is
 *     recovering from a restored ZooKeeper (R24), or null at all other times. A replica whose log
 *     is further ahead takes over
 */
public record PartitionState(
    UUID topicId,
    NodeId leader,
    long leaderEpoch,
    List<Member> isr,
    List<Member> elr,
    long controllerEpoch,
    Nonce nonce,
    @Nullable Placement placement,
    @Nullable CommonPrefix prefix,
    @Nullable OffsetAndEpoch restored) {
  /** Checks the invariants of a stored state (G15) and copies the lists. */
  public PartitionState {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(nonce, "nonce");
    isr = List.copyOf(isr);
    elr = List.copyOf(elr);
    if (leaderEpoch < 0 || controllerEpoch < 0) {
      throw new IllegalArgumentException(
          "epochs are 0 or more, not " + leaderEpoch + " and " + controllerEpoch);
    }
    if (find(isr, leader) == null) {
      throw new IllegalArgumentException("leader " + leader + " is not in the in-sync set " + isr);
    }
    if (isr.stream().map(Member::node).distinct().count() != isr.size()) {
      throw new IllegalArgumentException("a node twice in the in-sync set " + isr);
    }
    for (Member member : elr) {
      if (find(isr, member.node()) != null) {
        throw new IllegalArgumentException(member + " both in sync and eligible: " + isr + elr);
      }
    }
    if (placement != null) {
      List<NodeId> assigned = placement.replicas();
      for (Member member : isr) {
        if (!assigned.contains(member.node())) {
          throw new IllegalArgumentException(member + " in sync but not assigned: " + assigned);
        }
      }
    }
  }

  /** Creates a state that has no common prefix. */
  public PartitionState(
      UUID topicId,
      NodeId leader,
      long leaderEpoch,
      List<Member> isr,
      List<Member> elr,
      long controllerEpoch,
      Nonce nonce,
      @Nullable Placement placement) {
    this(topicId, leader, leaderEpoch, isr, elr, controllerEpoch, nonce, placement, null, null);
  }

  /** Creates a state that has no common prefix, for a partition that was never reassigned. */
  public PartitionState(
      UUID topicId,
      NodeId leader,
      long leaderEpoch,
      List<Member> isr,
      List<Member> elr,
      long controllerEpoch,
      Nonce nonce) {
    this(topicId, leader, leaderEpoch, isr, elr, controllerEpoch, nonce, null);
  }

  /** Returns the state of a new partition, whose leader is the first member of {@code isr}. */
  public static PartitionState first(
      UUID topicId, List<Member> isr, long controllerEpoch, Nonce nonce) {
    return new PartitionState(
        topicId,
        isr.get(0).node(),
        0,
        isr,
        List.of(),
        controllerEpoch,
        nonce,
        null,
        CommonPrefix.EMPTY,
        null);
  }

  public PartitionState withoutPrefix() {
    return new PartitionState(
        topicId, leader, leaderEpoch, isr, elr, controllerEpoch, nonce, placement, null, restored);
  }

  /**
   * All assigned nodes, including incoming and outgoing ones, preferred leader first.
   *
   * @param created the partition's replicas when its topic was created
   */
  public List<NodeId> replicas(List<NodeId> created) {
    return placement == null ? created : placement.replicas();
  }

  /** Whether the partition has been reassigned and {@code node} is not among its replicas. */
  public boolean excludes(NodeId node) {
    return placement != null && !placement.replicas().contains(node);
  }

  /** The leader's entry in the ISR. */
  public Member leaderMember() {
    return Objects.requireNonNull(find(isr, leader), "checked at construction");
  }

  /**
   * Returns the nodes that may join the ISR. During a reassignment, outgoing replicas may join
   * until all target replicas are in sync.
   */
  public List<NodeId> mayJoin(List<NodeId> assigned) {
    return placement != null && placement.isTargetIn(isr) ? placement.target() : assigned;
  }

  /**
   * Returns the ISR without the outgoing replicas, provided that all target replicas are in sync
   * and the leader is one of them. Otherwise returns the ISR unchanged. The leader, rather than the
   * controller, removes the outgoing replicas, because a leader that writes is known to be alive. A
   * controller with a stale view could leave only a wiped replica in the ISR (simulator schedule
   * S8a in {@code isr-impl/README.md}).
   */
  public List<Member> withoutLeaving() {
    Placement goal = placement;
    if (goal == null || !goal.target().contains(leader) || !goal.isTargetIn(isr)) {
      return isr;
    }
    return isr.stream().filter(member -> goal.target().contains(member.node())).toList();
  }

  /** The entry of a node in a list of members, if it has one. */
  public static @Nullable Member find(List<Member> members, NodeId node) {
    for (Member member : members) {
      if (member.node().equals(node)) {
        return member;
      }
    }
    return null;
  }

  /** The in-sync and the eligible replicas. */
  public Stream<Member> electable() {
    return Stream.concat(isr.stream(), elr.stream());
  }

  public boolean isElectable(Member member) {
    return electable().anyMatch(member::sameStorage);
  }
}
