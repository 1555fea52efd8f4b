package io.rvi.bench.lab;

/** How the servers and clients of a cluster connect to each other. */
public enum Wiring {
  /** All connections are direct, so link faults are not possible. */
  DIRECT,
  /**
   * Every node-to-node, node-to-ZooKeeper and client-to-node link has its own TCP proxy. The
   * proxies run in this JVM or, with remote hosts, on the target's host. Links can be delayed,
   * throttled and cut.
   */
  PROXIED,
  /**
   * Each server has its own network namespace on a shared bridge, without proxies. Routing rules
   * can cut links between servers, but not to clients. This needs {@link Topology#PROCESSES}, Linux
   * and root.
   */
  NAMESPACES
}
