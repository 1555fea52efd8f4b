package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A crash trial on a fresh cluster in which each kill takes a ZooKeeper server too. */
final class ColocatedTrial {
  private final TrialContext context;
  private final Shape shape;
  private final Plan.Extra trial;
  private @Nullable CrashFinding crash;

  ColocatedTrial(TrialContext context, Shape shape, Plan.Extra trial) {
    this.context = context;
    this.shape = shape;
    this.trial = trial;
  }

  /** Runs it and stores the finding, which holds any failure. */
  Colocation.Finding run() throws InterruptedException {
    Cell cell = trial.cell();
    int servers = Colocation.servers(cell.replicas());
    String failure = StepWork.failure(() -> crash = measure(cell, servers));
    Colocation.Finding found =
        new Colocation.Finding(cell.name(), trial.fork(), servers, crash, failure);
    context.store(trial, found);
    return found;
  }

  private CrashFinding measure(Cell cell, int servers)
      throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(cell).startingOften();
    try (Cluster cluster =
        context.lab().start(spec.withServices(spec.services().withServers(servers)))) {
      return new CrashTrial(
              new Machines(cluster, true),
              cell,
              shape,
              Variants.crash(trial.fork(), cell.replicas()),
              context.file(trial, Colocation.HISTORY),
              context.seed())
          .run()
          .finding();
    }
  }
}
