package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.replica.CommitPoints;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.LogHistory;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query.CommitNotice;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Standing.Role;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.NodeSpec;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the peers about their logs for each replica that has had no leader for a while, or is
 * <em>in doubt</em>. A replica is in doubt if it was opened from disk and has not yet caught up
 * with a leader, because it may be an older copy of itself, such as a restored backup. The reports
 * of the peers are kept in the replica's {@link PeerLogs}. They decide which elections the replica
 * may take part in, and explain why its group is offline.
 *
 * <p>The node sends a {@link CommitNotice} for these replicas, and for replicas that are not open.
 * A replica that has caught up and has a leader causes no requests. Thread-safe.
 */
public final class ElectionGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ElectionGuard.class);
  private static final long PERIOD_MS = 100;

  private final NodeSpec spec;
  private final LocalReplicas localReplicas;
  private final CommitPoints commits;
  private final Repairs repairs;
  private final SkippedLogs skipped;
  private final Set<NodeId> peers;
  private final StandingCalls calls;
  private final long startEpochSeconds = Instant.now().getEpochSecond();
  private final ScheduledThreadPoolExecutor thread;

  /**
   * How long a group may lack a leader before it counts as offline. This is longer than a normal
   * election, so that a failover causes no extra requests.
   */
  private final long electionMaxNanos;

  /**
   * How long a replica defers to a peer with a newer log. This is long enough for a healthy peer to
   * time out and win, even after a few split votes.
   */
  private final long deferenceMaxNanos;

  /**
   * The {@code PeerLogs} of each replica. The key is the replica instance and not the group id,
   * because a reopened replica is in doubt again.
   */
  private final Map<RaftServer.Division, PeerLogs> peerLogsByGroup = new WeakHashMap<>();

  private final Map<RaftGroupId, Long> leaderlessSince = new ConcurrentHashMap<>();
  private final Map<RaftGroupId, String> obstacles = new ConcurrentHashMap<>();

  /**
   * The names of the elections that the last poll reported to {@code Repairs} as blocked, one for
   * each offline group. Used only on the guard's thread.
   */
  private Set<String> reported = Set.of();

  /** Creates a guard that polls no peer until {@link #start}. */
  public ElectionGuard(
      NodeSpec spec, LocalReplicas localReplicas, CommitPoints commits, Repairs repairs) {
    this.spec = spec;
    this.localReplicas = localReplicas;
    this.commits = commits;
    this.repairs = repairs;
    this.skipped = new SkippedLogs(spec.id());
    this.peers =
        spec.peers().keySet().stream()
            .filter(node -> !node.equals(spec.id()))
            .collect(Collectors.toSet());
    this.calls = new StandingCalls(spec);
    this.thread = Timers.create(spec.id(), "elections");
    long detectionNanos = spec.settings().get(CommonSettings.FAILURE_DETECTION).toNanos();
    this.electionMaxNanos = 2 * detectionNanos;
    this.deferenceMaxNanos = Math.max(PeerLogs.PATIENCE.toNanos(), 5 * detectionNanos);
  }

  public void start() {
    var unused = thread.scheduleWithFixedDelay(this::poll, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public void close() {
    Timers.end(thread, spec.id() + "-elections");
    calls.close();
  }

  /**
   * Implements {@link ReplicaChecks#veto}. The term checks skip pre-votes, because a pre-vote
   * carries the term that precedes the proposed election.
   */
  public OptionalLong veto(RaftServer.Division replica, RequestVoteRequestProto request) {
    PeerLogs peerLogs = peerLogs(replica);
    TermIndex last = TermIndex.valueOf(request.getCandidateLastEntry());
    NodeId candidate = Names.node(RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
    Set<NodeId> voters = voters(replica);
    long now = System.nanoTime();
    if (peers.contains(candidate)) {
      peerLogs.campaigned(candidate, last, now);
    }
    peerLogs.countDeference(last, voters, deferenceMaxNanos, now);
    Optional<PeerLogs.Objection> objection = peerLogs.toLog(last, voters, now);
    if (objection.isEmpty() && !request.getPreVote()) {
      objection =
          peerLogs
              .toTerm(request.getCandidateTerm())
              .or(() -> toReusedTerm(peerLogs, voters, request.getCandidateTerm()));
    }
    if (objection.isPresent()) {
      return OptionalLong.of(Math.max(objection.get().term(), replica.getInfo().getCurrentTerm()));
    }
    // Report the peers that this replica has stopped waiting for, but only if the candidate can get
    // this vote. When pre-votes are disabled, a request can also come from a candidate that Ratis
    // is about to refuse.
    if (peerLogs.isInDoubt()
        && !request.getPreVote()
        && last.compareTo(standing(replica).last()) >= 0) {
      String group = localReplicas.name(replica.getMemberId().getGroupId());
      voters.stream()
          .filter(peers::contains)
          .forEach(peer -> skipped.supported(group, last, peer, peerLogs));
    }
    return OptionalLong.empty();
  }

  /**
   * Objects to an election whose term may have been used before.
   *
   * <p>After a rollback of the data, the next term may be one in which an absent voter has
   * committed different entries. When that voter returns, it would consider the two logs equal, or
   * its own log newer. The wall clock is the only counter that survives a rollback, so the term
   * skips ahead to the Unix time in seconds. A wrong clock loses only this protection, because Raft
   * may skip any number of terms.
   */
  private Optional<PeerLogs.Objection> toReusedTerm(
      PeerLogs peerLogs, Set<NodeId> voters, long term) {
    return term < startEpochSeconds && peerLogs.mayReuseATerm(voters)
        ? Optional.of(
            new PeerLogs.Objection(
                Math.max(startEpochSeconds, Instant.now().getEpochSecond()),
                "term " + term + " may have been used"))
        : Optional.empty();
  }

  /**
   * Records the last committed entry that a peer has reported for each group. A local replica that
   * is not open yet is skipped, and learns that entry from the next notice.
   */
  public void receive(CommitNotice notice) {
    skipped.returned(notice.sender());
    notice
        .committed()
        .forEach(
            (group, entry) -> {
              if (!localReplicas.isOpening(group)) {
                localReplicas
                    .division(group)
                    .ifPresent(replica -> peerLogs(replica).committed(notice.sender(), entry));
              }
            });
  }

  /**
   * Describes, for the node's status, the peer logs that elections have stopped waiting for.
   * Returns an empty string if there are none.
   */
  public String skippedLogs() {
    return skipped.summary();
  }

  public void contacted(RaftServer.Division replica, RaftPeerId peer) {
    peerLogs(replica).contacted(Names.node(peer), System.nanoTime());
  }

  /** Whether a group has had no serving leader for longer than a normal election takes. */
  public boolean isOffline(RaftGroupId group) {
    Long since = leaderlessSince.get(group);
    return since != null && System.nanoTime() - since > electionMaxNanos;
  }

  /**
   * Returns why a group is offline, with the remedy. The result is empty if the group is online or
   * has no voter on this node.
   */
  public String obstacle(RaftGroupId group) {
    return obstacles.getOrDefault(group, "");
  }

  /**
   * Whether the local replica is still waiting for reports from its peers, and would therefore veto
   * its own election. The wait ends when those peers respond or their time limit expires.
   */
  public boolean awaitsPeers(RaftGroupId group) {
    return localReplicas.isOpening(group)
        || localReplicas
            .division(group)
            .map(this::peerLogs)
            .filter(
                peerLogs -> peerLogs.isInDoubt() && !peerLogs.awaited(System.nanoTime()).isEmpty())
            .isPresent();
  }

  /** Whether some replica is not open yet, or is in doubt; see {@link PeerLogs}. */
  public boolean isInDoubt() {
    List<RaftServer.Division> open = localReplicas.open();
    return open.size() < localReplicas.created().size()
        || open.stream().anyMatch(replica -> peerLogs(replica).isInDoubt());
  }

  /**
   * Returns what this node reports to a peer about its replica of a group, whether or not the
   * replica is open.
   */
  public Standing standing(RaftGroupId group) {
    // An unopened replica counts as PLANNED (about to be created) only if it cannot have lost
    // entries. That is known only for an initial voter that has never held the replica.
    Standing unopened =
        localReplicas.mayHaveLostEntries(group) ? Standing.ABSENT : Standing.PLANNED;
    return localReplicas.isOpening(group)
        ? Standing.OPENING
        : localReplicas.division(group).map(ElectionGuard::standing).orElse(unopened);
  }

  /**
   * Returns a replica's standing: its role, its term and its last log entry. Only flushed entries
   * count, because a replica whose disk hangs cannot be elected on the basis of its unflushed
   * entries.
   */
  private static Standing standing(RaftServer.Division replica) {
    if (!replica.getInfo().isAlive()) {
      return Standing.ABSENT;
    }
    try {
      RaftLog log = replica.getRaftLog();
      long term = replica.getInfo().getCurrentTerm();
      TermIndex last = Objects.requireNonNullElse(LogHistory.last(replica), Standing.NO_ENTRY);
      long flushed = log.getFlushIndex();
      if (last.getIndex() > flushed) {
        last = Objects.requireNonNullElse(LogHistory.entryAt(replica, flushed), Standing.NO_ENTRY);
      }
      return new Standing(role(replica), term, last.getTerm(), last.getIndex());
    } catch (IllegalStateException closed) {
      return Standing.ABSENT;
    }
  }

  private static Role role(RaftServer.Division replica) {
    DivisionInfo info = replica.getInfo();
    if (info.isLeader()) {
      return Role.LEADER;
    }
    if (info.getLifeCycleState() != LifeCycle.State.RUNNING
        || !voters(replica).contains(Names.node(replica.getId()))) {
      return Role.NON_VOTER;
    }
    Set<NodeId> previous = previousVoters(replica);
    if (previous.isEmpty()) {
      return Role.VOTER;
    }
    boolean isSecond = previous.size() == 1 && !previous.contains(Names.node(replica.getId()));
    return isSecond ? Role.SECOND_VOTER : Role.JOINT_VOTER;
  }

  private static Set<NodeId> voters(RaftServer.Division replica) {
    return Names.nodes(replica.getRaftConf().getCurrentPeers());
  }

  private static Set<NodeId> previousVoters(RaftServer.Division replica) {
    return Names.nodes(replica.getRaftConf().getPreviousPeers());
  }

  private synchronized PeerLogs peerLogs(RaftServer.Division replica) {
    return peerLogsByGroup.computeIfAbsent(
        replica,
        opened ->
            new PeerLogs(
                peers,
                localReplicas.mayHaveLostEntries(opened.getMemberId().getGroupId()),
                System.nanoTime()));
  }

  private void poll() {
    try {
      Map<RaftGroupId, PeerLogs> due = new HashMap<>();
      Set<RaftGroupId> leaderless = new HashSet<>();
      Set<RaftGroupId> healthy = new HashSet<>();
      List<GroupEntry> created = localReplicas.created();
      for (RaftServer.Division replica : localReplicas.open()) {
        RaftGroupId group = replica.getMemberId().getGroupId();
        PeerLogs peerLogs = peerLogs(replica);
        DivisionInfo info = replica.getInfo();
        boolean awaitsFirstCommit = info.isLeader() && !info.isLeaderReady();
        if (peerLogs.isInDoubt() && !awaitsFirstCommit) {
          peerLogs.review(standing(replica), System.nanoTime());
        }
        if (awaitsFirstCommit
            || (info.getLeaderId() == null && voters(replica).contains(spec.id()))) {
          leaderless.add(group);
          leaderlessSince.putIfAbsent(group, System.nanoTime());
        }
        if (peerLogs.isInDoubt() || isOffline(group)) {
          due.put(group, peerLogs);
        } else {
          healthy.add(group);
        }
      }
      leaderlessSince.keySet().retainAll(leaderless);
      report();
      calls.exchange(
          peers,
          due,
          created.stream()
              .map(entry -> entry.id(spec.cluster()))
              .filter(group -> !healthy.contains(group))
              .collect(Collectors.toMap(group -> group, commits::of)));
    } catch (RuntimeException e) { // An uncaught exception would cancel all later polls.
      LOG.warn("{}: surveying its groups: {}", spec.id(), e.toString());
    }
  }

  private void report() {
    obstacles.keySet().retainAll(leaderlessSince.keySet());
    Set<String> offline = new HashSet<>();
    for (GroupEntry entry :
        leaderlessSince.isEmpty() ? List.<GroupEntry>of() : localReplicas.created()) {
      RaftGroupId group = entry.id(spec.cluster());
      Optional<RaftServer.Division> replica =
          isOffline(group) ? localReplicas.division(group) : Optional.empty();
      if (replica.isPresent()) {
        long now = System.nanoTime();
        String obstacle =
            replica.get().getInfo().isLeader()
                ? spec.id()
                    + " has won, but a majority has yet to store its log;"
                    + " wait, or check their links, disks and heaps"
                : peerLogs(replica.get())
                    .explain(
                        standing(replica.get()).last(),
                        voters(replica.get()),
                        previousVoters(replica.get()),
                        now);
        String repair = "electing a leader of " + entry.name();
        obstacles.put(group, obstacle);
        repairs.blocked(repair, obstacle, now);
        offline.add(repair);
      }
    }
    reported.stream().filter(repair -> !offline.contains(repair)).forEach(repairs::clear);
    reported = offline;
  }
}
