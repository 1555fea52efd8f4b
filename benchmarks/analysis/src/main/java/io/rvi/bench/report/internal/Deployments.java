package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.Cell;

/** The two ways to deploy ZooKeeper: on machines of its own, or on those of the replicas. */
public final class Deployments {
  /** The smallest separate ensemble that survives a failure. */
  public static final int ZOOKEEPER_MACHINES = 3;

  private Deployments() {}

  /** The name of a backend's servers that hold no records; empty if it has none. */
  public static String service(Cell.Declaration declared) {
    if (declared.zooKeeper()) {
      return "ZooKeeper";
    }
    return declared.traits().contains(Cell.Trait.CONTROLLERS) ? "controllers" : "";
  }
}
