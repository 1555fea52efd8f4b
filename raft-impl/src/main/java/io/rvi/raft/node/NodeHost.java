package io.rvi.raft.node;

import io.rvi.raft.election.ElectionGuard;
import io.rvi.raft.election.SoleVoters;
import io.rvi.raft.election.UnreadableLogs;
import io.rvi.raft.fence.LeadershipChecks;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.machine.ReplicaHost;
import io.rvi.raft.membership.FoundingGate;
import io.rvi.raft.membership.ReplicaReconciler;
import io.rvi.raft.replica.CommitPoint;
import io.rvi.raft.replica.CommitPoints;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.LogHeap;
import io.rvi.raft.replica.RootCause;
import io.rvi.raft.storage.PendingTruncation;
import io.rvi.raft.storage.Remedies;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.Standing;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The services that a node provides to its state machines and its transport. */
final class NodeHost implements ReplicaHost, ReplicaChecks {
  private static final Logger LOG = LoggerFactory.getLogger(NodeHost.class);

  private final Executor readers;
  private final LeadershipChecks leadership;
  private final Supplier<Parts> parts;
  private final Path groups;

  /** Closes a replica for good, and puts the cause into the node's status. */
  private final BiConsumer<RaftGroupId, String> abandon;

  private volatile Set<RaftGroupId> stoppedByFullFollowers = Set.of();

  /**
   * The node's components that depend on the Ratis server. They are supplied later, because the
   * server itself is built with this host.
   */
  record Parts(
      LocalReplicas groups,
      CommitPoints commits,
      LogHeap heap,
      ReplicaReconciler replicas,
      ElectionGuard elections,
      UnreadableLogs unreadable,
      SoleVoters soleVoters,
      FoundingGate founding,
      BooleanSupplier opened,
      IncompatiblePeers incompatible,
      SilentPeers silent) {}

  NodeHost(
      Executor readers,
      LeadershipChecks leadership,
      Supplier<Parts> parts,
      Path groups,
      BiConsumer<RaftGroupId, String> abandon) {
    this.readers = readers;
    this.leadership = leadership;
    this.parts = parts;
    this.groups = groups;
    this.abandon = abandon;
  }

  @Override
  public Executor readers() {
    return readers;
  }

  @Override
  public CompletableFuture<Boolean> stillLeads(RaftServer.Division division) {
    return leadership.ask(division);
  }

  @Override
  public void topicChanged(Topic topic) {
    parts.get().replicas().changed(topic);
  }

  @Override
  public void logFailed(RaftGroupId group, Throwable cause) {
    abandon.accept(
        group,
        "this node can't write the log of group "
            + group.getUuid()
            + " in "
            + groups
            + ": "
            + RootCause.of(cause)
            + "; fix the cause, and restart the node; if the disk fills up, "
            + Remedies.LIMIT_THE_LOGS);
  }

  @Override
  public void admit(RaftServer.Division replica, AppendEntriesRequestProto request)
      throws IOException {
    if (!replica.getInfo().isAlive()) {
      return; // Ratis itself will refuse the request.
    }
    RaftGroupId group = replica.getMemberId().getGroupId();
    long committed = parts.get().commits().of(group).getIndex();
    CommittedPrefix prefix = new CommittedPrefix(replica, committed);
    OptionalLong conflict = prefix.conflictWith(request);
    if (conflict.isPresent() && prefix.isDispensableFrom(conflict.getAsLong())) {
      if (conflict.getAsLong() <= replica.getRaftLog().getLastCommittedIndex()) {
        // Ratis cannot replace an applied entry until the node restarts.
        throw stop(group, "its leader's log lacks a committed entry; restart this node");
      }
      parts.get().commits().withdrawFrom(group, conflict.getAsLong());
    } else if (conflict.isPresent()) {
      LOG.error(
          "{}: its log is committed up to index {}, but that of the leader {} differs at index {}",
          replica.getMemberId(),
          committed,
          RaftPeerId.valueOf(request.getServerRequest().getRequestorId()),
          conflict.getAsLong());
      throw stop(
          group,
          "committed records would be lost: the leader's log lacks entries that this node knows to"
              + " be committed; stop this node and copy its data directory to keep those records,"
              + " and then "
              + giveUpRemedy(replica, conflict.getAsLong())
              + " and start the node to give them up");
    }
    Optional<String> refusal = parts.get().heap().refusalAsFollower();
    if (refusal.isPresent() && addsRecords(replica, request)) {
      throw new IOException(refusal.get());
    }
  }

  /**
   * Returns the operator's instructions for discarding the conflicting records. The instructions
   * cover all of the node's replicas, because the other replicas may be closed before a leader
   * contacts them.
   */
  private String giveUpRemedy(RaftServer.Division replica, long conflict) {
    return conflict <= SnapshotStore.of(replica).index()
        ? "check that every partition of this node accepts writes without it, empty the directory"
        : "delete the files " + CommitPoint.fileIn(groups.resolve("*"));
  }

  private IOException stop(RaftGroupId group, String cause) {
    abandon.accept(group, cause);
    return new IOException(
        "the replica of " + parts.get().groups().name(group) + " has stopped, because " + cause);
  }

