package io.rvi.bench.lab.contract;

import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Wiring;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.ContractClusters;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Creates lab clusters for the contract tests. Each cluster gets a separate lab, which is closed
 * together with the cluster.
 */
class LabClusters implements ContractClusters {
  /**
   * The backend instance of the latest cluster, once a cluster has started. With the {@code memory}
   * backend, a node's data can be read only by the instance that wrote it.
   */
  private volatile LogBackend backend;

  private final Topology topology;
  private final Path base;

  LabClusters(String backend, Topology topology, Path base) {
    this.backend = Lab.backend(backend);
    this.topology = topology;
    this.base = base;
  }

  @Override
  public LogBackend backend() {
    return backend;
  }

  @Override
  public ContractCluster create(int nodes, Map<String, String> overrides) throws StartException {
    return start(
        nodes,
        overrides,
        Wiring.DIRECT,
        topology == Topology.EMBEDDED ? LabCluster::new : PausableLabCluster::new);
  }

  final <T extends ContractCluster> T start(
      int nodes, Map<String, String> overrides, Wiring wiring, BiFunction<Lab, Cluster, T> adapter)
      throws StartException {
    Lab lab = Lab.open(base);
    try {
      Map<String, String> settings = new TreeMap<>(overrides);
      if (backend.missingFeatures().containsKey(Feature.FLUSH_GROUP)) {
        // The backend does not support the default, flush=group. No contract test simulates a power
        // loss, so any value will do.
        settings.putIfAbsent("flush", "none");
      }
      ClusterSpec spec =
          ClusterSpec.of(backend.name(), nodes, topology)
              .withSettings(settings)
              .withWiring(wiring)
              .withJvm(JvmSpec.DEFAULT.withoutOptimizingCompiler());
      Cluster cluster = lab.start(spec);
      backend = cluster.backend();
      return adapter.apply(lab, cluster);
    } catch (StartException | RuntimeException e) {
      lab.close();
      throw e;
    }
  }
}
