package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the append requests that a client has in flight to each node, over all partitions. Once
 * other partitions keep a node busy, pipelining small batches to it only adds the cost of more
 * requests. Used only on the event loop.
 */
final class NodeWindows {
  private final Map<Link, Integer> requests = new HashMap<>();

  int inFlight(Link node) {
    return requests.getOrDefault(node, 0);
  }

  /** Counts a request until the returned handler receives its outcome. */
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
