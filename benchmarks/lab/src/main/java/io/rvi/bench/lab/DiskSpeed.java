package io.rvi.bench.lab;

import io.rvi.api.NodeId;

/** Switches the simulated disk of a cluster's nodes off and on. A real disk is not affected. */
public final class DiskSpeed {
  private DiskSpeed() {}

  /**
   * Lets simulated flushes take no time until {@link #simulated} is called.
   *
   * @throws io.rvi.bench.os.LabException if a node does not respond
   */
  public static void real(Cluster cluster) {
    ask(cluster, ServerLine.REAL_DISK);
  }

  public static void simulated(Cluster cluster) {
    ask(cluster, ServerLine.SIMULATED_DISK);
  }

  private static void ask(Cluster cluster, String request) {
    if (cluster.hasSimulatedDisk()) {
      for (NodeId node : cluster.nodes()) {
        var unused = cluster.slot(node).running().askJvm(request);
      }
    }
  }
}
