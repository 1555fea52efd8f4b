package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LossVariant;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.internal.stored.plan.Rules;

/**
 * The steps that one repetition's disk-loss trial performs besides counting the losses.
 *
 * @param observesRecovery whether the trial must find out if service returns
 */
record LossSteps(LossVariant variant, boolean observesRecovery) {
  /**
   * Returns the steps of a repetition. Recovery is observed in the first repetition, because it is
   * the only one that every flush class has. A preview skips that to save time. So do JMH
   * benchmarks, which report no such result and are recognized by a plan without rounds.
   */
  static LossSteps of(Plan plan, int fork) {
    return new LossSteps(
        Variants.loss(fork),
        fork == 0
            && Rules.of(plan).observesRecovery()
            && !Pairing.isShortened(plan)
            && plan.shape().rounds() != null);
  }

  /**
   * Whether the replicas that survive the worst case are restarted. Observing recovery does not
   * require this if no disk loss is tolerated, because it would only repeat a crash trial.
   */
  boolean revives(Cell cell) {
    return Variants.revives(variant)
        || (observesRecovery && Predictions.tolerance(cell).permanentLoss() > 0);
  }

  /**
   * Whether the trial also starts a second cluster, and wipes all disks but one while its replicas
   * are in sync.
   */
  boolean replacesDisks(Cell cell) {
    return observesRecovery && cell.replicas() > 1;
  }
}
