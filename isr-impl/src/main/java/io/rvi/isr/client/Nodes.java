package io.rvi.isr.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.rvi.api.NodeId;
import io.rvi.client.ClientSettings;
import io.rvi.isr.wire.Connection;
import io.rvi.isr.wire.Link;
import io.rvi.isr.wire.LinkTarget;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.RequestHandler;
import io.rvi.isr.wire.Transport;
import io.rvi.isr.wire.WireError;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client's links to the nodes of its cluster. Used only on the event loop. */
final class Nodes {
  private final TreeMap<Integer, Link> links = new TreeMap<>();
  private final List<Link> inTurn;
  private final Set<NodeId> ids;

  /** The index in {@link #inTurn} of the next node to ask. */
  private int turn;

  Nodes(ClientSpec spec, ClientSettings settings, Transport transport, EventLoop loop) {
    for (Map.Entry<NodeId, Endpoint> node : spec.nodes().entrySet()) {
      LinkTarget target =
          new LinkTarget(
              spec.cluster(),
              node.getKey().value(),
              node.getValue(),
              0,
              "client " + spec.clientId(),
              settings.detectionNanos(),
              settings.detectionNanos());
      links.put(node.getKey().value(), transport.link(target, loop, new NoRequests()));
    }
    ids = Set.copyOf(spec.nodes().keySet());
    inTurn = new ArrayList<>(links.values());
    turn = Math.floorMod(spec.clientId().hashCode(), inTurn.size());
  }

  /** Refuses all requests, because nodes never send any to a client. */
  private static final class NoRequests implements RequestHandler {
    @Override
    public void requested(
        Connection connection, int correlation, Message request, ByteBuf payload) {
      connection.refuse(correlation, WireError.UNSUPPORTED, 0, "this is a client");
    }
  }

  Set<NodeId> ids() {
    return ids;
  }

  int size() {
    return inTurn.size();
  }

  /** The link to a node, or null if the client was not configured with that node. */
  @Nullable Link link(int node) {
    return links.get(node);
  }

  List<Link> all() {
    return inTurn;
  }

  /** The next node in round-robin order. */
  Link next() {
    Link link = inTurn.get(turn);
    turn = (turn + 1) % inTurn.size();
    return link;
  }

  void close(String reason) {
    inTurn.forEach(link -> link.close(reason));
  }
}
