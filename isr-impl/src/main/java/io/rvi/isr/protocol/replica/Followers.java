package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of the other replicas in its epoch, keyed by node. Looking up a member succeeds
 * only if the member's storage id, which identifies the contents of its disk, matches the one in
 * the node's latest fetch. A node with a different storage id may lack the records that it
 * acknowledged earlier (R7).
 */
final class Followers {
  /**
   * To join the ISR, a follower may lag by at most {@code lagTimeMaxMs} divided by this value.
   * Without the margin, a follower near the limit would keep leaving and rejoining, and each change
   * costs a ZooKeeper write. Half the limit would not be enough, because {@link LagDetector} can
   * measure up to twice the true lag.
   */
  private static final int JOINING_PART = 3;

  private final NodeId self;
  private final ReplicaConfig config;
  private final Map<NodeId, FollowerProgress> byNode = new LinkedHashMap<>();

  /**
   * Starts tracking the ISR members. Members that are running get a grace period for their first
   * fetch.
   *
   * @param metadata the metadata that began the leader's epoch
   */
  Followers(NodeId self, Metadata metadata, ReplicaConfig config, long nowMs) {
    this.self = self;
    this.config = config;
    for (Member member : metadata.current().state().isr()) {
      boolean live = metadata.live().stream().anyMatch(member::sameStorage);
      LagDetector lag = live ? LagDetector.withGrace(nowMs) : LagDetector.behind();
      if (!member.node().equals(self)) {
        byNode.put(member.node(), new FollowerProgress(member, lag, config.flush()));
      }
    }
  }

  Collection<FollowerProgress> all() {
    return byNode.values();
  }

  /** The number of parked fetches across all followers. */
  int waitingCount() {
    return byNode.values().stream().mapToInt(FollowerProgress::waitingCount).sum();
  }

  /** A node's progress regardless of its storage id, or null if there is none. */
  @Nullable FollowerProgress of(NodeId node) {
    return byNode.get(node);
  }

  /** A member's progress, or null if the node is unknown or has a different storage id. */
  @Nullable FollowerProgress of(Member member) {
    FollowerProgress progress = byNode.get(member.node());
    boolean same =
        progress != null
            && (progress.member().sameStorage(member) || !config.rules().storageMatters());
    return same ? progress : null;
  }

  /** Starts tracking a node from scratch, because it is new or its storage id has changed. */
  FollowerProgress begin(Member member) {
    FollowerProgress fresh = new FollowerProgress(member, LagDetector.behind(), config.flush());
    byNode.put(member.node(), fresh);
    return fresh;
  }

  /**
   * Returns the offset up to which a follower's log counts towards a commit, or -1 if it is
   * unknown.
   */
  long counted(Member member) {
    FollowerProgress progress = of(member);
    return progress == null ? -1 : progress.counted();
  }

  /**
   * Whether every electable replica other than the leader has echoed the given confirmation round
   * in a fetch. The leader starts such a round to confirm its leadership for a linearizable read.
   */
  boolean haveEchoed(IsrState state, long round) {
    return haveEchoed(state.maximal(), round)
        && haveEchoed(state.stored().state().elr(), round)
        && state.proposals().stream().allMatch(proposal -> haveEchoed(proposal.elr(), round));
  }

  private boolean haveEchoed(List<Member> members, long round) {
    for (Member member : members) {
      if (!member.node().equals(self)) {
        FollowerProgress progress = of(member);
        if (progress == null || progress.echoedRound() < round) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the given members, except for the followers that must leave the ISR (R8). */
  List<Member> keepingUp(List<Member> members, long leaderEnd, long nowMs) {
    List<Member> keeping = new ArrayList<>(members.size() + 1);
    for (Member member : members) {
      FollowerProgress progress = of(member);
      boolean stays =
          member.node().equals(self) || (progress != null && !lags(progress, leaderEnd, nowMs));
      if (stays) {
        keeping.add(member);
      }
    }
    return keeping;
  }

  /** Adds to {@code members} the assigned replicas that have caught up enough to join (R7). */
  void addCaughtUp(
      List<Member> members,
      Collection<NodeId> assigned,
      long epochStart,
      ReplicaLog log,
      long nowMs) {
    for (FollowerProgress progress : byNode.values()) {
      Member member = progress.member();
      boolean outside =
          PartitionState.find(members, member.node()) == null && assigned.contains(member.node());
      if (outside) {
        long joiningMaxMs = config.times().lagTimeMaxMs() / JOINING_PART;
        boolean keepsUp = !progress.lags(log.logEnd(), nowMs, joiningMaxMs);
        long counted = progress.counted();
        if (config.rules().mayJoin(counted, log.highWatermark(), epochStart, keepsUp)) {
          members.add(member);
        }
      }
    }
  }

  private boolean lags(FollowerProgress progress, long leaderEnd, long nowMs) {
    return progress.lags(leaderEnd, nowMs, config.times().lagTimeMaxMs());
  }

  /** Reduces every follower's lag by the time for which the leader itself was paused. */
  void forgive(long pausedMs) {
    byNode.values().forEach(progress -> progress.forgive(pausedMs));
  }
}
