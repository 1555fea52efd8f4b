package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.os.LabException;

/** The heaps of a cluster's nodes. */
public final class Heaps {
  private Heaps() {}

  /**
   * Runs a garbage collection in every node and waits for it, so that a load does not pay for the
   * garbage of the previous one.
   *
   * <p>Embedded nodes share this JVM's heap. A full collection of that heap can take longer than
   * their failure detection time and cause leader changes, so it must run before the measurement.
   *
   * @throws LabException if a node does not respond
   */
  public static void collect(Cluster cluster) {
    if (cluster.spec().topology() == Topology.EMBEDDED) {
      System.gc();
    }
    for (NodeId node : NodeHosts.onePerProcess(cluster, cluster.nodes())) {
      if (cluster.slot(node).pid().isPresent()) {
        var unused = cluster.slot(node).running().askJvm(ServerLine.COLLECT);
      }
    }
  }
}
