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

  /** Sends a request for the list of groups or for a voter change, and waits for a bounded time. */
  RaftClientReply administer(RaftClientRequest request) throws IOException;

  /** Loads what the first request would have to load, without connecting. */
  void prepare();

  /** Lets the network thread complete the requests, whose callbacks must then not block. */
  void completeDirectly();

  /** Fails every request in flight. Does not wait for the node. */
  void close();
}
