package io.rvi.bench.experiment;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.CompilationWatch;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.warmup.WarmUp;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.NodeStatus;

/** Connects a warm-up to the JVMs of a cluster. */
public final class ClusterWarmUp {
  private ClusterWarmUp() {}

  /** A warm-up that watches the cluster's JVMs, and fails as soon as a node does. */
  public static WarmUp of(Cluster cluster, WarmUpLimits limits) {
    CompilationWatch compilation = new CompilationWatch(cluster);
    return new WarmUp(
        limits,
        () -> {
          requireAllNodes(cluster);
          return compilation.nextMs();
        },
        LoadClock.system());
  }

  /**
   * Refuses a cluster that lost a node under load: its figures would be those of fewer replicas.
   *
   * @throws LabException naming the node and the cause
   */
  public static void requireAllNodes(Cluster cluster) {
    for (NodeId node : cluster.nodes()) {
      NodeStatus status = cluster.status(node);
      if (status.state() != NodeStatus.State.RUNNING) {
        throw new LabException(
            "node "
                + node
                + " was lost under load ("
                + status.detail()
                + "); check the free space of the work directory and nodeHeap");
      }
    }
  }
}
