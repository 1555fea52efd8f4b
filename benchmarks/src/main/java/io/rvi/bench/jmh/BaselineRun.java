package io.rvi.bench.jmh;

import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.trial.BaselineTrials;
import io.rvi.bench.trial.LostRecordsException;
import io.rvi.spi.StartException;
import java.io.IOException;

/** Runs a closed-loop trial between two measurements of its baseline. */
final class BaselineRun {
  private BaselineRun() {}

  /** One of the {@link BaselineTrials}. */
  interface Choice<T> {
    T run(BaselineTrials trials)
        throws StartException, TrialException, IOException, InterruptedException;
  }

  /** Runs the trial in a fresh lab, and tells the parent command if the cell lost records. */
  static <T> T of(LabParams params, Cell cell, WarmUpParams warmUp, Choice<T> trial)
      throws StartException, TrialException, IOException, InterruptedException {
    try (Lab lab = params.openLab()) {
      return trial.run(
          new BaselineTrials(lab, params.base(), cell, warmUp.limits(), JmhWarmUp::report));
    } catch (LostRecordsException e) {
      ForkFiles.noteLoss(cell.name());
      throw e;
    }
  }
}
