package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.internal.host.Place;
import java.nio.file.Path;
import java.util.List;

/**
 * Which host runs each server of a cluster. Node i is on host i. Coordinators take the hosts after
 * the last node, and then share those of the first nodes.
 *
 * @param places the cluster's directory on each host
 */
record Placement(List<Place> places, int nodes) {
  Place of(Party server) {
    int index = Integer.parseInt(server.name().replaceFirst("^\\D+", "")) - 1;
    return places.get((server.kind() == Party.Kind.NODE ? index : nodes + index) % places.size());
  }

  Place of(NodeId node) {
    return of(Party.node(node));
  }

  /** A file or directory of the cluster on a server's host. */
  Path path(Party server, String name) {
    return of(server).directory().resolve(name);
  }
}
