package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.rvi.api.NodeId;
import io.rvi.isr.wire.Connection;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.LinkTarget;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplyHandler;
import io.rvi.isr.wire.RequestHandler;
import io.rvi.isr.wire.Transport;
import io.rvi.spi.NodeSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Links to the other nodes. Each link connects only to the peer's address in {@link
 * NodeSpec#peers}.
 */
final class Peers {
  /**
   * The timeout for a connection attempt. Healthy links connect in milliseconds, so the timeout
   * serves to end attempts to reach a dead host.
   */
  private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  private final Map<NodeId, Link> links = new TreeMap<>();

  Peers(NodeSpec spec, Transport transport, EventLoop loop, RequestHandler requests) {
    spec.peers()
        .forEach(
            (node, endpoint) -> {
              if (!node.equals(spec.id())) {
                LinkTarget target =
                    new LinkTarget(
                        spec.cluster(),
                        node.value(),
                        endpoint,
                        spec.id().value(),
                        "node " + spec.id().value(),
                        CONNECT_NANOS_MAX);
                links.put(node, transport.link(target, loop, requests));
              }
            });
  }

  /** Reconnects missing links in advance, so that a failover does not wait for a connection. */
  void dial() {
    links.values().forEach(Link::dial);
  }

  /**
   * Sends a request. If the request is lost or times out, the connection is dropped and the next
   * request reconnects. Reconnecting helps because, after a network partition heals, a new
   * connection delivers messages at once, while the old one would wait for TCP to retransmit.
   *
   * @param lost called once, instead of {@code replied}, if no reply will come
   */
  void request(
      NodeId node,
      Message message,
      long timeoutMs,
      BiConsumer<Message, ByteBuf> replied,
      Runnable lost) {
    Link link = links.get(node);
    if (link == null) {
      lost.run();
      return;
    }
    link.request(
        message,
        null,
        TimeUnit.MILLISECONDS.toNanos(timeoutMs),
        new ReplyHandler() {
          @Override
          public void replied(Message reply, ByteBuf payload) {
            replied.accept(reply, payload);
          }

          @Override
          public void lost(String reason) {
            link.drop(reason);
            lost.run();
          }
        });
  }

  /** Sends a one-way message, or drops the message if there is no connection to the target node. */
  void tell(NodeId node, Message message) {
    Link link = links.get(node);
    Connection connection = link == null ? null : link.connection();
    if (connection != null) {
      connection.tell(message);
    }
  }
}
