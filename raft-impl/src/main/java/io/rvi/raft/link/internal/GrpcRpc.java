package io.rvi.raft.link.internal;

import io.rvi.raft.tuning.DirectReplies;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ratis's own gRPC client for one node. */
final class GrpcRpc implements ClientRpc {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcRpc.class);

  private final RaftPeerId peer;
  private final GrpcClientRpc rpc;

  GrpcRpc(RaftPeer node, ClientId client, RaftProperties properties) {
    this.peer = node.getId();
    this.rpc = new GrpcFactory(new Parameters()).newRaftClientRpc(client, properties);
    rpc.addRaftPeers(List.of(node));
  }

  @Override
  public CompletableFuture<RaftClientReply> send(RaftClientRequest request) {
    return rpc.sendRequestAsyncUnordered(request);
  }

  @Override
  public RaftClientReply administer(RaftClientRequest request) throws IOException {
    try {
      return rpc.sendRequest(request);
    } catch (StatusRuntimeException e) {
      throw new IOException(peer + " did not respond: " + e.getStatus(), e);
    }
  }

  @Override
  public void prepare() {
    try {
      var unused = rpc.getProxies().getProxy(peer);
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("preparing the link to {}: {}", peer, e.toString()); // Requests will fail too.
    }
  }

  @Override
  public void completeDirectly() {
    try {
      DirectReplies.fromServer(rpc, peer);
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("preparing the link to {}: {}", peer, e.toString()); // Requests will fail too.
    }
  }

  /**
   * Closes the channel without waiting for the node. Ratis waits up to 3 s for a graceful shutdown
   * and 2 s more for a forced one, so a paused node would block the caller. This method interrupts
   * its own thread to skip those waits.
   */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    Thread.currentThread().interrupt();
    rpc.handleException(peer, new IOException("closed"), true);
    Thread.interrupted();
    rpc.close();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
