package io.rvi.raft.transport;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.rvi.raft.fence.FencedServer;
import io.rvi.raft.fence.FullFollowers;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.link.ClientReplies;
import io.rvi.raft.link.Frame;
import io.rvi.raft.ratis.RoutineAppends;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListReplyProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/** Passes the requests of all connections to the node's server. Thread-safe. */
final class RequestHandler {
  private final RaftServer server;
  private final ReplicaChecks checks;
  private final FencedServer fenced;
  private final RoutineAppends routine;

  /**
   * The replicas that have received an append, by group. They are cached because Ratis's own lookup
   * blocks while a replica is opening.
   */
  private final Map<ByteString, RaftServer.Division> replicas = new ConcurrentHashMap<>();

  /**
   * The appends that await a reply, and hold memory until then. Ratis does not answer all pending
   * requests of a closed replica.
   */
  private final Set<Unanswered> unanswered = ConcurrentHashMap.newKeySet();

  private record Unanswered(
      RaftServer.Division replica, CompletableFuture<?> reply, long sinceNanos) {}

  /** The error message of each leader on this node that {@link FullFollowers} stop. */
  private volatile Map<RaftServer.Division, String> refusals = Map.of();

  private final Queue<Unwritten> unwritten = new ConcurrentLinkedQueue<>();

  /** An action that waits until a replica has written the entries that its log has now. */
  private record Unwritten(RaftServer.Division replica, long nextIndex, Runnable action) {
    boolean isDue() {
      try {
        RaftLog log = replica.getRaftLog();
        // The log is shorter if the entries have been truncated since.
        return !replica.getInfo().isAlive()
            || log.getFlushIndex() + 1 >= Math.min(nextIndex, log.getNextIndex());
      } catch (IllegalStateException closed) {
        return true;
      }
    }
  }

  RequestHandler(RaftServer server, ReplicaChecks checks) {
    this.server = server;
    this.checks = checks;
    this.fenced = new FencedServer(server, checks);
    this.routine = new RoutineAppends(server.getProperties());
  }

  FencedServer fenced() {
    return fenced;
  }

  /**
   * Returns the id of the group that a request is addressed to. The id is empty if the request is
   * not addressed to a group.
   */
  static ByteString group(MessageLite request) {
    return header(request).getRaftGroupId().getId();
  }

  private static RaftRpcRequestProto header(MessageLite request) {
    if (request instanceof AppendEntriesRequestProto append) {
      return append.getServerRequest();
    } else if (request instanceof RaftClientRequestProto client) {
      return client.getRpcRequest();
    } else if (request instanceof RequestVoteRequestProto vote) {
      return vote.getServerRequest();
    } else if (request instanceof StartLeaderElectionRequestProto takeOver) {
      return takeOver.getServerRequest();
    } else if (request instanceof InstallSnapshotRequestProto snapshot) {
      return snapshot.getServerRequest();
    } else if (request instanceof SetConfigurationRequestProto voters) {
      return voters.getRpcRequest();
    }
    return RaftRpcRequestProto.getDefaultInstance();
  }

  /** Handles a request if that is sure not to block; otherwise returns null and does nothing. */
  @Nullable CompletableFuture<? extends MessageLite> handleIfRoutine(Frame request) {
    MessageLite body = request.body();
    RaftServer.Division replica = isAppend(body) ? replicas.get(group(body)) : null;
    return replica == null
        ? null
        : fenced.ifUnfenced(
            replica, () -> routine.test(replica, body) ? append(replica, body) : null);
  }

  private static boolean isAppend(MessageLite request) {
    return request instanceof AppendEntriesRequestProto
        || (request instanceof RaftClientRequestProto client && client.hasWrite());
  }

  /** Handles any request. May block. */
  CompletableFuture<? extends MessageLite> handle(Frame request) throws IOException {
    MessageLite body = request.body();
    if (isAppend(body)) {
      RaftServer.Division replica = fenced.replica(header(body));
      replicas.put(group(body), replica);
      return append(replica, body);
    }
    return switch (request.kind()) {
      case CLIENT -> submit((RaftClientRequestProto) body);
      case VOTE -> completedFuture(fenced.vote((RequestVoteRequestProto) body));
      case TAKE_OVER -> completedFuture(fenced.campaign((StartLeaderElectionRequestProto) body));
      case SNAPSHOT -> completedFuture(fenced.install((InstallSnapshotRequestProto) body));
      case SET_VOTERS ->
          server
              .setConfigurationAsync(
                  ClientProtoUtils.toSetConfigurationRequest((SetConfigurationRequestProto) body))
              .thenApply(ClientProtoUtils::toRaftClientReplyProto);
      case LIST_GROUPS -> completedFuture(listGroups((GroupListRequestProto) body));
      case PING -> completedFuture(Empty.getDefaultInstance());
      default -> throw new IOException(request.kind() + " is not a request");
    };
  }

