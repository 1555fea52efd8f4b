package io.rvi.bench.fault;

import io.rvi.bench.remote.Fleet;

/** Whether a fault took effect, and the evidence for that. */
public record FaultEvidence(boolean landed, String evidence) {
  /**
   * Removes host addresses and directories from the evidence, because it is written to result
   * bundles.
   */
  public FaultEvidence {
    evidence = Fleet.redact(evidence);
  }
}
