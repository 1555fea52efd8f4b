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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One repetition of cells that share a crash cluster: crashes, and then disk losses. */
final class CellTrial {
  private final TrialContext context;
  private final Shape shape;
  private final List<Cell> cells;
  private final int fork;
  private final LossSteps steps;
  private final Map<Cell, LossFinding> losses = new HashMap<>();
  private final Map<Cell, @Nullable String> lossFailures = new HashMap<>();

  /** The narrowest of the cells comes first. */
  CellTrial(TrialContext context, Shape shape, List<Cell> cells, int fork, LossSteps steps) {
    this.context = context;
    this.shape = shape;
    this.cells = List.copyOf(cells);
    this.fork = fork;
    this.steps = steps;
  }

  /** Disk losses start from the smallest acknowledging set, which only the protocol tells. */
  static boolean triesLosses(Shape shape, Cell cell) {
    return Loads.lossRecords(shape) > 0
        && cell.declaresProtocol()
        && !cell.has(Cell.Trait.NO_OFFLINE_READING);
  }

  /** Runs the trial, unless a load in the same step has just failed, and records the findings. */
  List<CellFinding> run() throws InterruptedException {
    List<CellFinding> earlier = context.found().cells;
    boolean loadFailed = Loads.hasLoad(shape) && earlier.get(earlier.size() - 1).failure() != null;
    boolean runs = cells.get(0).crashes() && !loadFailed;
    CrashSeries crashes = new CrashSeries(context, shape, cells, fork, false);
    String common =
        runs ? StepWork.failure(() -> crashes.run(spec -> spec, this::followCrashes)) : null;
    // A failure that leaves no count open, such as one in closing, is the widest cell's.
    List<Cell> failed =
        crashes.open().isEmpty() ? List.of(cells.get(cells.size() - 1)) : crashes.open();
    List<CellFinding> all = new ArrayList<>();
    for (Cell cell : cells) {
      String failure = failed.contains(cell) && common != null ? common : lossFailures.get(cell);
      if (runs && failure == null) {
        failure = StepWork.failure(() -> finishDiskLosses(cell));
      }
      all.add(
          new CellFinding(
              cell.name(), fork, null, crashes.finding(cell), losses.get(cell), failure));
    }
    all.forEach(context.found()::add);
    return all;
  }

  private void followCrashes(Cell cell, Cluster cluster) throws InterruptedException {
    lossFailures.put(cell, StepWork.failure(() -> loseDisks(cell, cluster)));
  }

  /** Disk losses destroy a cluster, so only the widest cell can use that of the crashes. */
  private void finishDiskLosses(Cell cell)
      throws StartException, TrialException, IOException, InterruptedException {
    if (triesLosses(shape, cell) && !losses.containsKey(cell)) {
      try (Cluster cluster = context.lab().start(context.spec(cell).startingOften())) {
        loseDisks(cell, cluster);
      }
    }
    LossFinding counted = losses.get(cell);
    if (counted != null && steps.replacesDisks(cell)) {
      try (Cluster cluster = context.lab().start(context.spec(cell).startingOften())) {
        losses.put(cell, lossTrial(cell, cluster).replaceDisks(counted));
      }
    }
  }

  private void loseDisks(Cell cell, Cluster cluster)
      throws StartException, TrialException, IOException, InterruptedException {
    if (triesLosses(shape, cell)) {
      losses.put(cell, lossTrial(cell, cluster).run(steps.revives(cell)));
    }
  }

  private LossTrial lossTrial(Cell cell, Cluster cluster) throws IOException {
    Path history = context.raw().file(new Step.CellStep(cell, fork), "loss-appends.history");
    Path directory = Objects.requireNonNull(history.getParent());
    return new LossTrial(cluster, cell, shape, steps.variant(), directory, context.seed());
  }
}
