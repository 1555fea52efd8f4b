package io.rvi.bench.internal.figures.description;

import io.rvi.bench.experiment.Cell;

/** The servers that a backend needs besides its replicas. */
public final class Deployments {

  private Deployments() {}

  /** The name of a backend's servers that hold no records; empty if it has none. */
  public static String service(Cell.Declaration declared) {
    if (declared.zooKeeper()) {
      return "ZooKeeper";
    }
    return declared.traits().contains(Cell.Trait.CONTROLLERS) ? "controllers" : "";
  }
}