  /**
   * Whether a request adds records, and so must be refused when the heap is full. Entries for
   * elections and for changes to the catalog (the topic metadata) are still accepted, because reads
   * depend on them. Uncommitted entries of earlier terms are accepted too, because a new leader
   * serves requests only after it has committed them.
   */
  private static boolean addsRecords(
      RaftServer.Division replica, AppendEntriesRequestProto request) {
    long next = replica.getRaftLog().getNextIndex();
    return replica.getStateMachine() instanceof PartitionMachine
        && request.getEntriesList().stream()
            .anyMatch(
                entry ->
                    entry.getIndex() >= next
                        && (entry.getTerm() == request.getLeaderTerm()
                            || entry.getIndex() <= request.getLeaderCommit())
                        && !entry.getStateMachineLogEntry().getLogData().isEmpty());
  }

  @Override
  public Optional<String> appendRefusal() {
    return parts.get().heap().refusalAsLeader();
  }

  /**
   * Reports a leader's limit, which is below the one at which {@link #admit} refuses. The entries
   * that the leader logs until it hears of it can then still be committed.
   */
  @Override
  public Optional<String> lackOfRoom(RaftServer.Division replica) {
    return replica.getStateMachine() instanceof PartitionMachine
        ? appendRefusal()
        : Optional.empty();
  }

  @Override
  public void stoppedByFullFollowers(Set<RaftGroupId> stopped) {
    stoppedByFullFollowers = stopped;
  }

  @Override
  public boolean isStoppedByFullFollowers(RaftGroupId group) {
    return stoppedByFullFollowers.contains(group);
  }

  /**
   * Answers a peer that compares its logs with this node's, without going through a state machine.
   * The catalog's state machine could answer too, but a full disk closes the catalog along with the
   * other replicas.
   */
  @Override
  public Optional<ByteString> answer(ByteString bytes) {
    Query query = Query.parse(bytes);
    if (query instanceof Query.CommitNotice notice) {
      parts.get().elections().receive(notice);
      return Optional.of(ByteString.EMPTY);
    }
    return query instanceof Query.Standings asked
        ? Optional.of(
            Standing.encode(
                asked.groups().stream().map(RaftGroupId::valueOf).map(this::standing).toList()))
        : Optional.empty();
  }

  @Override
  public void beforeTruncation(RaftGroupId group, long index) {
    parts.get().groups().beforeTruncation(group, index);
  }

  @Override
  public void afterTruncation(RaftGroupId group, long index) throws IOException {
    new PendingTruncation(parts.get().groups().home(group), index).end();
  }

  @Override
  public CompletableFuture<Void> readFailed(RaftGroupId group, String cause) {
    return parts.get().unreadable().add(group, cause);
  }

  @Override
  public void appenderReadFailed(RaftGroupId group, IOException cause) {
    var unused = readFailed(group, RootCause.of(cause).toString());
  }

  /**
   * Refuses a leadership transfer to this node if its replica's log is unreadable, or if the
   * replica may not campaign yet because it is waiting for its peers to report their logs. A
   * transfer deposes the leader even if the target does not campaign afterwards.
   */
  @Override
  public boolean mayTakeOver(RaftGroupId group) {
    Parts node = parts.get();
    return !node.unreadable().contains(group) && !node.elections().awaitsPeers(group);
  }

  private Standing standing(RaftGroupId group) {
    Parts node = parts.get();
    return node.soleVoters()
        .standing(group)
        .orElseGet(() -> node.elections().standing(group))
        .withCommitted(node.commits().of(group));
  }

  @Override
  public String obstacle(RaftGroupId group) {
    return parts.get().elections().obstacle(group);
  }

  /**
   * Applies the veto of {@code ElectionGuard}, and lets a replica with an unreadable log campaign
   * only once its group has had no leader for longer than a normal election takes. The replica must
   * campaign then, because it may be the only one with the newest entries.
   */
  @Override
  public OptionalLong veto(RaftServer.Division replica, RequestVoteRequestProto request) {
    ElectionGuard elections = parts.get().elections();
    RaftGroupId group = replica.getMemberId().getGroupId();
    boolean isCandidate =
        request.getServerRequest().getRequestorId().equals(replica.getId().toByteString());
    return isCandidate && parts.get().unreadable().contains(group) && !elections.isOffline(group)
        ? OptionalLong.of(replica.getInfo().getCurrentTerm())
        : elections.veto(replica, request);
  }

  @Override
  public boolean delaysFirstElection(RaftGroupId group) {
    return parts.get().founding().delays(group);
  }

  @Override
  public boolean hasOpenedGroups() {
    return parts.get().opened().getAsBoolean();
  }

  @Override
  public void incompatiblePeer(String advice) {
    parts.get().incompatible().seen(advice, System.nanoTime());
  }

  @Override
  public void fellSilent(RaftPeerId peer) {
    parts.get().silent().fellSilent(Names.node(peer), System.nanoTime());
  }

  @Override
  public void contacted(RaftServer.Division replica, RaftPeerId peer) {
    parts.get().elections().contacted(replica, peer);
  }
}
