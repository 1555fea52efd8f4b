package io.rvi.bench.experiment.faults;

import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.history.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a fault trial.
 *
 * @param faults the outcome of each injected fault
 * @param verdict the checker's verdict on the history, which applies even to a void trial. A trial
 *     is void if it does not count, for example because a fault did not take effect
 */
public record FaultTrialFinding(FaultOutcome faults, Verdict verdict) {
  /**
   * Returns lines of text that list each fault and then give the verdict. For a void trial, a line
   * before the verdict says why it is void.
   */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (FaultOutcome.Event event : faults.events()) {
      lines.add(
          event.effectiveNs() / 1_000_000
              + " ms to "
              + event.healedNs() / 1_000_000
              + " ms: "
              + event.what()
              + (event.proof().landed() ? "" : ", did not land")
              + " ("
              + event.proof().evidence()
              + ")");
    }
    faults.voidBecause().ifPresent(why -> lines.add("VOID: " + why));
    lines.addAll(verdict.lines());
    return lines;
  }
}
