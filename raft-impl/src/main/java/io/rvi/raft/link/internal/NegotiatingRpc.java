package io.rvi.raft.link.internal;

import io.rvi.raft.link.internal.tcp.GrpcPeerException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;

/**
 * Uses TCP until the node turns out to speak gRPC. Such a node has not understood any of the TCP
 * requests, so they are all sent again over gRPC. Thread-safe.
 */
final class NegotiatingRpc implements ClientRpc {
  private final Supplier<ClientRpc> grpc;
  private final ClientRpc tcp;
  private volatile ClientRpc current;

  // Guarded by this.
  private boolean direct;
  private boolean closed;

  NegotiatingRpc(ClientRpc tcp, Supplier<ClientRpc> grpc) {
    this.tcp = tcp;
    this.grpc = grpc;
    this.current = tcp;
  }

  @Override
  public CompletableFuture<RaftClientReply> send(RaftClientRequest request) {
    return current
        .send(request)
        .exceptionallyCompose(
            failure ->
                failure instanceof GrpcPeerException
                    ? fallBack().send(request)
                    : CompletableFuture.failedFuture(failure));
  }

  @Override
  public RaftClientReply administer(RaftClientRequest request) throws IOException {
    try {
      return current.administer(request);
    } catch (GrpcPeerException e) {
      return fallBack().administer(request);
    }
  }

  /**
   * Switches to gRPC and returns the current transport. After a close, the returned transport is
   * closed and fails every request.
   */
  private synchronized ClientRpc fallBack() {
    if (current.equals(tcp) && !closed) {
      ClientRpc next = grpc.get();
      if (direct) {
        next.completeDirectly();
      }
      current = next;
    }
    return current;
  }

  @Override
  public void prepare() {
    current.prepare();
  }

  @Override
  public synchronized void completeDirectly() {
    direct = true;
    current.completeDirectly();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    tcp.close();
    current.close();
  }
}
