package io.rvi.raft.link.internal;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;

/** The transport under one {@code NodeLink}. Requests arrive in the order of sending. */
public interface ClientRpc {
  /**
   * Sends a write or a query. Fails with a {@link TimeoutIOException} if no reply comes in time.
   */
  CompletableFuture<RaftClientReply> send(RaftClientRequest request);

  /**
   * Sends a request that lists the node's groups or changes a group's voters, and waits a bounded
   * time for the reply.
   */
  RaftClientReply administer(RaftClientRequest request) throws IOException;

  /**
   * Loads the transport in advance, so that the first request does not have to. Does not connect.
   */
  void prepare();

  /** Makes requests complete on the network thread. Their callbacks must then not block. */
  void completeDirectly();

  /** Fails every request in flight. Does not wait for the node. */
  void close();
}
