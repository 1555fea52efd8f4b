package io.rvi.bench.experiment.faults;

import io.rvi.bench.analysis.Audits;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Runs the fault trials of a run one at a time, each on a fresh cluster. */
final class FaultRun {
  /** The name of a trial's history file. */
  public static final String HISTORY = RunFiles.FAULT_HISTORY;

  private final Lab lab;

  /** Creates a runner that starts its clusters in the given lab. */
  FaultRun(Lab lab) {
    this.lab = lab;
  }

  /**
   * Runs a trial, writes its history and judges it. It may try again if the trial is void before
   * its first fault.
   *
   * @param replaces receives the reason for such an attempt, and returns whether to try again; if
   *     so, it must have moved the history aside
   */
  public FaultFinding run(FaultStep step, Path history, Predicate<String> replaces)
      throws InterruptedException {
    try {
      FaultTrialFinding found = run(new FaultTrial(step.plan(), history), replaces);
      return new FaultFinding(
          FaultRecord.of(step, found.faults()),
          found.verdict(),
          Audits.ackedBeforeLast(history, found.faults().events()));
    } catch (StartException | IOException | LabException e) {
      return new FaultFinding(FaultRecord.failed(step, String.valueOf(e.getMessage())), null);
    }
  }

  /** Returns the finding of the first attempt that is not replaced, or throws its failure. */
  FaultTrialFinding run(FaultTrial trial, Predicate<String> replaces)
      throws StartException, IOException, InterruptedException {
    while (true) {
      try {
        FaultTrialFinding found = trial.run(lab);
        if (!trial.isVoidBeforeFaults()
            || !replaces.test(found.faults().voidBecause().orElseThrow())) {
          return found;
        }
      } catch (LabException e) {
        if (!trial.isVoidBeforeFaults() || !replaces.test(String.valueOf(e.getMessage()))) {
          throw e;
        }
      }
    }
  }
}
