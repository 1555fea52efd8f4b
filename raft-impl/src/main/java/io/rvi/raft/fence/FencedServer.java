package io.rvi.raft.fence;

import io.rvi.raft.ratis.DiscardedEntries;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.storage.LogHistory;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * The Ratis server as the transport sees it. Appends, snapshots, votes and election requests pass
 * through the node's {@link ReplicaChecks} and the replica's {@link AppendFence}. Every method may
 * block, except where it says otherwise. Thread-safe.
 */
public final class FencedServer {
  private final RaftServer server;
  private final ReplicaChecks checks;
  private final long timeoutNanos;

  /**
   * The guards of each replica. The key is the replica instance and not the group id, because the
   * appends of a closed replica may never complete.
   */
  private final Map<RaftServer.Division, Guards> guards = new WeakHashMap<>();

  private record Guards(AppendFence fence, Refill refill, DivergedTail tail) {}

  /** Wraps a server, whose properties give the timeout of its fences. */
  public FencedServer(RaftServer server, ReplicaChecks checks) {
    this.server = server;
    this.checks = checks;
    this.timeoutNanos =
        RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties())
            .toLong(TimeUnit.NANOSECONDS);
  }

  /**
   * Submits a client's request. It goes directly to the replica, because Ratis's server would pass
   * it to a pool and block this thread until the pool has taken it.
   */
  public CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
    try {
      Optional<ByteString> answer =
          request.is(TypeCase.STALEREAD)
              ? checks.answer(request.getMessage().getContent())
              : Optional.empty();
      if (answer.isPresent()) {
        return CompletableFuture.completedFuture(
            RaftClientReply.newBuilder()
                .setRequest(request)
                .setSuccess()
                .setMessage(Message.valueOf(answer.get()))
                .build());
      }
      return ((RaftClientAsynchronousProtocol) server.getDivision(request.getRaftGroupId()))
          .submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Delivers a leader's entries or heartbeat. */
  public CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
    try {
      return append(replica(request.getServerRequest()), request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Delivers a leader's entries or heartbeat to the replica that they are for. */
  public CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer.Division replica, AppendEntriesRequestProto request) {
    try {
      checks.admit(replica, request);
      Guards own = guards(replica);
      RaftLog log = replica.getRaftLog();
      return own.refill()
          .append(replica, own.fence(), request)
          .thenApply(
              reply ->
                  FencedAcknowledgements.check(
                      replica,
                      request.getLeaderTerm(),
                      own.tail().withResumeIndex(log, request, ifTermIsStored(replica, reply))))
          .thenApply(
              reply ->
                  checks
                      .lackOfRoom(replica)
                      .map(why -> FullFollowers.withLackOfRoom(reply, why))
                      .orElse(reply));
    } catch (IOException | IllegalStateException e) { // IllegalStateException: the log is not open.
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Delivers a leader's snapshot. */
  public InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
    RaftServer.Division replica = replica(request.getServerRequest());
    SnapshotInstall install = new SnapshotInstall(replica, request, timeoutNanos);
    Guards own = guards(replica);
    own.refill().beginIfJoining(replica);
    return own.fence().exclusively(() -> install.run(checks, own.fence()));
  }

  /**
   * Returns the reply, or throws if the replica could not store its term. Such a replica would
   * restart in its earlier term, where a deposed leader could overwrite the entries that it had
   * acknowledged.
   */
  private static AppendEntriesReplyProto ifTermIsStored(
      RaftServer.Division replica, AppendEntriesReplyProto reply) {
    if (VoteFile.hasFailed(replica)) {
      throw new CompletionException(
          new IOException(replica.getMemberId() + " could not store its term"));
    }
    return reply;
  }

  /** Answers a candidate. */
  public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
    RaftServer.Division replica = replica(request.getServerRequest());
    if (replica.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
      enableVoting(replica, request);
    }
    checks.contacted(replica, RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
    OptionalLong veto = checks.veto(replica, request);
    if (veto.isPresent()) {
      return Candidacy.rejection(request, veto.getAsLong());
    }
    RequestVoteReplyProto reply =
        request.getPreVote()
            ? UnknownCandidates.vote(server, replica, request)
            : guards(replica)
                .fence()
                .exclusively(() -> UnknownCandidates.vote(server, replica, request));
    // Granting a real vote raises the term, so a reply in term 0 can only grant a pre-vote.
    if (reply.getTerm() == 0 && checks.delaysFirstElection(replica.getMemberId().getGroupId())) {
      return Candidacy.rejection(request, 0);
    }
    // Never tell the candidate to shut down. Ratis would shut down any candidate that is not a
    // voter, even one that is waiting to be added. Only the catalog, which holds the replica
    // assignments, decides when a replica is no longer needed.
    return EmptyLogVotes.counted(reply).toBuilder().setShouldShutdown(false).build();
  }

  /**
   * Lets a joining or leaving replica vote. In Ratis, such a replica refuses to vote until a leader
   * contacts it, although electing that leader may need its vote. This method ends the refusal by
   * delivering an empty heartbeat in the replica's current term, which commits nothing. A replica
   * keeps refusing if it is empty or is still making its first copy of the log (see {@code
   * Refill}), because it has forgotten any earlier votes and acknowledgements.
   */
  private void enableVoting(RaftServer.Division replica, RequestVoteRequestProto request)
      throws IOException {
    TermIndex last = LogHistory.last(replica);
    TermIndex candidate = TermIndex.valueOf(request.getCandidateLastEntry());
    if (last == null || last.compareTo(candidate) > 0 || guards(replica).refill().isActive()) {
      return;
    }
    RaftRpcRequestProto.Builder sender = request.getServerRequest().toBuilder();
    RaftPeerId leader = replica.getInfo().getLeaderId();
    if (leader != null) {
      sender.setRequestorId(leader.toByteString()); // Ratis accepts only one leader per term.
    }
    var unused =
        append(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(sender)
                .setLeaderTerm(replica.getInfo().getCurrentTerm())
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build());
  }

  /** Answers a leader that is transferring its leadership here. */
  public StartLeaderElectionReplyProto campaign(StartLeaderElectionRequestProto request)
      throws IOException {
    RaftServer.Division replica = replica(request.getServerRequest());
    if (!checks.mayTakeOver(replica.getMemberId().getGroupId())) {
      throw new IOException(
          replica.getMemberId()
              + " can't read its log, or has yet to compare it with its peers' logs");
    }
    return guards(replica).fence().exclusively(() -> server.startLeaderElection(request));
  }

  /**
   * Runs a call while no vote can begin on the replica, so that no vote can make the call wait for
   * the disk. Returns null at once if a vote or an append is being delivered.
   */
  public <T> @Nullable T ifUnfenced(RaftServer.Division replica, Supplier<@Nullable T> call) {
    return guards(replica).fence().ifFree(call);
  }

  /** The replica that a request is for. Waits while it is being opened. */
  public RaftServer.Division replica(RaftRpcRequestProto request) throws IOException {
    return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
  }

  private synchronized Guards guards(RaftServer.Division replica) {
    return guards.computeIfAbsent(
        replica,
        opened -> {
          DiscardedEntries.keepNoContexts(opened);
          return new Guards(new AppendFence(timeoutNanos), new Refill(), new DivergedTail());
        });
  }
}
