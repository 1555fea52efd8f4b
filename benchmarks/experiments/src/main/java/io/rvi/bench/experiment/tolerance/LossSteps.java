package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LossVariant;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;

/**
 * The steps that one repetition's disk-loss trial performs besides counting the losses.
 *
 * @param observesRecovery whether the trial must find out if service returns
 */
record LossSteps(LossVariant variant, boolean observesRecovery) {
  /**
   * Returns the steps of a repetition. Recovery is observed only in the first repetition, because
   * that is the only repetition that runs for every flush class (fsync mode). A short preview run
   * skips recovery to save time. JMH benchmarks skip it too, because they do not report it. Their
   * plans are the ones whose {@code loadSpec().rounds()} is null.
   */
  static LossSteps of(Plan plan, int fork) {
    return new LossSteps(
        Variants.loss(fork),
        fork == 0 && !Pairing.isShortened(plan) && plan.loadSpec().rounds() != null);
  }

  /**
   * Whether the trial restarts the replicas that remain after the predicted number of disk losses.
   * If the cell tolerates no disk loss, the restart is not needed to observe recovery, because it
   * would only repeat a crash trial.
   */
  boolean revives(Cell cell) {
    return Variants.revives(variant)
        || (observesRecovery && Predictions.tolerance(cell).permanentLoss() > 0);
  }

  /**
   * Whether the trial also starts a second cluster, and wipes all but one of that cluster's disks
   * while its replicas are in sync.
   */
  boolean replacesDisks(Cell cell) {
    return observesRecovery && cell.replicas() > 1;
  }
}
