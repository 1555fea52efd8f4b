package io.rvi.bench.experiment.rate;

import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.TrialContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One repetition of a cell's rate sweep. It runs right after the same repetition of the latency
 * experiment, if that experiment has started JVMs that the sweep can reuse.
 */
record RateFollowUp(Plan plan, Step.RateStep step) implements FollowUp {
  /** The estimated time to flush one rate's data to disk and to read it back. */
  private static final double BETWEEN_RATES_S = 1.5;

  /** Whether this sweep runs at the end of the given step. */
  boolean follows(Step other) {
    return other instanceof Step.LoadStep load
        && load.fork() == step.fork()
        && load.cells().stream().anyMatch(loaded -> new SharedClusters(plan).hosts(loaded, cell()));
  }

  /**
   * The maximum number of rates that the sweep offers. Time estimates assume that it offers all of
   * them. If the cluster cannot keep up with a rate, the sweep skips the higher ones. The estimate
   * is not reduced for that, because draining the backlog then takes a long time.
   */
  int loads() {
    return rates().ladder().size() + rates().steps();
  }

  private RatePlan rates() {
    return Objects.requireNonNull(plan.rate());
  }

  @Override
  public String name() {
    return step.name();
  }

  @Override
  public Cell cell() {
    return step.cell();
  }

  @Override
  public double seconds() {
    return Estimates.RESTART_S
        + Estimates.furtherWarmUp(plan.loadSpec()) / 2
        + loads() * (Estimates.seconds(rates().length()) + BETWEEN_RATES_S);
  }

  /** The estimated duration of the sweep on a fresh cluster. */
  double secondsAlone() {
    return Estimates.start(cell(), 1)
        + Estimates.warmUp(plan.loadSpec(), cell())
        + (loads() - 1) * Estimates.furtherWarmUp(plan.loadSpec())
        + loads() * (Estimates.seconds(rates().length()) + Estimates.HEAL_S);
  }

  @Override
  public Ending run(TrialContext context, @Nullable WarmJvms jvms) throws InterruptedException {
    RateFinding found = new RateRun(context, step, plan).run(jvms);
    context.found().rate.add(found);
    return new Ending(RateExperiment.progress(found, rates()), found.failure() != null);
  }
}
