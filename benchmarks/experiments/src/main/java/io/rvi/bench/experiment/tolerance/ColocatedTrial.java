package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;

/** A crash trial on a fresh cluster, in which killing a replica also kills a ZooKeeper server. */
final class ColocatedTrial {
  private final TrialContext context;
  private final LoadSpec loadSpec;
  private final Plan.Extra trial;

  ColocatedTrial(TrialContext context, LoadSpec loadSpec, Plan.Extra trial) {
    this.context = context;
    this.loadSpec = loadSpec;
    this.trial = trial;
  }

  /** Runs the trial and stores its finding, which includes any failure. */
  Colocation.Finding run() throws InterruptedException {
    Cell cell = trial.cell();
    int servers = Colocation.servers(cell.replicas());
    CrashSeries crashes =
        new CrashSeries(context, loadSpec, cell, trial.fork(), true, StallTiming.EACH_KILL);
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
