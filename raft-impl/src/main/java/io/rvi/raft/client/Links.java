package io.rvi.raft.client;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.link.internal.Dialer;
import io.rvi.raft.link.internal.Transport;
import io.rvi.raft.link.internal.tcp.NetworkThread;
import io.rvi.spi.ClientSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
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
  private final Dialer dialer;
  private final Map<NodeId, NodeLink> shared = new HashMap<>();
  private final Set<NodeLink> open = new HashSet<>();
  private boolean closed;

  Links(ClientSpec spec) {
    this.spec = spec;
    RaftProperties properties = RatisProperties.client(spec.settings());
    this.network = new NetworkThread("raft-client-" + spec.clientId());
    this.dialer = new Dialer(properties, network::retain);
  }

  /**
   * Returns advice about the transport setting, to add to the error message when no node responds.
   * The advice is empty unless this client is restricted to TCP, because every node serves gRPC.
   */
  String transportAdvice() {
    return RaftSettings.requiredTransport(spec.settings())
        .filter(own -> own == Transport.TCP)
        .map(
            own ->
                ", and that the nodes use "
                    + Transport.KEY
                    + "="
                    + own.text()
                    + " as this client does")
        .orElse("");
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
    if (spec.settings().get(RaftSettings.EAGER_APPENDER)) {
      link.completeDirectly();
    }
    return link;
  }

  /**
   * Returns where appends are batched and sent. On TCP, a request must reach the network thread in
   * any case, so batching there delays no append, and collects those that come while it wakes up.
   * gRPC has threads of its own, so that would be a further handoff.
   */
  Executor sender() {
    if (RaftSettings.requiredTransport(spec.settings()).equals(Optional.of(Transport.GRPC))) {
      return Runnable::run;
    }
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
    NodeLink link = NodeLink.to(node, endpoint, dialer);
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
