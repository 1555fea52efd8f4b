package io.rvi.bench.lab.fault;

import io.rvi.bench.lab.internal.fleet.Fleet;

/** Whether a fault took effect, and the evidence for that. */
public record Proof(boolean landed, String evidence) {
  /** Evidence goes into bundles, so it must not name a host's address or directory. */
  public Proof {
    evidence = Fleet.redact(evidence);
  }
}
