package io.rvi.bench.lab;

import java.util.Map;

/**
 * The specification of a cluster.
 *
 * @param backend the backend's name, such as {@code isr}
 * @param nodes the number of nodes, 1 to {@value #NODES_MAX}
 * @param settings the backend's non-default settings, for both nodes and clients
 * @param services the supporting services, such as ZooKeeper
 * @param jvm how node JVMs are started
 * @param wiring how servers and clients connect to each other
 * @param volumes the storage for the data directories
 */
public record ClusterSpec(
    String backend,
    int nodes,
    Topology topology,
    Map<String, String> settings,
    ServiceSpec services,
    JvmSpec jvm,
    Wiring wiring,
    Volumes volumes) {
  /**
   * The maximum number of nodes. With more nodes on one host, a benchmark would measure the host
   * rather than the protocol.
   */
  public static final int NODES_MAX = 9;

  /** Copies the map and checks the number of nodes. */
  public ClusterSpec {
    settings = Map.copyOf(settings);
    if (nodes < 1 || nodes > NODES_MAX) {
      throw new IllegalArgumentException(
          "a cluster has 1 to " + NODES_MAX + " nodes, not " + nodes);
    }
  }

  /**
   * A cluster with the defaults: direct connections, plain directories, and one ZooKeeper server if
   * the backend needs it.
   */
  public static ClusterSpec of(String backend, int nodes, Topology topology) {
    return new ClusterSpec(
        backend,
        nodes,
        topology,
        Map.of(),
        ServiceSpec.DEFAULT,
        JvmSpec.DEFAULT,
        Wiring.DIRECT,
        Volumes.DIRECTORIES);
  }

  /** Returns a copy in which these settings replace all existing ones. */
  public ClusterSpec withSettings(Map<String, String> given) {
    return new ClusterSpec(backend, nodes, topology, given, services, jvm, wiring, volumes);
  }

  /** Returns a copy with other services. */
  public ClusterSpec withServices(ServiceSpec changed) {
    return new ClusterSpec(backend, nodes, topology, settings, changed, jvm, wiring, volumes);
  }

  /** Returns a copy with other JVM options. */
  public ClusterSpec withJvm(JvmSpec changed) {
    return new ClusterSpec(backend, nodes, topology, settings, services, changed, wiring, volumes);
  }

  /** Returns a copy that runs all servers in the caller's JVM. */
  public ClusterSpec embedded() {
    return new ClusterSpec(
        backend, nodes, Topology.EMBEDDED, settings, services, jvm, wiring, volumes);
  }

  /** Returns a copy whose nodes share one server JVM, with the heap of this many nodes. */
  public ClusterSpec sharingJvm(int heaps) {
    return new ClusterSpec(
        backend, nodes, Topology.SHARED, settings, services, jvm.sharedBy(heaps), wiring, volumes);
  }

  /** Returns a copy with the collector for measuring latency. */
  public ClusterSpec withShortPauses() {
    return withJvm(jvm.withShortPauses());
  }

  /** Returns a copy with C2 disabled, which suits nodes that are restarted frequently. */
  public ClusterSpec startingOften() {
    return withJvm(jvm.withoutOptimizingCompiler());
  }

  /** Returns a copy with another wiring. */
  public ClusterSpec withWiring(Wiring changed) {
    return new ClusterSpec(backend, nodes, topology, settings, services, jvm, changed, volumes);
  }

  /** Returns a copy with other volumes. */
  public ClusterSpec withVolumes(Volumes changed) {
    return new ClusterSpec(backend, nodes, topology, settings, services, jvm, wiring, changed);
  }
}
