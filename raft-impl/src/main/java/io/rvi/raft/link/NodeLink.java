package io.rvi.raft.link;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Names;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupListReply;
import org.apache.ratis.protocol.GroupListRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A connection to one node. Requests reach each of the node's groups in the order in which they are
 * sent.
 *
 * <p>Once a request fails, as opposed to receiving an error reply, the link is {@link #broken}. The
 * caller must then close it and open a new one.
 */
public final class NodeLink {

  /**
   * A minimum log index that every replica has reached. A stale read with this minimum is served
   * regardless of the replica's state.
   */
  private static final long ANY_INDEX = -1;

  private final RaftPeerId peer;
  private final TcpRpc rpc;
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /** The ids of completed writes. The next write tells the server to drop their cached replies. */
  private final Queue<Long> replied = new ConcurrentLinkedQueue<>();

  private volatile boolean broken;

  private NodeLink(RaftPeerId peer, TcpRpc rpc) {
    this.peer = peer;
    this.rpc = rpc;
  }

  /**
   * Creates a link to a node. It connects when the first request is sent. Requests complete on a
   * thread pool, so their callbacks may block.
   *
   * @param properties the Ratis configuration of a client
   */
  public static NodeLink to(NodeId node, Endpoint endpoint, RaftProperties properties) {
    NetworkThread network = NetworkThread.shared();
    Executor pool = MoreExecutors.newSequentialExecutor(network.blocking());
    return new NodeLink(Names.peer(node), new TcpRpc(network, endpoint, properties, pool));
  }

  /**
   * Creates a link whose requests complete on the network thread, so their callbacks must not
   * block. It takes ownership of one reference to {@code network}.
   *
   * @param silenceMax see {@link Connection#endWhenSilentFor}
   */
  public static NodeLink ofClient(
      NodeId node,
      Endpoint endpoint,
      RaftProperties properties,
      NetworkThread network,
      Duration silenceMax) {
    TcpRpc rpc = new TcpRpc(network, endpoint, properties, Runnable::run);
    rpc.endWhenSilentFor(silenceMax);
    return new NodeLink(Names.peer(node), rpc);
  }

  /**
   * Loads the transport without connecting. On a busy machine, loading takes seconds for the first
   * link that a process creates.
   */
  public void prepare() {
    rpc.prepare();
  }

  /** Whether a request has failed or the link has been closed. */
  public boolean broken() {
    return broken;
  }

  /** Appends an entry with the given content to a group's log. The node must lead the group. */
  public CompletableFuture<RaftClientReply> write(RaftGroupId group, ByteString content) {
    List<Long> forget = new ArrayList<>();
    for (Long call = replied.poll(); call != null; call = replied.poll()) {
      forget.add(call);
    }
    long call = calls.getAndIncrement();
    return send(request(group, content, call, RaftClientRequest.writeRequestType())
            .setLeaderId(peer)
            .setRepliedCallIds(forget)
            .build())
        .whenComplete((reply, failure) -> replied.add(call));
  }

  /** Queries a group's state machine. The node must consider itself the group's leader. */
  public CompletableFuture<RaftClientReply> read(RaftGroupId group, ByteString content) {
    return send(
        request(group, content, calls.getAndIncrement(), RaftClientRequest.readRequestType())
            .setServerId(peer)
            .build());
  }

  /** Queries the node's replica of a group in its current state, whether or not it leads. */
  public CompletableFuture<RaftClientReply> ask(RaftGroupId group, ByteString content) {
    return send(
        request(
                group,
                content,
                calls.getAndIncrement(),
                RaftClientRequest.staleReadRequestType(ANY_INDEX))
            .setServerId(peer)
            .build());
  }

  /**
   * Returns the groups that the node hosts. Blocks until the node responds or the request times
   * out.
   *
   * @throws IOException if the node does not respond, or has not yet opened all its groups
   */
  public List<RaftGroupId> groups() throws IOException {
    RaftGroupId any = RaftGroupId.emptyGroupId();
    GroupListRequest request = new GroupListRequest(clientId, peer, any, calls.getAndIncrement());
    return administer(request) instanceof GroupListReply reply ? reply.getGroupIds() : List.of();
  }

  /**
   * Changes the voters of a group, which the node must lead. Blocks until the node responds or the
   * request times out.
   *
   * @param from the expected current voters; nothing changes if the actual voters differ
   * @param to the new voters
   * @throws IOException if there was no response; the change may still take effect
   */
  public RaftClientReply configure(RaftGroupId group, List<RaftPeer> from, List<RaftPeer> to)
      throws IOException {
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(from)
            .setServersInNewConf(to)
            .build();
    return administer(
        new SetConfigurationRequest(clientId, peer, group, calls.getAndIncrement(), arguments));
  }

  private RaftClientReply administer(RaftClientRequest request) throws IOException {
    try {
      return rpc.administer(request);
    } catch (IOException e) {
      broken = true;
      throw e;
    }
  }

  /** Closes the link immediately, which fails all requests in flight. */
  public void close() {
    broken = true;
    rpc.close();
  }

  private RaftClientRequest.Builder request(
      RaftGroupId group, ByteString content, long call, RaftClientRequest.Type type) {
    return RaftClientRequest.newBuilder()
        .setClientId(clientId)
        .setGroupId(group)
        .setCallId(call)
        .setMessage(Message.valueOf(content))
        .setType(type);
  }

  private CompletableFuture<RaftClientReply> send(RaftClientRequest request) {
    return rpc.send(request)
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                broken = true;
              }
            });
  }
}
