package io.rvi.spi;

import io.rvi.api.NodeId;
import java.nio.file.Path;
import java.util.Map;

/**
 * The configuration of a node.
 *
 * <p>A node reaches other nodes only at the addresses in {@code peers}, never at one that a peer
 * advertises. This lets a harness route each pair of nodes through a separate link (a proxy that
 * can cut and delay traffic).
 *
 * @param cluster the cluster's name: letters, digits and hyphens; nodes of different clusters do
 *     not talk to each other
 * @param listen the address to bind, for both peers and clients
 * @param peers the address at which <em>this</em> node reaches each node of the cluster. This
 *     node's own entry is the address at which it serves clients.
 * @param dataDir the data directory, created if absent; no other node may use it
 * @param services the connect string of each service that the backend needs
 */
public record NodeSpec(
    String cluster,
    NodeId id,
    Endpoint listen,
    Map<NodeId, Endpoint> peers,
    Path dataDir,
    Map<Service, String> services,
    Settings settings) {
  /** Copies the maps and checks that the node is among the peers. */
  public NodeSpec {
    peers = Map.copyOf(peers);
    services = Map.copyOf(services);
    if (!peers.containsKey(id)) {
      throw new IllegalArgumentException(
          "node " + id + " is not among the peers " + peers.keySet());
    }
  }
}
