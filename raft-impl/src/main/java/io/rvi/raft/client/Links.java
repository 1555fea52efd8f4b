package io.rvi.raft.client;

import io.rvi.api.NodeId;
import io.rvi.client.Loop;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NetworkThread;
import io.rvi.raft.link.NodeLink;
import io.rvi.spi.ClientSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.conf.RaftProperties;

/**
 * The client's connections. All partitions share one connection per node for queries, reads and
 * catalog requests. Each partition's route opens its own connection to its leader, so a large read
 * or an error in one partition never delays the appends of another.
 */
final class Links {
  private final ClientSpec spec;
  private final NetworkThread network;
  private final RaftProperties properties;
  private final Map<NodeId, NodeLink> shared = new HashMap<>();
  private final Set<NodeLink> open = new HashSet<>();
  private boolean closed;

  Links(ClientSpec spec) {
    this.spec = spec;
    this.properties = RatisProperties.client(spec.settings());
    this.network = new NetworkThread("raft-client-" + spec.clientId());
  }

  /** The thread on which the connections are used, and on which their requests complete. */
  Loop loop() {
    return Loop.of(network.loop(), network.loop()::inEventLoop);
  }

  /** Returns the shared connection to a node, and replaces it first if it is broken. */
  NodeLink shared(NodeId node) {
    NodeLink old = shared.get(node);
    if (old != null && !old.broken()) {
      return old;
    }
    NodeLink link = open(node);
    shared.put(node, link);
    if (old != null) {
      drop(old);
    }
    return link;
  }

  /** Opens a connection, which the caller must {@link #drop} when it is done. */
  NodeLink open(NodeId node) {
    var endpoint = spec.nodes().get(node);
    if (endpoint == null) {
      throw new IllegalStateException(
          "no address for node " + node + "; this client knows " + spec.nodes().keySet());
    }
    Duration silenceMax = RatisProperties.silenceMax(spec.settings());
    NodeLink link = NodeLink.ofClient(node, endpoint, properties, network.retain(), silenceMax);
    if (closed) {
      link.close();
    } else {
      open.add(link);
    }
    return link;
  }

  void drop(NodeLink link) {
    open.remove(link);
    link.close();
  }

  /** Closes all connections and ends the loop. A connection opened later is closed at once. */
  void close() {
    if (!closed) {
      closed = true;
      List.copyOf(open).forEach(this::drop);
      network.release();
    }
  }

  /** Waits, for a bounded time, until the loop has ended, unless the loop calls it. Thread-safe. */
  void awaitEnd() {
    if (!network.loop().inEventLoop()) {
      network.awaitEnd();
    }
  }
}
