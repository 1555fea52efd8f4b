package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.internal.server.NodeFile;
import io.rvi.bench.lab.internal.server.ParallelStart;
import io.rvi.bench.lab.internal.server.ServerJson;
import io.rvi.bench.lab.internal.server.ServerLine;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Replaces a cluster's nodes with empty ones in the same JVMs, which keep their compiled code. */
public final class NodeRenewal {
  private NodeRenewal() {}

  /**
   * Closes the cluster's clients and nodes, deletes their data, and starts new nodes with other
   * settings. Each node must be running in one of rvi's server processes.
   *
   * @param settings the new settings, which replace all existing ones
   */
  public static void run(Cluster cluster, Map<String, String> settings)
      throws StartException, IOException {
    if (cluster.spec().topology() == Topology.EMBEDDED || cluster.isExternal()) {
      throw new IllegalStateException("the nodes of " + cluster.name() + " cannot be renewed");
    }
    cluster.reconfigure(settings);
    List<NodeId> nodes = cluster.nodes();
    // Stop all nodes before starting any, so that no old node talks to a new one.
    askAll(cluster, node -> ServerLine.HALT_NODE);
    for (NodeId node : nodes) {
      cluster.place(node).host().deleteTree(cluster.dataDir(node));
      cluster.place(node).host().createDirectories(cluster.dataDir(node));
    }
    Optional<ZooKeeperEnsemble> zooKeeper = cluster.zooKeeper();
    if (zooKeeper.isPresent()) {
      zooKeeper.get().deleteClusterState();
    }
    Map<NodeId, String> starts = new TreeMap<>();
    for (NodeId node : nodes) {
      NodeFile spec = NodeFile.of(cluster.backend(), cluster.nodeSpec(node));
      starts.put(node, ServerLine.START_NODE + " " + ServerJson.MAPPER.writeValueAsString(spec));
    }
    askAll(cluster, node -> Objects.requireNonNull(starts.get(node)));
  }

  /** Sends the requests concurrently, because some nodes start only once a majority is up. */
  private static void askAll(Cluster cluster, Function<NodeId, String> request)
      throws StartException {
    ParallelStart.concurrently(
        cluster.nodes(),
        node -> {
          String failure = cluster.slot(node).running().askJvm(request.apply(node)).orElseThrow();
          if (!failure.isEmpty()) {
            throw new StartException(StartException.Kind.MACHINE, node + ": " + failure, null);
          }
        });
  }
}
