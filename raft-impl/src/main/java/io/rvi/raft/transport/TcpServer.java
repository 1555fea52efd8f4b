package io.rvi.raft.transport;

import io.rvi.raft.fence.Candidacy;
import io.rvi.raft.fence.FencedServer;
import io.rvi.raft.fence.FullFollowers;
import io.rvi.raft.fence.ReplicaChecks;
import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a node's listening port, its connections to its peers, and the timer that all its
 * appenders share.
 */
public final class TcpServer implements RaftServerRpc {
  /**
   * The name of the test hook that runs before a request to a peer, as in Ratis's transports. The
   * hook does not run for keep-alives, or for the snapshots that an appender sends.
   */
  public static final String ON_SEND = "TcpServer.sendRequest";

  private static final Logger LOG = LoggerFactory.getLogger(TcpServer.class);

  /** A peer gets several progress reports within the silence that it allows. */
  private static final int TICKS_PER_CHECK = 4;

  private final RpcType type;
  private final RaftServer server;
  private final ReplicaChecks checks;
  private final Endpoint listen;
  private final Duration requestTimeout;
  private final RequestHandler handler;
  private final Map<RaftPeerId, Peer> peers = new ConcurrentHashMap<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final NetworkThread network;
  private final long tickNanos;

  // The remaining fields are accessed only on the network thread.
  private final SendTurns turns = new SendTurns();
  private final Set<InboundRequests> inbound = new HashSet<>();
  private long ticks;

  TcpServer(RpcType type, RaftServer server, ReplicaChecks checks) {
    this.type = type;
    this.server = server;
    this.checks = checks;
    this.listen = TcpTransport.listen(server.getProperties());
    this.requestTimeout =
        Duration.ofNanos(
            RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties())
                .toLong(TimeUnit.NANOSECONDS));
    this.handler = new RequestHandler(server, checks);
    this.network = new NetworkThread("raft-" + listen.port());
    this.tickNanos = HeartbeatTimes.of(server.getProperties()).tickNanos();
  }

  @Override
  public void start() throws IOException {
    int bodyBytesMax = Frame.bodyBytesMax(server.getProperties());
    Budgets budgets = Budgets.of(Runtime.getRuntime().maxMemory());
    network.listen(
        listen,
        bodyBytesMax,
        channel -> {
          channel.pipeline().addFirst(new ReleaseCheck(checks::incompatiblePeer));
          InboundRequests requests =
              new InboundRequests(channel, network, handler, budgets, bodyBytesMax);
          inbound.add(requests);
          return requests;
        });
    var unused =
        network
            .loop()
            .scheduleWithFixedDelay(this::tick, tickNanos, tickNanos, TimeUnit.NANOSECONDS);
  }

  private void tick() {
    try {
      turns.forgetStopped();
      peers.values().forEach(peer -> peer.tick(tickNanos));
      handler.refuseWrites(stoppedGroups());
      handler.tick();
      if (++ticks % TICKS_PER_CHECK == 0) {
        inbound.removeIf(requests -> !requests.check(TICKS_PER_CHECK * tickNanos));
      }
    } catch (RuntimeException
        | OutOfMemoryError e) { // An uncaught exception would cancel all later ticks.
      LOG.warn("{}: can't send heartbeats", server.getId(), e);
    }
  }

  private Map<RaftServer.Division, String> stoppedGroups() {
    return appenders().anyMatch(TcpAppender::hasFullFollower)
        ? FullFollowers.stopped(appenders().map(TcpAppender::follower))
        : Map.of();
  }

  private Stream<TcpAppender> appenders() {
    return peers.values().stream().flatMap(Peer::appenders);
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> added) {
    added.forEach(this::peer);
  }

  FencedServer fenced() {
    return handler.fenced();
  }

  /** Returns the connections to a peer. As in Ratis, the first address seen for a peer is kept. */
  Peer peer(RaftPeer peer) {
    return peers.computeIfAbsent(
        peer.getId(), id -> new Peer(network, turns, peer, server.getProperties(), checks));
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    return Candidacy.requestVote(
        server,
        checks,
        request,
        vote -> (RequestVoteReplyProto) call(Frame.Kind.VOTE, vote.getServerRequest(), vote));
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return (StartLeaderElectionReplyProto)
        call(Frame.Kind.TAKE_OVER, request.getServerRequest(), request);
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    return (AppendEntriesReplyProto) call(Frame.Kind.APPEND, request.getServerRequest(), request);
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return (InstallSnapshotReplyProto)
        call(Frame.Kind.SNAPSHOT, request.getServerRequest(), request);
  }

  private MessageLite call(Frame.Kind kind, RaftRpcRequestProto header, MessageLite request)
      throws IOException {
    RaftPeerId id = RaftPeerId.valueOf(header.getReplyId());
    CodeInjectionForTesting.execute(ON_SEND, server.getId(), id, request);
    Peer peer = peers.get(id);
    if (peer == null) {
      throw new IOException(server.getId() + " has no address for " + id);
    }
    return peer.control().await(kind, request, requestTimeout);
  }

  /** Only a {@link Peer} replaces connections, because it knows what that would discard. */
  @Override
  public void handleException(RaftPeerId id, Exception failure, boolean reconnect) {}

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return new InetSocketAddress(listen.host(), listen.port());
  }

  @Override
  public RpcType getRpcType() {
    return type;
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      network.release();
    }
    network.awaitEnd();
  }
}
