package io.rvi.raft.transport;

import io.rvi.raft.transport.internal.FencedServer;
import io.rvi.spi.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Sends the heartbeats of a node's groups to each peer in one gRPC message.
 *
 * <p>A Ratis heartbeat passes through about eight threads. The heartbeats of a hundred groups keep
 * a core busy, and once they are late, the resulting elections delay them further.
 *
 * <p>Only the delivery differs. Ratis still builds the heartbeats, they are sent at Ratis's usual
 * interval, and they pass through the follower's {@link FencedServer}. A reply tells the leader
 * only that the follower is alive and what it has committed: it acknowledges no entry and confirms
 * no read. After any reply other than success, the group sends its own heartbeats until one
 * succeeds.
 */
public final class SharedHeartbeats {
  private static final String KEY = SharedHeartbeats.class.getName();

  private final Map<RaftPeerId, PeerHeartbeats> peers = new HashMap<>();
  private final long intervalMicros;
  private final ScheduledExecutorService timer;
  private volatile @Nullable FencedServer receiver;

  /**
   * Creates the shared heartbeats of one node. Nothing is sent before {@link #start}.
   *
   * @param endpoints the addresses at which this node reaches its peers
   * @param properties the node's Ratis configuration
   * @param timer runs the rounds, and is shut down by {@link #close}
   */
  public SharedHeartbeats(
      Map<RaftPeerId, Endpoint> endpoints,
      RaftProperties properties,
      ScheduledExecutorService timer) {
    Duration timeout =
        Duration.ofNanos(
            RaftServerConfigKeys.Rpc.requestTimeout(properties).toLong(TimeUnit.NANOSECONDS));
    endpoints.forEach((peer, endpoint) -> peers.put(peer, new PeerHeartbeats(endpoint, timeout)));
    long timeoutMicros =
        RaftServerConfigKeys.Rpc.timeoutMin(properties).toLong(TimeUnit.MICROSECONDS);
    this.intervalMicros = Math.max(1, timeoutMicros / 2);
    this.timer = timer;
  }

  /**
   * Stores this object in a node's parameters, so that the node's {@link PacedGrpc} transport uses
   * it.
   */
  public void putInto(Parameters parameters) {
    parameters.put(KEY, this, SharedHeartbeats.class);
  }

  static @Nullable SharedHeartbeats of(Parameters parameters) {
    return parameters.get(KEY, SharedHeartbeats.class);
  }

  /** Starts sending. */
  public void start() {
    var unused =
        timer.scheduleWithFixedDelay(
            this::sendRound, intervalMicros, intervalMicros, TimeUnit.MICROSECONDS);
  }

  /** Stops sending immediately and closes the connections. */
  public void close() {
    timer.shutdownNow();
    peers.values().forEach(PeerHeartbeats::close);
  }

  /** Drops the connection to a peer; the next round opens a new one. */
  public void disconnect(RaftPeerId peer) {
    Optional.ofNullable(to(peer)).ifPresent(PeerHeartbeats::disconnect);
  }

  @Nullable PeerHeartbeats to(RaftPeerId peer) {
    return peers.get(peer);
  }

  void deliverTo(FencedServer server) {
    receiver = server;
  }

  /** The receiving side, for the node's gRPC server. */
  public ServerServiceDefinition service() {
    return ServerServiceDefinition.builder(HeartbeatRpc.SERVICE)
        .addMethod(HeartbeatRpc.SEND, ServerCalls.asyncUnaryCall(this::receive))
        .build();
  }

  private void sendRound() {
    for (PeerHeartbeats peer : peers.values()) {
      try {
        peer.sendRound();
      } catch (RuntimeException
          | OutOfMemoryError e) { // An uncaught exception would cancel all later rounds.
        LoggerFactory.getLogger(SharedHeartbeats.class).warn("can't send heartbeats", e);
      }
    }
  }

  /**
   * Delivers the heartbeats of many groups. The returned futures never fail. A heartbeat is
   * declined if it could delay the others, that is, if its replica is still opening or would have
   * to change its term or role.
   */
  private static List<CompletableFuture<AppendEntriesReplyProto>> deliver(
      FencedServer server, List<AppendEntriesRequestProto> requests) {
    Map<RaftGroupId, RaftServer.Division> following = server.following();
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
              ? server.append(request).exceptionally(failure -> HeartbeatRpc.DECLINED)
              : CompletableFuture.completedFuture(HeartbeatRpc.DECLINED));
    }
    return replies;
  }

  private void receive(
      List<AppendEntriesRequestProto> requests, StreamObserver<List<AppendEntriesReplyProto>> out) {
    FencedServer server = receiver;
    List<CompletableFuture<AppendEntriesReplyProto>> replies =
        server == null ? List.of() : deliver(server, requests);
    // One slow group must not withhold the replies of the others.
    replies.forEach(
        reply -> {
          var unused =
              reply.completeOnTimeout(HeartbeatRpc.DECLINED, intervalMicros, TimeUnit.MICROSECONDS);
        });
    var unused =
        CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
            .thenRun(
                () -> {
                  out.onNext(replies.stream().map(CompletableFuture::join).toList());
                  out.onCompleted();
                });
  }
}
