package io.rvi.bench.lab;

import java.util.Map;

/**
 * A cluster to start.
 *
 * @param backend the backend's name, such as {@code isr}
 * @param nodes how many nodes, 1 to {@value #NODES_MAX}
 * @param settings the backend's non-default settings, for both nodes and clients
 * @param services the supporting services, such as ZooKeeper
 * @param jvm how node JVMs are started
 * @param wiring how the parts reach each other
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
  /** More nodes than this on one host measure the host, not the protocol. */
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

  /** This with all its servers in the caller's JVM. */
  public ClusterSpec embedded() {
    return new ClusterSpec(
        backend, nodes, Topology.EMBEDDED, settings, services, jvm, wiring, volumes);
  }

  /** This with JVMs for nodes that are killed and started all the time. */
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
