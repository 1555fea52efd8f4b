package io.rvi.spi;

import io.rvi.api.NodeId;
import java.util.Map;

/**
 * The configuration of a client.
 *
 * <p>A client connects only to the addresses in {@code nodes}, never to one that a node advertises.
 *
 * @param clientId a name for logs and messages; letters, digits and hyphens
 * @param nodes the address at which this client reaches each node of the cluster
 */
public record ClientSpec(
    String cluster, String clientId, Map<NodeId, Endpoint> nodes, Settings settings) {
  /** Copies the map and checks that it is not empty. */
  public ClientSpec {
    nodes = Map.copyOf(nodes);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("client " + clientId + " needs at least one node");
    }
  }
}
