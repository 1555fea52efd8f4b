package io.rvi.bench.plan;

import io.rvi.api.Flush;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides what each repetition of a cell consists of: a load, crashes, or both.
 *
 * @param usual the default number of fresh clusters per cell, 1 or more
 * @param loadSpec how each cluster is measured
 * @param scope which cells get a load, and how often; null if every cell gets a load {@code usual}
 *     times
 * @param crashedOnce the flush classes (fsync modes) whose cells are crashed only in the first
 *     repetition
 */
public record Repetitions(
    int usual, LoadSpec loadSpec, @Nullable LoadScope scope, Set<Flush> crashedOnce) {

  /** The repetitions of a plan. */
  public static Repetitions of(Plan plan) {
    // Every flush class after the first is crashed only once. A crash leaves the page cache intact,
    // so these classes only confirm the result of the first.
    Set<Flush> further =
        plan.cells().stream()
            .filter(cell -> Rules.of(plan).crashesEveryFlushClass() && cell.crashes())
            .map(Cell::flush)
            .distinct()
            .skip(1)
            .collect(Collectors.toSet());
    return new Repetitions(plan.repetitions(), plan.loadSpec(), plan.load(), further);
  }

  /** The highest number of repetitions that any cell has. */
  public int most() {
    return Math.max(usual, scope == null ? 0 : scope.repetitions());
  }

  /** The number of repetitions with a load, for the cells that get one. */
  public int underLoad() {
    return scope == null ? usual : scope.repetitions();
  }

  /** Whether any repetition puts the cell under load. */
  public boolean loads(Cell cell) {
    return Loads.hasLoad(loadSpec) && (scope == null || scope.cells().contains(cell.name()));
  }

  /** Whether a cell has this repetition. */
  public boolean has(Cell cell, int fork) {
    return (scope == null && !crashedOnce.contains(cell.flush()))
        ? fork < usual
        : loads(cell, fork) || crashes(cell, fork);
  }

  /** Whether this repetition puts the cell under load. */
  public boolean loads(Cell cell, int fork) {
    return loads(cell) && fork < underLoad();
  }

  /** Whether this repetition kills the cell's replicas. */
  public boolean crashes(Cell cell, int fork) {
    return cell.crashes() && fork < (crashedOnce.contains(cell.flush()) ? 1 : usual);
  }

  /**
   * Whether loads run as separate steps, in which cells of different replica counts share a
   * cluster.
   */
  public boolean sharesClusters() {
    return loadSpec.rounds() != null;
  }

  /**
   * Returns a copy of the step in which crashes are enabled only if its repetition includes
   * crashes.
   */
  public Step.CellStep step(Step.CellStep step) {
    Cell cell = step.cell();
    return new Step.CellStep(withCrashes(cell, crashes(cell, step.fork())), step.fork());
  }

  /**
   * Returns the load spec of a step. The load spec has no load if the step's repetition has no load
   * or runs the load in a separate step.
   */
  public LoadSpec loadSpec(Step.CellStep step) {
    return loads(step.cell(), step.fork()) && !sharesClusters()
        ? loadSpec
        : Loads.withMeasured(loadSpec, Duration.ZERO);
  }

  /** A copy of the cell with crash trials turned on or off. */
  public static Cell withCrashes(Cell c, boolean killed) {
    return new Cell(
        c.backend(),
        c.replicas(),
        c.flush(),
        c.recordBytes(),
        c.topology(),
        c.settings(),
        killed,
        c.declaration());
  }
}
