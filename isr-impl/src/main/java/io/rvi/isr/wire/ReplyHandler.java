package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;

/** Receives the outcome of a request in exactly one call, on the connection's event loop. */
public interface ReplyHandler {
  /**
   * Handles the reply, which may be a {@link SessionMessage.Failure}.
   *
   * @param payload the reply's record batches; valid only during the call, unless retained
   */
  void replied(Message reply, ByteBuf payload);

  /**
   * Reports that no reply will be delivered. The request may have taken effect.
   *
   * @param reason a one-line explanation, such as a closed connection or a timeout
   */
  void lost(String reason);

  /**
   * Reports that the request was never sent, and so had no effect.
   *
   * @param reason a one-line explanation of why there is no connection
   */
  default void notSent(String reason) {
    lost(reason);
  }
}
