package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.TrialRunner;
import io.rvi.bench.internal.trial.LoadAudit;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Runs one cell of an experiment on a fresh cluster, using the same code as {@code rvi run}. */
final class TrialRun {
  private final Path base;
  private final String rawDir;

  /**
   * Creates a runner.
   *
   * @param base the parent of the clusters' data directories
   * @param rawDir the directory for the raw measurement files, with one subdirectory per trial
   */
  TrialRun(Path base, String rawDir) {
    this.base = base;
    this.rawDir = rawDir;
  }

  /**
   * Runs a cell and returns its complete results.
   *
   * @throws IllegalStateException if any part of the trial failed
   */
  CellFinding of(Cell cell, Shape shape) throws IOException, InterruptedException, StartException {
    Step.CellStep step = new Step.CellStep(cell, 0);
    Path raw = Files.createDirectories(Path.of(rawDir).toAbsolutePath());
    Path directory = Files.createTempDirectory(raw, step.name() + "-");
    try (Lab lab = Lab.open(base)) {
      CellFinding finding =
          new TrialRunner(
                  lab, base, UnaryOperator.identity(), (part, name) -> directory.resolve(name))
              .run(shape, step, 1);
      // A lost record is graver than a later failure of the trial.
      LoadFinding load = finding.load();
      if (load != null && load.audit() != null) {
        LoadAudit.requireRecords(load.audit());
      }
      if (finding.failure() != null) {
        throw new IllegalStateException(step.name() + ": " + finding.failure());
      }
      return finding;
    }
  }
}
