package io.rvi.bench.lab;

/** Where the servers of a cluster run. */
public enum Topology {
  /** Everything runs in this JVM, even ZooKeeper. It suits first tries and tests, not citations. */
  EMBEDDED,
  /** One JVM on this host for each node and each ZooKeeper server, clients in this one. */
  PROCESSES,
  /**
   * Each node on a machine of its own, reached over SSH; clients in this JVM. The command line and
   * JMH connect to the hosts.
   */
  HOSTS,
  /** Like {@link #HOSTS}, with each node in a pod that is reached through kubectl. */
  KUBERNETES;

  /** Whether the servers run on other machines than the clients. */
  public boolean isRemote() {
    return this == HOSTS || this == KUBERNETES;
  }
}
