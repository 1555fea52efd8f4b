package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.PartitionState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a partition's leader (R10, R18). ISR members are preferred, then eligible leader
 * replicas. Within each group, candidates are tried in assignment order. A candidate must be
 * registered with the same storage id (the id of its disk's contents) that the partition state
 * lists for it.
 *
 * <p>The replicas in these two groups are <em>electable</em>. A clean election leaves all of them
 * electable, because the controller's view may be stale and the elected replica may be dead or
 * wiped. Only a running leader removes other members, so they remain electable until the new leader
 * has taken over.
 */
final class Election {
  private final ClusterView cluster;
  private final boolean uncleanAllowed;

  Election(ClusterView cluster, boolean uncleanAllowed) {
    this.cluster = cluster;
    this.uncleanAllowed = uncleanAllowed;
  }

  /**
   * The outcome of an election.
   *
   * @param isr the new ISR, which includes the leader, with incarnations brought up to date
   * @param elr the remaining eligible leader replicas
   */
  record Elected(NodeId leader, List<Member> isr, List<Member> elr) {}

  /** Whether the stored leader is dead, has registered again, or is shutting down. */
  boolean isDue(PartitionState state) {
    return !cluster.isCurrentIncarnation(state.leaderMember()) || !cluster.stays(state.leader());
  }

  /**
   * Elects a leader.
   *
   * @param replicas the candidates, in order of preference
   * @return null if no replica can be elected, or if the current leader is shutting down and no ISR
   *     member can replace it
   */
  @Nullable Elected elect(PartitionState state, Collection<NodeId> replicas) {
    // A node that keeps restarting must not win every election. The old leader is therefore the
    // last resort, and members that have registered again come after those that have not.
    List<Member> followers =
        state.isr().stream().filter(member -> !member.node().equals(state.leader())).toList();
    Member steady =
        first(followers.stream().filter(cluster::isCurrentIncarnation).toList(), replicas);
    Member fromIsr = steady == null ? first(followers, replicas) : steady;
    if (fromIsr != null) {
      return new Elected(fromIsr.node(), refreshed(state.isr()), state.elr());
    }
    if (cluster.isCurrentIncarnation(state.leaderMember())) {
      // The leader is shutting down, but no ISR member can replace it.
      return null;
    }
    Member fromElr = first(state.elr(), replicas);
    if (fromElr != null) {
      List<Member> isr = new ArrayList<>(state.isr());
      isr.add(fromElr);
      List<Member> elr = new ArrayList<>(state.elr());
      elr.remove(fromElr);
      return new Elected(fromElr.node(), refreshed(isr), elr);
    }
    Member restarted = first(state.isr(), replicas);
    Member bounced = restarted == null ? lastResort(state) : restarted;
    if (bounced != null) {
      return new Elected(bounced.node(), refreshed(state.isr()), state.elr());
    }
    return uncleanAllowed ? unclean(replicas) : null;
  }

  /**
   * Moves leadership to the first of the given nodes that is an eligible leader replica, or returns
   * null if there is no such node. The former ISR members become eligible leader replicas, so that
   * leadership does not move straight back to them.
   */
  @Nullable Elected moveToEligible(PartitionState state, Collection<NodeId> nodes) {
    Member member = first(state.elr(), nodes);
    if (member == null) {
      return null;
    }
    List<Member> elr = state.electable().filter(other -> !other.equals(member)).toList();
    return new Elected(member.node(), refreshed(List.of(member)), elr);
  }

  /**
   * Moves leadership to {@code node}. Returns null unless that node is an in-sync follower that has
   * kept its storage id and is not shutting down.
   */
  @Nullable Elected moveTo(PartitionState state, NodeId node) {
    Member member = first(state.isr(), List.of(node));
    return member == null || state.leader().equals(node)
        ? null
        : new Elected(node, refreshed(state.isr()), state.elr());
  }

  /** A one-line explanation of why no leader can be elected, naming the electable replicas. */
  String whyOffline(PartitionState state) {
    return "no replica that holds all committed records is registered: in sync "
        + state.isr()
        + ", eligible "
        + state.elr();
  }

  private @Nullable Member first(List<Member> members, Collection<NodeId> replicas) {
    for (NodeId node : replicas) {
      Member member = PartitionState.find(members, node);
      if (member != null && cluster.isVerified(member) && cluster.stays(node)) {
        return member;
      }
    }
    return null;
  }

  /**
   * Returns any ISR member that is registered with the same storage id, or null if there is none.
   * The member may be shutting down or no longer assigned, because such a leader is better than no
   * leader.
   */
  private @Nullable Member lastResort(PartitionState state) {
    for (Member member : state.isr()) {
      if (cluster.isVerified(member)) {
        return member;
      }
    }
    return null;
  }

  /**
   * Elects the first live replica and lists the other live replicas as eligible. The elected
   * replica then compares logs with them to find the most complete one (R21).
   */
  private @Nullable Elected unclean(Collection<NodeId> replicas) {
    List<Member> live = cluster.live(replicas);
    return live.isEmpty()
        ? null
        : new Elected(live.get(0).node(), List.of(live.get(0)), live.subList(1, live.size()));
  }

  /** Updates the incarnation of each member that is registered with the same storage id. */
  private List<Member> refreshed(List<Member> members) {
    List<Member> refreshed = new ArrayList<>(members.size());
    for (Member member : members) {
      Member now = cluster.of(member.node());
      refreshed.add(now != null && cluster.isVerified(member) ? now : member);
    }
    return refreshed;
  }
}
