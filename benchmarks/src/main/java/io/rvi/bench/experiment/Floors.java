package io.rvi.bench.experiment;

import io.rvi.api.Flush;
import io.rvi.bench.lab.link.Delay;
import io.rvi.bench.load.floor.FloorSpec;
import java.util.List;
import java.util.Optional;

/** Which floor lies under which cell. */
final class Floors {
  private Floors() {}

  /** The floor under a cell. */
  static FloorSpec under(Cell cell) {
    return of(Replication.of(cell), cell.replicas(), cell.flush(), cell.recordBytes());
  }

  /** The delay between a baseline's nodes; a single node has no links. */
  static Optional<Delay> delay(FloorSpec spec, Shape shape) {
    return spec.replicas() > 1 ? shape.delay() : Optional.empty();
  }

  /** The name of a baseline's findings in the latency experiment. */
  static String name(FloorSpec spec, Shape shape) {
    return spec.name() + (delay(spec, shape).isPresent() ? "-delayed" : "");
  }

  /** The name of a baseline's findings with slow followers. */
  static String name(FloorSpec spec, SlowLevel level) {
    return spec.name() + "-" + level.label();
  }

  /** Whether the baseline ran over the cell's links; older bundles never delayed it. */
  static boolean sameLinks(Cell cell, Shape shape, Findings findings) {
    String name = name(under(cell), shape);
    return shape.delay(cell).isEmpty()
        || findings.floors().stream().anyMatch(found -> found.floor().equals(name));
  }

  /** The successful runs of a cell's baseline in the latency experiment. */
  static List<FloorFinding> measured(Cell cell, Shape shape, Findings findings) {
    String name = sameLinks(cell, shape, findings) ? name(under(cell), shape) : under(cell).name();
    return findings.floors().stream()
        .filter(found -> found.floor().equals(name) && found.failure() == null)
        .toList();
  }

  /** The floor of a kind of replication. */
  static FloorSpec of(Replication replication, int replicas, Flush flush, int recordBytes) {
    int acks = replication == Replication.IN_SYNC_SET ? replicas - 1 : replicas / 2;
    return new FloorSpec(replicas, acks, flush, recordBytes);
  }
}
