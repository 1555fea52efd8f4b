package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;

/** Handles a node's incoming requests. It is called on the connection's event loop. */
public interface RequestHandler {
  /**
   * Handles a request.
   *
   * @param connection the connection on which the request arrived and must be answered
   * @param correlation the id to pass to {@link Connection#reply}
   * @param payload the request's record batches; valid only during the call, unless retained
   * @implSpec Must not block. Every request except {@link ReplicaMessage.Report} must get exactly
   *     one reply, unless the connection closes first.
   */
  void requested(Connection connection, int correlation, Message request, ByteBuf payload);

  /** Reports that a connection has closed, so that its requests no longer need replies. */
  default void closed(Connection connection) {}
}