  private CompletableFuture<? extends MessageLite> append(
      RaftServer.Division replica, MessageLite request) {
    CompletableFuture<? extends MessageLite> reply =
        request instanceof RaftClientRequestProto write
            ? write(replica, write)
            : fenced.append(replica, (AppendEntriesRequestProto) request);
    Unanswered entry = new Unanswered(replica, reply, System.nanoTime());
    unanswered.add(entry);
    var unused = reply.whenComplete((answer, failure) -> unanswered.remove(entry));
    return reply;
  }

  /**
   * Refuses records as a leader with a full heap does. The state machine cannot do that here: a new
   * leader may never commit its first entry, and Ratis passes on no write until then.
   */
  private CompletableFuture<RaftClientReplyProto> write(
      RaftServer.Division replica, RaftClientRequestProto request) {
    String refusal = refusals.get(replica);
    // An empty entry has no records. A restarted follower needs one to get its lost entries back.
    if (refusal == null || request.getMessage().getContent().isEmpty()) {
      return submit(request);
    }
    return completedFuture(
        ClientReplies.toProto(
            RaftClientReply.newBuilder()
                .setRequest(ClientProtoUtils.toRaftClientRequest(request))
                .setException(
                    new StateMachineException(
                        replica.getMemberId(), new ResourceUnavailableException(refusal)))
                .build()));
  }

  /** Replaces the leaders that refuse writes, each with its error message. */
  void refuseWrites(Map<RaftServer.Division, String> stopped) {
    if (!stopped.equals(refusals)) {
      refusals = stopped;
      checks.stoppedByFullFollowers(
          stopped.keySet().stream()
              .map(leader -> leader.getMemberId().getGroupId())
              .collect(Collectors.toSet()));
    }
  }

  private CompletableFuture<RaftClientReplyProto> submit(RaftClientRequestProto request) {
    return fenced
        .submit(ClientProtoUtils.toRaftClientRequest(request))
        .thenApply(ClientReplies::toProto);
  }

  /**
   * Lists the node's groups, but fails until all are open. If a restarting node reported no groups,
   * a peer could found a new cluster.
   */
  private GroupListReplyProto listGroups(GroupListRequestProto request) throws IOException {
    if (!checks.hasOpenedGroups()) {
      throw new IOException("groups are being opened");
    }
    return ClientProtoUtils.toGroupListReplyProto(
        server.getGroupList(ClientProtoUtils.toGroupListRequest(request)));
  }

  /** Runs an action, at a later tick, once the group's log has written what it holds now. */
  void whenWritten(ByteString group, Runnable action) {
    RaftServer.Division replica = replicas.get(group);
    if (replica == null) {
      action.run();
      return;
    }
    try {
      unwritten.add(new Unwritten(replica, replica.getRaftLog().getNextIndex(), action));
    } catch (IllegalStateException closed) {
      action.run();
    }
  }

  /**
   * Runs the actions that are due, forgets the replicas that have closed, and fails the requests
   * that they left unanswered. Also fails the writes that are stuck in a stopped group.
   */
  void tick() {
    for (Iterator<Unwritten> waiting = unwritten.iterator(); waiting.hasNext(); ) {
      Unwritten next = waiting.next();
      if (next.isDue()) {
        waiting.remove();
        next.action().run();
      }
    }
    replicas.values().removeIf(replica -> !replica.getInfo().isAlive());
    long nowNanos = System.nanoTime();
    for (Unanswered entry : unanswered) {
      String refusal = refusals.get(entry.replica());
      if (!entry.replica().getInfo().isAlive()) {
        String name = entry.replica().getMemberId().toString();
        entry.reply().completeExceptionally(new IOException(name + " has closed"));
      } else if (refusal != null
          && FullFollowers.isOverdue(entry.replica(), nowNanos - entry.sinceNanos())) {
        // The entry is in the log and may yet be committed, so a refusal would be a lie. After a
        // failure, the client sends it again, and takes that refusal for an unknown outcome.
        entry.reply().completeExceptionally(new IOException(refusal));
      }
    }
  }
}
