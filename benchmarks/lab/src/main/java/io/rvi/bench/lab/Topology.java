package io.rvi.bench.lab;

/** Where the servers of a cluster run. */
public enum Topology {
  /**
   * Everything runs in this JVM, including ZooKeeper. This suits tests and quick experiments, but
   * not published measurements.
   */
  EMBEDDED,
  /** Each node and ZooKeeper server has its own JVM on this host. Clients run in this JVM. */
  PROCESSES,
  /**
   * Each node runs on its own machine, which is reached over SSH. Clients run in this JVM. The
   * command line tool and JMH set up the connections to the hosts.
   */
  HOSTS,
  /** Like {@link #HOSTS}, with each node in a pod that is reached through kubectl. */
  KUBERNETES;

  /** Whether the servers run on other machines than the clients. */
  public boolean isRemote() {
    return this == HOSTS || this == KUBERNETES;
  }
}
