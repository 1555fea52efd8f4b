package io.rvi.bench.analysis;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import java.util.Map;
import java.util.stream.Collectors;

/** Determines which of a plan's cells share a cluster while they are under load. */
public record SharedClusters(Plan plan) {

  /** Returns a key that is equal for cells that can share a cluster or its JVMs. */
  public Cell clusterOf(Cell cell) {
    if (hasOneServerJvm(cell)) {
      return new Cell(
          cell.backend(), 1, Flush.NONE, cell.recordBytes(), cell.topology(), Map.of(), false);
    }
    if (needsOwnSize(cell)) {
      return cell;
    }
    return new Cell(
        cell.backend(),
        1,
        renewsNodes(cell) || sharesJvms(cell) || Pairing.isShortened(plan)
            ? Flush.NONE
            : cell.flush(),
        cell.recordBytes(),
        cell.topology(),
        cell.settings(),
        false);
  }

  /**
   * Whether a cell's cluster must have exactly as many nodes as the cell has replicas. Several
   * partitions would spread over all nodes of a larger one, and some backends put every topic on
   * every node.
   */
  public boolean needsOwnSize(Cell cell) {
    return Layouts.of(plan.loadSpec()).partitions() > 1 || cell.has(Cell.Trait.NO_PLACEMENT);
  }

  /**
   * Whether all nodes of a cell's backend share one server JVM under load. They do not in a plan
   * with a rate sweep, which reuses the JVMs and measures without turns.
   */
  public boolean hasOneServerJvm(Cell cell) {
    return cell.topology() == Topology.SHARED
        && !Pairing.isInOneJvm(plan)
        && plan.rate() == null
        && Loads.hasShortTurns(plan.loadSpec());
  }

  /**
   * Whether {@code guest} can run in the JVMs of a cell that was under load. This requires that a
   * saturation load has made the JVMs compile the code for high rates, and that links are not
   * delayed.
   */
  public boolean hosts(Cell loaded, Cell guest) {
    return Rules.of(plan).reusesLatencyJvms()
        && sharesJvms(loaded)
        && !loaded.has(Cell.Trait.NO_PLACEMENT)
        && Layouts.isSingle(plan.loadSpec())
        && !plan.loadSpec().saturation().isZero()
        && plan.loadSpec().linkDelay() == null
        && loaded.backend().equals(guest.backend())
        && loaded.recordBytes() == guest.recordBytes()
        && loaded.replicas() >= guest.replicas();
  }

  /** Whether any set of JVMs runs the loads of more than one flush class (fsync mode). */
  public boolean mixFlushClasses() {
    Repetitions repetitions = Repetitions.of(plan);
    return repetitions.sharesClusters()
        && plan.cells().stream()
            .filter(cell -> repetitions.loads(cell) && !hasOneServerJvm(cell))
            .collect(
                Collectors.groupingBy(
                    this::clusterOf, Collectors.mapping(Cell::flush, Collectors.toSet())))
            .values()
            .stream()
            .anyMatch(flushes -> flushes.size() > 1);
  }

  /** Whether the flush classes run one after another in the same JVMs. */
  private boolean renewsNodes(Cell cell) {
    return Rules.of(plan).renewsNodes()
        && cell.topology() != Topology.EMBEDDED
        && !cell.has(Cell.Trait.EXTERNAL);
  }

  /**
   * Whether a cell's nodes share their JVMs with other nodes. A new JVM needs minutes of warm-up,
   * whereas a second node in a warm JVM needs almost none.
   */
  public boolean sharesJvms(Cell cell) {
    return Rules.of(plan).sharesJvms()
        && cell.topology().hasLocalProcesses()
        && !Pairing.isInOneJvm(plan)
        && !cell.has(Cell.Trait.NEEDS_OWN_JVM)
        && !cell.has(Cell.Trait.EXTERNAL);
  }
}
