package io.rvi.bench.trial;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The services and settings that every trial receives.
 *
 * @param work an existing directory on the file system of the nodes' data
 * @param tuning applies the run's JVM and service settings to a cluster
 */
public record TrialContext(
    Lab lab,
    Path work,
    UnaryOperator<ClusterSpec> tuning,
    RawFiles raw,
    long seed,
    FindingsLog found,
    TrialProgress phases) {
  /** Returns the spec of the cluster to start for a cell. */
  public ClusterSpec spec(Cell cell) {
    return tuning.apply(CellCluster.spec(cell));
  }

  /** Returns the cluster spec for measuring latency, with short pauses and leaders that stay. */
  public ClusterSpec steadySpec(Cell cell) {
    return Topics.withOwnBalancing(spec(cell).withShortPauses(), Duration.ZERO);
  }

  /** Returns the path of one of a trial's raw files. */
  public Path file(Plan.Extra trial, String name) {
    try {
      return raw.file(new Step.CellStep(trial.cell(), trial.fork()), name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a trial's finding to the bundle as JSON. */
  public void store(Plan.Extra trial, Record finding) {
    try {
      Files.writeString(file(trial, trial.experiment() + ".json"), RunFiles.write(finding));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The memory budget of the machines that run the trial's clusters. */
  public MemoryBudget memory() {
    return MemoryBudget.of(lab.testbed().fleet());
  }
}
