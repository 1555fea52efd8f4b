package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.finding.CrashFinding;

/** Names the raw files of crash trials. */
final class CrashFiles {
  private CrashFiles() {}

  /**
   * Returns the base name of a trial's raw files, given the trial's index in the finding's {@code
   * allTrials}.
   */
  public static String baseName(boolean isColocated, CrashFinding finding, int trial) {
    boolean isLast = trial == finding.allTrials().size() - 1;
    return isLast ? baseName(isColocated) : trialName(isColocated, trial + 1);
  }

  public static String baseName(boolean isColocated) {
    return isColocated ? "colocated" : "crash";
  }

  public static String trialName(boolean isColocated, int number) {
    return baseName(isColocated) + "-trial" + number;
  }
}
