package io.rvi.bench.fault;

import java.util.List;
import java.util.Optional;

/**
 * The result of running a fault schedule.
 *
 * @param events the injected faults, in order
 * @param voidBecause why the trial does not count: a fault did not take effect or heal, or the
 *     cluster was unhealthy before or afterwards
 */
public record FaultOutcome(List<Event> events, Optional<String> voidBecause) {
  public FaultOutcome {
    events = List.copyOf(events);
  }

  /**
   * An injected fault. Times are in nanoseconds since the start of the load.
   *
   * @param what the fault and its victims
   * @param healthBefore the cluster's health shortly before the fault
   * @param injectedNs when the injection began
   * @param effectiveNs when the injection was complete
   * @param healedNs when healing was complete
   * @param proof whether the fault took effect
   * @param healthAfter the cluster's health once it had recovered, or shortly before the next fault
   */
  public record Event(
      String what,
      String healthBefore,
      long injectedNs,
      long effectiveNs,
      long healedNs,
      FaultEvidence proof,
      String healthAfter) {}
}
