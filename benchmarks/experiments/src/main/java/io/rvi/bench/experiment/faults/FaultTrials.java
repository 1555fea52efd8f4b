package io.rvi.bench.experiment.faults;

import io.rvi.bench.analysis.Audits;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.history.Checker;
import io.rvi.bench.plan.Rules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the fault trials of a bundle. */
final class FaultTrials {
  private FaultTrials() {}

  /** Every trial in plan order, with the checker's verdict on its history. */
  public static List<FaultFinding> judged(RunData run) {
    List<FaultFinding> findings = new ArrayList<>();
    // Read the list of trials from the fault plan's own file, which every version writes. In older
    // bundles, the run's main plan does not list these trials.
    for (JsonNode trial :
        run.read(FaultFiles.PLAN_PATH, JsonNode.class).orElseGet(Json::object).path("trials")) {
      String place =
          "raw/" + RunData.place(trial.path("cell").asString(), trial.path("fork").asInt());
      FaultRecord found =
          run.read(place + "faults.json", FaultRecord.class)
              .orElseThrow(() -> new IllegalArgumentException(place + "faults.json: missing"));
      String history = place + RunFiles.FAULT_HISTORY;
      try {
        boolean ran = found.failure() == null && run.has(history);
        Long atRisk =
            ran && Rules.of(run.plan()).countsRecordsAtRisk()
                ? Audits.ackedBeforeLast(run.path(history), found.events())
                : null;
        findings.add(
            new FaultFinding(found, ran ? Checker.check(run.path(history)) : null, atRisk));
      } catch (IOException e) {
        throw new IllegalArgumentException(history + ": cannot be judged: " + e.getMessage(), e);
      }
    }
    return findings;
  }
}
