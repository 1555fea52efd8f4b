package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Connections;
import io.rvi.bench.host.Party;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Connects the parts of one cluster according to its {@link Wiring}. */
final class ClusterNetwork implements AutoCloseable {
  private final ClusterSpec spec;
  private final Placement placement;
  private final @Nullable Links links;
  private final @Nullable Namespaces namespaces;

  ClusterNetwork(ClusterSpec spec, Path directory, Placement placement) {
    this.spec = spec;
    this.placement = placement;
    long seed = 31L * spec.backend().hashCode() + spec.nodes();
    this.links = spec.wiring() == Wiring.PROXIED ? new Links(seed, placement) : null;
    this.namespaces =
        spec.wiring() == Wiring.NAMESPACES
            ? new Namespaces(directory, new SplittableRandom())
            : null;
  }

  /** Rejects a wiring that the cluster's topology does not support. */
  void requirePossible() throws StartException {
    if (namespaces != null
        && (spec.topology() == Topology.EMBEDDED || spec.topology() == Topology.SHARED)) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "wiring namespaces needs topology processes: a process is in one namespace",
          null);
    }
  }

  /** The source of the servers' addresses. */
  Addresses addresses() {
    Namespaces own = namespaces;
    return own == null ? party -> placement.of(party).host().takePort() : own::take;
  }

  /** The command prefix that runs a server in its network namespace, if it has one. */
  List<String> entering(String server) {
    return namespaces == null ? List.of() : namespaces.entering(server);
  }

  /** The proxies, if there are any. */
  @Nullable Links links() {
    return links;
  }

  /** The connections that can be cut, if any. */
  Optional<Connections> connections() {
    return Optional.ofNullable(links == null ? namespaces : links);
  }

  /**
   * Translates the nodes' listen addresses into the addresses that the given party must connect to.
   * A node connects to itself without a proxy.
   */
  Map<NodeId, Endpoint> view(Party dialer, Map<NodeId, Endpoint> endpoints) throws StartException {
    Map<NodeId, Endpoint> view = new TreeMap<>();
    for (Map.Entry<NodeId, Endpoint> entry : endpoints.entrySet()) {
      view.put(entry.getKey(), route(dialer, Party.node(entry.getKey()), entry.getValue()));
    }
    return view;
  }

  /** Returns the address that a dialer must use to reach a target that listens on {@code real}. */
  Endpoint route(Party dialer, Party target, Endpoint real) throws StartException {
    return links == null || target.equals(dialer) ? real : links.route(dialer, target, real);
  }

  /** Called when the lab has started or stopped a server. */
  void changed(Party party, boolean up) {
    if (links != null) {
      links.targetDown(party, !up);
    }
  }

  /** Removes the proxies and namespaces. All servers must have stopped. */
  @Override
  public void close() {
    Cleanup closing = new Cleanup();
    if (links != null) {
      closing.attempt(links::close);
    }
    if (namespaces != null) {
      closing.attempt(namespaces::close);
    }
    closing.finish("wires");
  }
}
