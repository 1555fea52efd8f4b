package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.os.LabException;
import java.util.Optional;

/**
 * A jump of one node's wall clock. This fault is never available, because the nodes share the
 * host's clock.
 */
record ClockStepFault() implements Fault {
  private static final String REASON =
      "nodes share this host's wall clock, which time namespaces do not separate; a step needs"
          + " nodes on hosts of their own";

  @Override
  public String name() {
    return "clock-step";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return Optional.of(REASON);
  }

  @Override
  public Injected inject(FaultContext scene) {
    throw new LabException(REASON);
  }
}
