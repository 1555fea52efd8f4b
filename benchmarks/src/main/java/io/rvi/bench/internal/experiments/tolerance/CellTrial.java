package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.analysis.internal.Loads;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One repetition of a cell: crashes and then disk losses, on a fresh cluster. */
final class CellTrial {
  private final TrialContext context;
  private final Shape shape;
  private final Step.CellStep step;

  private @Nullable LossFinding loss;

  CellTrial(TrialContext context, Shape shape, Step.CellStep step) {
    this.context = context;
    this.shape = shape;
    this.step = step;
  }

  /** Disk losses start from the smallest acknowledging set, which only the protocol tells. */
  static boolean triesLosses(Shape shape, Cell cell) {
    return Loads.lossRecords(shape) > 0
        && cell.declaresProtocol()
        && !cell.has(Cell.Trait.NO_OFFLINE_READING);
  }

  /** Runs the trial, unless a load in the same step has just failed, and records the finding. */
  CellFinding run() throws InterruptedException {
    List<CellFinding> earlier = context.found().cells;
    boolean loadFailed = Loads.hasLoad(shape) && earlier.get(earlier.size() - 1).failure() != null;
    CrashSeries crashes = new CrashSeries(context, shape, step, false);
    String failure =
        step.cell().crashes() && !loadFailed
            ? StepWork.failure(
                () -> crashes.run(context.spec(step.cell()).startingOften(), this::loseDisks))
            : null;
    CellFinding found =
        new CellFinding(step.name(), step.fork(), null, crashes.finding(), loss, failure);
    context.found().add(found);
    return found;
  }

  private void loseDisks(Cluster cluster)
      throws StartException, TrialException, IOException, InterruptedException {
    if (triesLosses(shape, step.cell())) {
      Path directory =
          Objects.requireNonNull(context.raw().file(step, "loss-appends.history").getParent());
      loss =
          new LossTrial(
                  cluster,
                  step.cell(),
                  shape,
                  Variants.loss(step.fork()),
                  directory,
                  context.seed())
              .run();
    }
  }
}
