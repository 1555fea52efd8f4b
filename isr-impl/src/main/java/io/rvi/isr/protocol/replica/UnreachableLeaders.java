package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.ReplicaConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The leaders from which this replica has been unable to fetch, across epochs.
 *
 * <p>A node that can open connections but cannot accept them still reports its log in every {@link
 * LogComparison}. If that log is the longest, the node would regain leadership each time the
 * controller replaces it, and the partition would never accept writes.
 *
 * <p>Failed fetches alone do not prove that a link is broken in one direction only. The link may
 * have been broken in both directions. In that case, a report from the node means that the link
 * works again, and the node's log may contain acknowledged records. A node therefore counts as
 * unreachable only if a fetch from it has also failed <i>after</i> it reported its log.
 */
final class UnreachableLeaders {
  private final long waitMs;
  private final Map<NodeId, Failures> byNode = new HashMap<>();

  /**
   * The nodes that have reported their log since they last answered a fetch, each with the
   * incarnation that sent the report.
   */
  private final Map<NodeId, Member> reported = new HashMap<>();

  /** A series of failed fetches from one incarnation of a leader, with no response in between. */
  private record Failures(Member leader, long firstMs, long lastMs, boolean oneWay) {}

  /** A leader counts as unreachable once fetches from it have failed for {@code waitMs}. */
  UnreachableLeaders(long waitMs) {
    this.waitMs = waitMs;
  }

  /** Records the outcome of a fetch. Other events are ignored. */
  void observe(ReplicaEvent event, FollowerState follower, long nowMs) {
    if (event instanceof ReplicaEvent.FetchAnswered late
        && !follower.hasSent(late.response().correlationId())) {
      return; // An earlier leader's response says nothing about the current leader.
    }
    Member leader = follower.leader();
    if (event instanceof ReplicaEvent.FetchAnswered
        || (event instanceof ReplicaEvent.FetchFailed failed && failed.responded())) {
      byNode.remove(leader.node());
      reported.remove(leader.node());
    } else if (event instanceof ReplicaEvent.FetchFailed) {
      Failures known = byNode.get(leader.node());
      long firstMs =
          known != null && known.leader.equals(leader) && isRecent(known, nowMs)
              ? known.firstMs
              : nowMs;
      boolean oneWay = leader.equals(reported.get(leader.node()));
      byNode.put(leader.node(), new Failures(leader, firstMs, nowMs, oneWay));
    }
  }

  /**
   * Records that another replica has reported its log, in a fetch that this replica could not
   * serve.
   */
  void reportedBy(Member replica) {
    reported.put(replica.node(), replica);
  }

  Set<Member> at(long nowMs) {
    return byNode.values().stream()
        .filter(failures -> failures.oneWay && failures.lastMs - failures.firstMs >= waitMs)
        .filter(failures -> isRecent(failures, nowMs))
        .map(Failures::leader)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Whether the failures are recent enough to count. Old failures prove nothing, because the link
   * may have been repaired since.
   */
  private boolean isRecent(Failures failures, long nowMs) {
    return nowMs - failures.lastMs <= Math.max(waitMs, ReplicaConfig.Times.RECOVERY_WAIT_MS);
  }
}
