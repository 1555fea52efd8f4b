package io.rvi.bench.experiment;

import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One repetition of a cell: its load, unless that is a step of its own, and then crashes and disk
 * losses on a fresh cluster.
 */
final class CellTrial {
  private final Lab lab;
  private final UnaryOperator<ClusterSpec> tuning;
  private final RawFiles raw;
  private final Shape shape;
  private final Step.CellStep step;
  private final long seed;

  private @Nullable CrashFinding crash;
  private @Nullable LossFinding loss;

  CellTrial(
      Lab lab,
      UnaryOperator<ClusterSpec> tuning,
      RawFiles raw,
      Shape shape,
      Step.CellStep step,
      long seed) {
    this.lab = lab;
    this.tuning = tuning;
    this.raw = raw;
    this.shape = shape;
    this.step = step;
    this.seed = seed;
  }

  /** Runs the trial; whatever fails is in the finding. */
  CellFinding run() throws InterruptedException {
    CellFinding found =
        shape.hasLoad()
            ? new LatencyRun(raw, shape, Step.LoadStep.of(List.of(step.cell()), step.fork()), seed)
                .run(lab, tuning)
                .get(0)
            : new CellFinding(step.name(), step.fork(), null, null, null, null);
    if (!step.cell().crashes() || found.failure() != null) {
      return found;
    }
    String failure = StepWork.failure(this::injectFailures);
    return new CellFinding(step.name(), step.fork(), found.load(), crash, loss, failure);
  }

  private void injectFailures()
      throws StartException, TrialException, IOException, InterruptedException {
    Cell cell = step.cell();
    try (Cluster cluster = lab.start(tuning.apply(CellCluster.spec(cell)).startingOften())) {
      CrashTrial.Result crashed =
          new CrashTrial(
                  cluster,
                  cell,
                  shape,
                  CrashVariant.of(step.fork(), cell.replicas()),
                  raw.file(step, "crash.history"),
                  seed)
              .run();
      crash = crashed.finding();
      new LoadFiles(crashed.load(), crashed.startEpochMs(), crashed.finding().killsNs())
          .write(raw, step, "crash");
      if (shape.lossRecordsOrZero() > 0) {
        Path directory = Objects.requireNonNull(raw.file(step, "loss-appends.history").getParent());
        loss =
            new LossTrial(cluster, cell, shape, LossVariant.of(step.fork()), directory, seed).run();
      }
    }
  }
}
