package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.figures.CrashCounts;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.stored.plan.Layouts;
import io.rvi.bench.internal.stored.plan.Predictions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The deployment in which the replicas' machines also run ZooKeeper, and fail with it. */
public final class Colocation {
  private Colocation() {}

  /**
   * What a trial stores.
   *
   * @param crash null if the trial failed
   */
  public record Finding(
      String cell,
      int fork,
      int zooKeeperServers,
      @Nullable CrashFinding crash,
      @Nullable String failure) {}

  /** The largest odd ensemble that fits: an even one tolerates no more failures. */
  public static int servers(int machines) {
    return Layouts.zooKeeperServers(machines);
  }

  /**
   * The machine failures tolerated when ZooKeeper's machines fail first. Each takes a replica, and
   * replacing or evicting that replica needs ZooKeeper's majority.
   */
  public static int theory(Cell cell) {
    return Replication.of(cell) == Replication.IN_SYNC_SET
        ? Math.min(Predictions.tolerance(cell).writesResume(), servers(cell.replicas()) / 2)
        : Tolerance.NO_THEORY;
  }

  /** Such as {@code 4 machines, 3 with ZooKeeper}. */
  public static String machines(Cell cell) {
    int count = cell.replicas();
    return count + (count == 1 ? " machine, " : " machines, ") + servers(count) + " with ZooKeeper";
  }

  /** All trials of a run. */
  public static List<Finding> findings(RunData run) {
    return run.stored("tolerance", Finding.class);
  }

  /** The trials of a cell that did not fail. */
  public static List<CrashFinding> crashes(RunData run, Cell cell) {
    return findings(run).stream()
        .filter(found -> found.cell().equals(cell.name()))
        .map(Finding::crash)
        .filter(Objects::nonNull)
        .toList();
  }

  /** The fewest machine failures that a trial of the cell tolerated, beside theory. */
  public static Tolerance tolerance(RunData run, Cell cell) {
    return CrashCounts.of(crashes(run, cell), theory(cell), "not measured; see colocatedReplicas");
  }
}
