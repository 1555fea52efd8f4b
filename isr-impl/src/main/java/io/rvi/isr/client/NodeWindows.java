package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the append requests that a client has in flight to each node, over all partitions. The
 * count shows when other partitions already keep a node busy. Pipelining small batches to such a
 * node would only add request overhead. Used only on the event loop.
 */
final class NodeWindows {
  private final Map<Link, Integer> requests = new HashMap<>();

  int inFlight(Link node) {
    return requests.getOrDefault(node, 0);
  }

  /**
   * Wraps a request's reply handler. The request counts as in flight until the returned handler
   * receives its outcome.
   */
  ReplyHandler counted(Link node, ReplyHandler handler) {
    requests.merge(node, 1, Integer::sum);
    return new ReplyHandler() {
      @Override
      public void replied(Message reply, ByteBuf payload) {
        requests.merge(node, -1, Integer::sum);
        handler.replied(reply, payload);
      }

      @Override
      public void notSent(String reason) {
        requests.merge(node, -1, Integer::sum);
        handler.notSent(reason);
      }

      @Override
      public void lost(String reason) {
        requests.merge(node, -1, Integer::sum);
        handler.lost(reason);
      }
    };
  }
}
