package io.rvi.bench.lab;

/** How the parts of a cluster reach each other. */
public enum Wiring {
  /** All connections are direct, so link faults are not possible. */
  DIRECT,
  /**
   * Each ordered pair has a TCP proxy of its own, in this JVM: node to node, node to ZooKeeper and
   * client to node. Links can be delayed, limited and cut.
   */
  PROXIED,
  /**
   * Each server has its own network namespace on a shared bridge, without proxies. Routing rules
   * can cut links between servers, but not to clients. This needs {@link Topology#PROCESSES}, Linux
   * and root.
   */
  NAMESPACES
}
