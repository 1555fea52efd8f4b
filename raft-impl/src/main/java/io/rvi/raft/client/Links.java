package io.rvi.raft.client;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NetworkThread;
import io.rvi.raft.link.NodeLink;
import io.rvi.spi.ClientSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.ratis.conf.RaftProperties;

/**
 * The client's connections. All partitions share one connection per node for queries, reads and
 * catalog requests. Each partition's appender opens its own connection to its leader, so a large
 * read or an error in one partition never delays the appends of another.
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

  /** Returns the shared connection to a node, and replaces it first if it is broken. */
  NodeLink shared(NodeId node) {
    NodeLink old;
    NodeLink link;
    synchronized (this) {
      old = shared.get(node);
      if (old != null && !old.broken()) {
        return old;
      }
      link = open(node);
      shared.put(node, link);
    }
    if (old != null) {
      drop(old);
    }
    return link;
  }

  /**
   * Opens a connection for one partition's appends. The caller must {@link #drop} the connection
   * when it is done.
   */
  NodeLink forAppends(NodeId node) {
    NodeLink link = open(node);
    link.completeDirectly();
    return link;
  }

  /**
   * Returns where appends are batched and sent. A request must reach the network thread in any
   * case, so batching there delays no append, and collects those that come while it wakes up.
   */
  Executor sender() {
    return task -> {
      if (network.loop().inEventLoop() || !network.submit(task)) {
        task.run();
      }
    };
  }

  private synchronized NodeLink open(NodeId node) {
    var endpoint = spec.nodes().get(node);
    if (endpoint == null) {
      throw new IllegalStateException(
          "no address for node " + node + "; this client knows " + spec.nodes().keySet());
    }
    NodeLink link = NodeLink.to(node, endpoint, properties, network.retain());
    if (closed) {
      link.close();
    } else {
      open.add(link);
    }
    return link;
  }

  void drop(NodeLink link) {
    synchronized (this) {
      open.remove(link);
    }
    link.close(); // Close outside the lock, because closing can be slow.
  }

  /** Closes all connections. A connection that is opened later is closed at once. */
  void close() {
    Set<NodeLink> rest;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      rest = new HashSet<>(open);
      open.clear();
    }
    rest.forEach(NodeLink::close);
    network.release();
  }
}
