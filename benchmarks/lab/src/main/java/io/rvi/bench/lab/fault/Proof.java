package io.rvi.bench.lab.fault;

import io.rvi.bench.lab.internal.fleet.Fleet;

/**
 * Whether a fault landed, and how that is known.
 *
 * @param evidence what was seen
 */
public record Proof(boolean landed, String evidence) {
  /** Evidence goes into bundles, so it must not name a host's address or directory. */
  public Proof {
    evidence = Fleet.redact(evidence);
  }
}
