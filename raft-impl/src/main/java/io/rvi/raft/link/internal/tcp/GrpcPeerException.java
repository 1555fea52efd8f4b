package io.rvi.raft.link.internal.tcp;

import java.io.IOException;

/**
 * Signals that the other end of a TCP connection has sent the first bytes of gRPC instead of a
 * frame.
 */
public final class GrpcPeerException extends IOException {
  private static final long serialVersionUID = 1;

  GrpcPeerException(Object peer) {
    super(
        peer
            + " uses raft.transport=grpc, but this side uses tcp; give all nodes and clients the"
            + " same raft.transport, and upgrade those whose release does not have that key");
  }
}
