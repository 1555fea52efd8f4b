package io.rvi.bench.lab.fault;

import io.rvi.bench.lab.internal.fleet.Fleet;

/** Whether a fault took effect, and the evidence for that. */
public record Proof(boolean landed, String evidence) {
  /**
   * Removes host addresses and directories from the evidence, because it is written to result
   * bundles.
   */
  public Proof {
    evidence = Fleet.redact(evidence);
  }
}
