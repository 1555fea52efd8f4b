package io.rvi.bench.experiment.faults;

import io.rvi.bench.fault.FaultOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a fault trial recorded in addition to its history. It serialises to JSON.
 *
 * @param cell the name of the trial's cell
 * @param fork the repetition, from 0
 * @param events the injected faults, in order
 * @param voidBecause why the trial does not count; null if it counts or if it failed
 * @param failure why the trial could not run, such as a cluster that did not start; null if it ran
 */
public record FaultRecord(
    String cell,
    int fork,
    List<FaultOutcome.Event> events,
    @Nullable String voidBecause,
    @Nullable String failure) {
  public FaultRecord {
    events = List.copyOf(events);
  }

  static FaultRecord of(FaultStep step, FaultOutcome outcome) {
    return new FaultRecord(
        step.cell(), step.fork(), outcome.events(), outcome.voidBecause().orElse(null), null);
  }

  static FaultRecord failed(FaultStep step, String failure) {
    return new FaultRecord(step.cell(), step.fork(), List.of(), null, failure);
  }
}
