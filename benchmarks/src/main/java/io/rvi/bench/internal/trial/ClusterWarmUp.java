package io.rvi.bench.internal.trial;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.CompilationWatch;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.warmup.WarmUp;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.NodeStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Connects a warm-up to the JVMs of a cluster. */
public final class ClusterWarmUp {
  private ClusterWarmUp() {}

  /** A warm-up that watches the cluster's JVMs, and fails as soon as a node does. */
  public static WarmUp of(Cluster cluster, WarmUpLimits limits) {
    return of(cluster, limits, List.of());
  }

  /**
   * The same for an experiment that inspects logs while it measures. The first connection or
   * request of a new kind deoptimizes the nodes' network code for seconds, so each window includes
   * them.
   */
  public static WarmUp of(Cluster cluster, WarmUpLimits limits, List<ReplicatedLog> inspected) {
    Deque<ReplicatedLog> inTurn = new ArrayDeque<>(inspected);
    CompilationWatch compilation = new CompilationWatch(cluster);
    return new WarmUp(
        limits,
        () -> {
          requireAllNodes(cluster);
          ReplicatedLog log = inTurn.poll();
          if (log != null) {
            var unusedRecord =
                log.highWatermark(Consistency.COMMITTED)
                    .thenCompose(end -> log.read(Math.max(0, end - 1), 1, Consistency.COMMITTED));
            var unusedDescription = cluster.describe(log.topic());
            inTurn.add(log);
          }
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
