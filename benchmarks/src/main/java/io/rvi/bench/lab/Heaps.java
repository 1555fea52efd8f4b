package io.rvi.bench.lab;

import io.rvi.api.NodeId;

/** The heaps of nodes that have a process each. */
public final class Heaps {
  private Heaps() {}

  /**
   * Has every node collect its garbage, and waits for it: what a load then sees of collectors is
   * its own doing, and not that of the load before it.
   *
   * @param cluster whose nodes; those without a process are left alone
   * @throws LabException when a node does not do it
   */
  public static void collect(Cluster cluster) {
    for (NodeId node : cluster.nodes()) {
      if (cluster.slot(node).pid().isPresent()) {
        var unused = cluster.slot(node).running().askJvm(ServerLine.COLLECT);
      }
    }
  }
}
