package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Replication;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The deployment in which ZooKeeper runs on the replicas' machines, so that a machine failure takes
 * down both.
 */
final class Colocation {
  private Colocation() {}

  /**
   * The stored result of one trial.
   *
   * @param crash null if the trial failed
   */
  public record Finding(
      String cell,
      int fork,
      int zooKeeperServers,
      @Nullable CrashFinding crash,
      @Nullable String failure) {}

  /**
   * Returns the size of the largest odd ensemble that fits on the machines, up to five servers. An
   * even size would tolerate no more failures than the odd size below it.
   */
  public static int servers(int machines) {
    return Layouts.zooKeeperServers(machines);
  }

  /**
   * Returns how many machine failures a cell tolerates in theory, if the machines with ZooKeeper
   * servers fail first. Each machine failure also takes down a replica. Replacing or evicting that
   * replica needs a ZooKeeper majority.
   */
  public static int theory(Cell cell) {
    return Replication.of(cell) == Replication.IN_SYNC_SET
        ? Math.min(Predictions.tolerance(cell).writesResume(), servers(cell.replicas()) / 2)
        : Predictions.NO_THEORY;
  }

  /** Describes a cell's machines, such as {@code 4 machines, 3 with ZooKeeper}. */
  public static String machines(Cell cell) {
    int count = cell.replicas();
    return count + (count == 1 ? " machine, " : " machines, ") + servers(count) + " with ZooKeeper";
  }

  /** Returns the findings of all colocated trials of a run. */
  public static List<Finding> findings(RunData run) {
    return run.stored("tolerance", Finding.class);
  }

  /** Returns the crash findings of a cell, omitting trials that failed. */
  public static List<CrashFinding> crashes(RunData run, Cell cell) {
    return findings(run).stream()
        .filter(found -> found.cell().equals(cell.name()))
        .map(Finding::crash)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns the fewest machine failures that any trial of the cell tolerated, with the number that
   * theory predicts.
   */
  public static Tolerance tolerance(RunData run, Cell cell) {
    return CrashCounts.of(crashes(run, cell), theory(cell), "not measured; see colocatedReplicas");
  }
}
