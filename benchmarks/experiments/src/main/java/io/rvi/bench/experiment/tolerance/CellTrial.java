package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One repetition of a cell: crashes, and then disk losses. */
final class CellTrial {
  private final TrialContext context;
  private final LoadSpec loadSpec;
  private final Cell cell;
  private final int fork;
  private final LossSteps steps;
  private @Nullable LossFinding loss;

  CellTrial(TrialContext context, LoadSpec loadSpec, Cell cell, int fork, LossSteps steps) {
    this.context = context;
    this.loadSpec = loadSpec;
    this.cell = cell;
    this.fork = fork;
    this.steps = steps;
  }

  /**
   * Whether a cell gets a disk-loss trial. The trial starts from the smallest set of replicas that
   * can acknowledge a record, which is known only if the backend declares its protocol.
   */
  static boolean triesLosses(LoadSpec loadSpec, Cell cell) {
    return Loads.lossRecords(loadSpec) > 0
        && cell.declaresProtocol()
        && !cell.has(Cell.Trait.NO_OFFLINE_READING);
  }

  /** Runs the trial, unless a load in the same step has just failed, and records the finding. */
  CellFinding run(StallTiming stalls) throws InterruptedException {
    List<CellFinding> earlier = context.found().cells;
    boolean loadFailed =
        Loads.hasLoad(loadSpec) && earlier.get(earlier.size() - 1).failure() != null;
    CrashSeries crashes = new CrashSeries(context, loadSpec, cell, fork, false, stalls);
    String failure = cell.crashes() && !loadFailed ? StepWork.failure(() -> run(crashes)) : null;
    CellFinding found = new CellFinding(cell.name(), fork, null, crashes.finding(), loss, failure);
    context.found().add(found);
    return found;
  }

  /** Runs the trial with all nodes in this JVM, and returns the finding without recording it. */
  CellFinding runHalted() throws InterruptedException {
    CrashSeries crashes =
        new CrashSeries(context, loadSpec, cell, fork, false, StallTiming.THREE_LEADERS);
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
    if (triesLosses(loadSpec, cell)) {
      loss = lossTrial(cluster).run(steps.revives(cell));
    }
  }

  private LossTrial lossTrial(Cluster cluster) throws IOException {
    Path history = context.raw().file(new Step.CellStep(cell, fork), "loss-appends.history");
    Path directory = Objects.requireNonNull(history.getParent());
    return new LossTrial(cluster, cell, loadSpec, steps.variant(), directory, context.seed());
  }
}
