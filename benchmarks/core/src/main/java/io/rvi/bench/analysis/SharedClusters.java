package io.rvi.bench.analysis;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import java.util.stream.Collectors;

/** Determines which of a plan's cells share a cluster while they are under load. */
public record SharedClusters(Plan plan) {

  /**
   * Returns a key that is equal for cells that can share a cluster or its JVMs. Cells with several
   * partitions cannot share: their partitions would spread over all nodes of the cell with the most
   * replicas, and the idle partitions of other cells would use CPU time. Cells of a backend that
   * puts every topic on every node cannot share either.
   */
  public Cell clusterOf(Cell cell) {
    if (Layouts.of(plan.loadSpec()).partitions() > 1 || cell.has(Cell.Trait.NO_PLACEMENT)) {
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
            .filter(repetitions::loads)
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
        && cell.topology() == Topology.PROCESSES
        && !Pairing.isInOneJvm(plan)
        && !cell.has(Cell.Trait.NEEDS_OWN_JVM)
        && !cell.has(Cell.Trait.EXTERNAL);
  }
}
