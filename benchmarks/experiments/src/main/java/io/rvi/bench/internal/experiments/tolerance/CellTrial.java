package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One repetition of a cell: crashes, and then disk losses. */
final class CellTrial {
  private final TrialContext context;
  private final Shape shape;
  private final Cell cell;
  private final int fork;
  private final LossSteps steps;
  private @Nullable LossFinding loss;

  CellTrial(TrialContext context, Shape shape, Cell cell, int fork, LossSteps steps) {
    this.context = context;
    this.shape = shape;
    this.cell = cell;
    this.fork = fork;
    this.steps = steps;
  }

  /**
   * Whether a cell gets a disk-loss trial. The trial starts from the smallest set of replicas that
   * can acknowledge a record, which is known only if the backend declares its protocol.
   */
  static boolean triesLosses(Shape shape, Cell cell) {
    return Loads.lossRecords(shape) > 0
        && cell.declaresProtocol()
        && !cell.has(Cell.Trait.NO_OFFLINE_READING);
  }

  /** Runs the trial, unless a load in the same step has just failed, and records the finding. */
  CellFinding run() throws InterruptedException {
    List<CellFinding> earlier = context.found().cells;
    boolean loadFailed = Loads.hasLoad(shape) && earlier.get(earlier.size() - 1).failure() != null;
    CrashSeries crashes = new CrashSeries(context, shape, cell, fork, false, 0);
    String failure = cell.crashes() && !loadFailed ? StepWork.failure(() -> run(crashes)) : null;
    CellFinding found = new CellFinding(cell.name(), fork, null, crashes.finding(), loss, failure);
    context.found().add(found);
    return found;
  }

  /** Runs the trial with all nodes in this JVM, and returns the finding without recording it. */
  CellFinding runHalted(int restoredLeaders) throws InterruptedException {
    CrashSeries crashes = new CrashSeries(context, shape, cell, fork, false, restoredLeaders);
    String failure = StepWork.failure(() -> crashes.run(ClusterSpec::embedded, this::loseDisks));
    return new CellFinding(cell.name(), fork, null, crashes.finding(), loss, failure);
  }

  private void run(CrashSeries crashes)
      throws StartException, TrialException, IOException, InterruptedException {
    crashes.run(spec -> spec, this::loseDisks);
    if (loss != null && steps.replacesDisks(cell)) {
      try (Cluster cluster = context.lab().start(context.spec(cell).startingOften())) {
        loss = lossTrial(cluster).replaceDisks(loss);
      }
    }
  }

  private void loseDisks(Cluster cluster)
      throws StartException, TrialException, IOException, InterruptedException {
    if (triesLosses(shape, cell)) {
      loss = lossTrial(cluster).run(steps.revives(cell));
    }
  }

  private LossTrial lossTrial(Cluster cluster) throws IOException {
    Path history = context.raw().file(new Step.CellStep(cell, fork), "loss-appends.history");
    Path directory = Objects.requireNonNull(history.getParent());
    return new LossTrial(cluster, cell, shape, steps.variant(), directory, context.seed());
  }
}
