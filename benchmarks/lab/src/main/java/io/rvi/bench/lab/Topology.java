package io.rvi.bench.lab;

/** Where the servers of a cluster run. */
public enum Topology {
  /**
   * Everything runs in this JVM, including ZooKeeper. This suits tests and quick experiments, but
   * not published measurements.
   */
  EMBEDDED,
  /**
   * The nodes share one JVM on this host, which compiles their code only once. Services have their
   * own JVMs, and clients run in this one. A single node cannot be stopped, killed or paused, so
   * the harness uses {@link #PROCESSES} for everything but latency loads.
   */
  SHARED,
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

  /** Whether the servers run in other processes than the clients, but on the same machine. */
  public boolean hasLocalProcesses() {
    return this == SHARED || this == PROCESSES;
  }
}
