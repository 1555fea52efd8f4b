package io.rvi.raft.transport;

import io.rvi.raft.tuning.VoteFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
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
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * The server as its gRPC services see it: appends, votes and election requests pass through the
 * replica's {@link AppendFence}, and all other calls are forwarded.
 */
final class FencedServer implements InvocationHandler {
  private final RaftServer server;
  private final ReplicaChecks checks;
  private final long timeoutNanos;
  private final boolean isEager;

  /** By instance, because the appends of a closed replica may never complete. */
  private final Map<RaftServer.Division, Guards> guards = new WeakHashMap<>();

  private record Guards(AppendFence fence, Refill refill, DivergedTail tail) {}

  FencedServer(RaftServer server, ReplicaChecks checks) {
    this.server = server;
    this.checks = checks;
    this.isEager = PacedGrpc.isEager(server.getProperties());
    this.timeoutNanos =
        RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties())
            .toLong(TimeUnit.NANOSECONDS);
  }

  RaftServer proxy() {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, this);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "appendEntriesAsync" -> append((AppendEntriesRequestProto) arguments[0]);
        case "submitClientRequestAsync" -> submit((RaftClientRequest) arguments[0]);
        case "requestVote" -> vote((RequestVoteRequestProto) arguments[0]);
        case "startLeaderElection" -> campaign((StartLeaderElectionRequestProto) arguments[0]);
        default -> method.invoke(server, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Ratis would pass the request to a pool, and block this thread until the pool has taken it. */
  private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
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
      return isEager
          ? ((RaftClientAsynchronousProtocol) server.getDivision(request.getRaftGroupId()))
              .submitClientRequestAsync(request)
          : server.submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) {
    try {
      RaftServer.Division replica = replica(request.getServerRequest());
      checks.admit(replica, request);
      Guards own = guards(replica);
      RaftLog log = replica.getRaftLog();
      return own.refill()
          .append(replica, own.fence(), request)
          .thenApply(reply -> ifTermIsStored(replica, reply))
          .thenApply(reply -> own.tail().withResumeIndex(log, request, reply));
    } catch (IOException | IllegalStateException e) { // The latter: its log is not open.
      return CompletableFuture.failedFuture(e);
    }
  }

  /** After a restart in its earlier term, a deposed leader could undo what it acknowledged. */
  private static AppendEntriesReplyProto ifTermIsStored(
      RaftServer.Division replica, AppendEntriesReplyProto reply) {
    if (VoteFile.hasFailed(replica)) {
      throw new CompletionException(
          new IOException(replica.getMemberId() + " could not store its term"));
    }
    return reply;
  }

  /**
   * Delivers the heartbeats of many groups; no reply fails. One that could hold up the rest is
   * declined: to a replica that is being opened, or that it would move to another term or role.
   */
  List<CompletableFuture<AppendEntriesReplyProto>> heartbeats(
      List<AppendEntriesRequestProto> requests) {
    Map<RaftGroupId, RaftServer.Division> following = following();
    List<CompletableFuture<AppendEntriesReplyProto>> replies = new ArrayList<>();
    for (AppendEntriesRequestProto request : requests) {
      RaftServer.Division replica =
          following.get(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
      boolean routine =
          replica != null
              && request.getEntriesCount() == 0
              && request.getLeaderTerm() == replica.getInfo().getCurrentTerm();
      replies.add(
          routine
              ? append(request).exceptionally(failure -> HeartbeatRpc.DECLINED)
              : CompletableFuture.completedFuture(HeartbeatRpc.DECLINED));
    }
    return replies;
  }

  private synchronized Map<RaftGroupId, RaftServer.Division> following() {
    Map<RaftGroupId, RaftServer.Division> following = new HashMap<>();
    for (RaftServer.Division replica : guards.keySet()) {
      DivisionInfo info = replica.getInfo();
      if (info.getLifeCycleState() == LifeCycle.State.RUNNING && info.isFollower()) {
        following.put(replica.getMemberId().getGroupId(), replica);
      }
    }
    return following;
  }

  private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
    RaftServer.Division replica = replica(request.getServerRequest());
    if (replica.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
      enableVoting(replica, request);
    }
    checks.contacted(replica, RaftPeerId.valueOf(request.getServerRequest().getRequestorId()));
    OptionalLong veto = checks.veto(replica, request);
    if (veto.isPresent()) {
      return CandidateTransport.rejection(request, veto.getAsLong());
    }
    RequestVoteReplyProto reply =
        request.getPreVote()
            ? UnknownCandidates.vote(server, replica, request)
            : guards(replica)
                .fence()
                .exclusively(() -> UnknownCandidates.vote(server, replica, request));
    // Ratis shuts down a candidate that is not a voter, even one that is waiting to be added.
    // Only the catalog decides when a replica is no longer needed.
    return reply.toBuilder().setShouldShutdown(false).build();
  }

  /**
   * A replica that is joining or leaving refuses to vote until a leader contacts it, although the
   * election of that leader may need its vote. A heartbeat in its current term, which carries and
   * commits nothing, ends that state. An empty or partly refilled replica has forgotten any earlier
   * promises, and keeps refusing.
   */
  private void enableVoting(RaftServer.Division replica, RequestVoteRequestProto request)
      throws IOException {
    TermIndex last = replica.getRaftLog().getLastEntryTermIndex();
    TermIndex candidate = TermIndex.valueOf(request.getCandidateLastEntry());
    if (last == null || last.compareTo(candidate) > 0 || guards(replica).refill().isActive()) {
      return;
    }
    RaftRpcRequestProto.Builder sender = request.getServerRequest().toBuilder();
    RaftPeerId leader = replica.getInfo().getLeaderId();
    if (leader != null) {
      sender.setRequestorId(leader.toByteString()); // Ratis accepts one leader per term.
    }
    var unused =
        append(
            AppendEntriesRequestProto.newBuilder()
                .setServerRequest(sender)
                .setLeaderTerm(replica.getInfo().getCurrentTerm())
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build());
  }

  private StartLeaderElectionReplyProto campaign(StartLeaderElectionRequestProto request)
      throws IOException {
    RaftServer.Division replica = replica(request.getServerRequest());
    if (!checks.mayTakeOver(replica.getMemberId().getGroupId())) {
      throw new IOException(
          replica.getMemberId()
              + " can't read its log, or has yet to compare it with its peers' logs");
    }
    return guards(replica).fence().exclusively(() -> server.startLeaderElection(request));
  }

  /** Whether an append to this replica would have to wait for its fence. */
  synchronized boolean isFenced(RaftServer.Division replica) {
    Guards own = guards.get(replica);
    return own != null && own.fence().isLocked();
  }

  private RaftServer.Division replica(RaftRpcRequestProto request) throws IOException {
    return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
  }

  private synchronized Guards guards(RaftServer.Division replica) {
    return guards.computeIfAbsent(
        replica,
        opened -> new Guards(new AppendFence(timeoutNanos), new Refill(), new DivergedTail()));
  }
}
