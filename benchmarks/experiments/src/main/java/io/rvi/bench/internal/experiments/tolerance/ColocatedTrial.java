package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TrialContext;

/** A crash trial on a fresh cluster, in which killing a replica also kills a ZooKeeper server. */
final class ColocatedTrial {
  private final TrialContext context;
  private final Shape shape;
  private final Plan.Extra trial;

  ColocatedTrial(TrialContext context, Shape shape, Plan.Extra trial) {
    this.context = context;
    this.shape = shape;
    this.trial = trial;
  }

  /** Runs the trial and stores its finding, which includes any failure. */
  Colocation.Finding run() throws InterruptedException {
    Cell cell = trial.cell();
    int servers = Colocation.servers(cell.replicas());
    CrashSeries crashes = new CrashSeries(context, shape, cell, trial.fork(), true, 0);
    String failure =
        StepWork.failure(
            () ->
                crashes.run(
                    spec -> spec.withServices(spec.services().withServers(servers)),
                    cluster -> {}));
    Colocation.Finding found =
        new Colocation.Finding(cell.name(), trial.fork(), servers, crashes.finding(), failure);
    context.store(trial, found);
    return found;
  }
}
