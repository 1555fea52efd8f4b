package io.rvi.bench.analysis.internal.stored.plan;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LoadScope;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What each repetition of a cell consists of: load, crashes, or both.
 *
 * @param usual fresh clusters per cell, 1 or more
 * @param shape how each is measured
 * @param scope which cells are loaded, and how often; null for all of them, as often as usual
 * @param crashedOnce the flush classes that only the first repetition crashes
 */
public record Repetitions(
    int usual, Shape shape, @Nullable LoadScope scope, Set<Flush> crashedOnce) {

  /** The repetitions of a plan. */
  public static Repetitions of(Plan plan) {
    // A crash leaves the page cache intact, so further flush classes only confirm the first.
    Set<Flush> further =
        plan.cells().stream()
            .filter(cell -> Rules.of(plan).crashesEveryFlushClass() && cell.crashes())
            .map(Cell::flush)
            .distinct()
            .skip(1)
            .collect(Collectors.toSet());
    return new Repetitions(plan.repetitions(), plan.shape(), plan.load(), further);
  }

  /** Fresh clusters of the cell that has most. */
  public int most() {
    return Math.max(usual, scope == null ? 0 : scope.repetitions());
  }

  /** Fresh clusters of a cell that has a part under load. */
  public int underLoad() {
    return scope == null ? usual : scope.repetitions();
  }

  /** Whether a cell has a part under load at all. */
  public boolean loads(Cell cell) {
    return Loads.hasLoad(shape) && (scope == null || scope.cells().contains(cell.name()));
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

  /**
   * Whether baselines surround this repetition's loads. Where loads are repeated more often than
   * usual, the usual number of repetitions have them, spread evenly over the run.
   */
  public boolean hasBaselines(int fork) {
    int loads = underLoad();
    return usual >= loads
        || IntStream.range(0, usual).anyMatch(i -> fork == (2 * i + 1) * loads / (2 * usual));
  }

  /** Whether this repetition kills the cell's replicas. */
  public boolean crashes(Cell cell, int fork) {
    return cell.crashes() && fork < (crashedOnce.contains(cell.flush()) ? 1 : usual);
  }

  /** Whether loads are steps of their own, in which replica counts share a cluster. */
  public boolean sharesClusters() {
    return shape.rounds() != null;
  }

  /** A step with only the crashes that this repetition has. */
  public Step.CellStep step(Step.CellStep step) {
    Cell cell = step.cell();
    return new Step.CellStep(withCrashes(cell, crashes(cell, step.fork())), step.fork());
  }

  /**
   * How a step is measured: without load where this repetition has none, or has it in another step.
   */
  public Shape shape(Step.CellStep step) {
    return loads(step.cell(), step.fork()) && !sharesClusters()
        ? shape
        : Loads.withMeasured(shape, Duration.ZERO);
  }

  /** The same cell with or without replicas that are killed. */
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
