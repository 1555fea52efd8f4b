package io.rvi.bench.overlap;

/** One action of a round. */
sealed interface Step {
  /** Injects a fault and lets it act for a while before the next step. */
  record Inject(Fault fault, int holdMs) implements Step {}

  /** Ends an outage. */
  record Heal(Fault.Outage outage) implements Step {}
}
