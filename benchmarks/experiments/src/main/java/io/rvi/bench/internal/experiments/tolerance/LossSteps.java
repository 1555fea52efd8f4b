package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LossVariant;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.internal.stored.plan.Rules;

/**
 * What the disk-loss trial of one repetition does besides counting.
 *
 * @param observesRecovery whether it must find out if service returns
 */
record LossSteps(LossVariant variant, boolean observesRecovery) {
  /**
   * The first repetition observes recovery, because every flush class has one. A preview saves that
   * time. So does JMH, which has no such result; its plans are those without rounds.
   */
  static LossSteps of(Plan plan, int fork) {
    return new LossSteps(
        Variants.loss(fork),
        fork == 0
            && Rules.of(plan).observesRecovery()
            && !Pairing.isShortened(plan)
            && plan.shape().rounds() != null);
  }

  /** Whether the survivors of the worst case restart. After no loss, that is a crash trial. */
  boolean revives(Cell cell) {
    return Variants.revives(variant)
        || (observesRecovery && Predictions.tolerance(cell).permanentLoss() > 0);
  }

  /** Whether a second cluster loses all its disks but one while it is in sync. */
  boolean replacesDisks(Cell cell) {
    return observesRecovery && cell.replicas() > 1;
  }
}
