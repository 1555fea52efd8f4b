package io.rvi.bench.analysis;

import io.rvi.bench.plan.Cell;

/** The servers that a backend needs besides its replicas. */
public final class Deployments {

  private Deployments() {}

  /**
   * Returns the name of a backend's coordination service, whose servers store no records, or an
   * empty string if it has none.
   */
  public static String service(Cell.Declaration declared) {
    if (declared.zooKeeper()) {
      return "ZooKeeper";
    }
    return declared.traits().contains(Cell.Trait.CONTROLLERS) ? "controllers" : "";
  }
}
