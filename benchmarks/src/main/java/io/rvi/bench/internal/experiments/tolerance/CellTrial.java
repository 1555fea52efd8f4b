package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.analysis.Loads;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One repetition of a cell: crashes and then disk losses, on a fresh cluster. */
final class CellTrial {
  private final TrialContext context;
  private final Shape shape;
  private final Step.CellStep step;

  private @Nullable CrashFinding crash;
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
    String failure =
        step.cell().crashes() && !loadFailed ? StepWork.failure(this::injectFailures) : null;
    CellFinding found = new CellFinding(step.name(), step.fork(), null, crash, loss, failure);
    context.found().add(found);
    return found;
  }

  private void injectFailures()
      throws StartException, TrialException, IOException, InterruptedException {
    Cell cell = step.cell();
    try (Cluster cluster = context.lab().start(context.spec(cell).startingOften())) {
      CrashTrial.Result crashed =
          new CrashTrial(
                  new Machines(cluster, false),
                  cell,
                  shape,
                  Variants.crash(step.fork(), cell.replicas()),
                  context.raw().file(step, "crash.history"),
                  context.seed())
              .run();
      crash = crashed.finding();
      crashed.load().files().write(context.raw(), step, "crash", killsNs(crashed.finding()));
      if (triesLosses(shape, cell)) {
        Path directory =
            Objects.requireNonNull(context.raw().file(step, "loss-appends.history").getParent());
        loss =
            new LossTrial(
                    cluster, cell, shape, Variants.loss(step.fork()), directory, context.seed())
                .run();
      }
    }
  }

  /** When replicas were killed, nanoseconds after the begin of the load. */
  private static List<Long> killsNs(CrashFinding found) {
    Stream<Long> together =
        found.crowds() == null
            ? Stream.of()
            : found.crowds().stream().map(CrashFinding.Crowd::atMs);
    return Stream.concat(found.kills().stream().map(CrashFinding.Kill::atMs), together)
        .map(atMs -> atMs * 1_000_000)
        .toList();
  }
}
