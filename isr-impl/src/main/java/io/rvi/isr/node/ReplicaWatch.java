package io.rvi.isr.node;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.TopicAssignment;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically checks this node's replicas against the state in ZooKeeper. If the controller has
 * failed to tell a replica about a new leader epoch, the watch builds the metadata from that state
 * and delivers it (R22). The watch also reports replicas whose recovery is stuck.
 *
 * <p>After each change in the cluster, the watch makes the node report to ZooKeeper where the
 * committed records of its logs end (R26). These reports are used in a <em>log comparison</em>, in
 * which an elected replica checks its log against those of the other replicas before it leads.
 */
final class ReplicaWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatch.class);
  private static final int SHOWN_MAX = 3;

  private final CachedCluster view;
  private final Replicas replicas;
  private final long periodMs;
  private final long stuckMs;
  private final Runnable reportCommitted;
  private List<Member> previousLive = List.of();
  private boolean reportDue;
  private long nextCheckMs = Long.MIN_VALUE;
  private Map<TopicPartition, VersionedState> previous = Map.of();

  /**
   * The time at which each problem was first seen, keyed by the problem's description. The
   * description of a lagging replica includes its log end offset, so the timer restarts whenever
   * the replica makes progress.
   */
  private Map<String, Long> problems = Map.of();

  private volatile Set<String> stuck = Set.of();

  ReplicaWatch(
      CachedCluster view, Replicas replicas, NodeSettings settings, Runnable reportCommitted) {
    this.reportCommitted = reportCommitted;
    this.view = view;
    this.replicas = replicas;
    periodMs =
        Math.min(
            settings.controller().metadataRetryMs(), settings.replica().times().lagTimeMaxMs() / 4);
    stuckMs = settings.requestDeadline().toMillis();
  }

  /**
   * Describes the problems that have lasted at least one request deadline, or returns "" if there
   * are none. Thread-safe.
   */
  String detail() {
    Set<String> all = stuck;
    String more = all.size() > SHOWN_MAX ? "; and " + (all.size() - SHOWN_MAX) + " more" : "";
    return all.stream().limit(SHOWN_MAX).collect(Collectors.joining("; ", "", more));
  }

  void tick(long nowMs) {
    Member self = replicas.self();
    if (self == null || nowMs < nextCheckMs) {
      return;
    }
    nextCheckMs = nowMs + periodMs;
    Map<TopicPartition, VersionedState> states = view.states();
    Map<String, Long> found = new HashMap<>();
    states.forEach(
        (partition, stored) -> {
          HostedReplica replica = replicas.find(stored.state().topicId(), partition.partition());
          ReplicaStatus status = replica == null ? null : replica.status();
          // Also deliver metadata to a starting leader, because its log comparison needs to know
          // which nodes are running.
          if (status == null
              || status.leaderEpoch() < stored.state().leaderEpoch()
              || status.role() == ReplicaStatus.Role.STARTING_LEADER) {
            deliver(partition, stored, self);
          }
          String problem = replica == null ? null : problem(replica, stored.state(), self);
          if (problem != null) {
            found.put(problem, problems.getOrDefault(problem, nowMs));
          }
          String givenUp = replica == null ? null : replica.givenUp(stored);
          if (givenUp != null) {
            found.put(givenUp, nowMs - stuckMs); // Backdated so that it is shown at once.
          }
        });
    Stream.concat(
            replicas.ofUnknownTopics().stream().map(OfflineCause::ofUnknownTopic),
            replicas.isConnected() ? Stream.empty() : Stream.of(OfflineCause.NO_ZOOKEEPER))
        .forEach(problem -> found.put(problem, problems.getOrDefault(problem, nowMs)));
    // Report the committed records after any change of partition states or live nodes, because
    // every log comparison follows such a change. The report is deferred to the next check, so that
    // writing it does not delay a failover.
    if (reportDue) {
      reportCommitted.run();
    }
    reportDue = !states.equals(previous) || !view.live().equals(previousLive);
    previousLive = view.live();
    previous = states;
    problems = found;
    report(nowMs);
  }

  /**
   * Delivers the metadata of a leader epoch, but only if the previous check saw the same epoch. The
   * delay lets the controller deliver its metadata first, which is preferable because only the
   * controller knows which nodes are stopping.
   */
  private void deliver(TopicPartition partition, VersionedState stored, Member self) {
    VersionedState before = previous.get(partition);
    TopicAssignment topic = view.topic(stored.state().topicId());
    if (topic == null
        || before == null
        || before.state().leaderEpoch() != stored.state().leaderEpoch()) {
      return;
    }
    List<NodeId> created = topic.replicas().get(partition.partition());
    Metadata metadata = Metadata.ofStored(partition, stored, created, view.live(), self);
    if (metadata != null) {
      boolean unused = replicas.metadata(metadata, () -> {});
    }
  }

  private static @Nullable String problem(
      HostedReplica replica, PartitionState state, Member self) {
    String cause = replica.offlineCause();
    if (cause != null || state.isr().stream().anyMatch(self::sameStorage)) {
      return cause;
    }
    return replica.partition()
        + " is out of sync and stuck at offset "
        + replica.log().endOffset()
        + ": check the link to its leader "
        + state.leader()
        + ", and that node's status";
  }

  private void report(long nowMs) {
    Set<String> overdue = new TreeSet<>(problems.keySet());
    overdue.removeIf(problem -> nowMs - problems.getOrDefault(problem, nowMs) < stuckMs);
    overdue.stream().filter(problem -> !stuck.contains(problem)).forEach(LOG::warn);
    stuck = overdue;
  }
}
