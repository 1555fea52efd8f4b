package io.rvi.bench.experiment.outage;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import java.util.Set;

/** Decides which events each cluster of the outage experiment meets. */
public final class OutageEvents {
  static final Set<OutageEvent> BESIDES_KILLS =
      Set.of(OutageEvent.LEADER_PAUSED, OutageEvent.LEADER_STOP, OutageEvent.ROLLING_RESTART);

  private OutageEvents() {}

  /** Whether an event is selected for a cell and can happen to its cluster. */
  static boolean has(OutagePlan plan, OutagePlan.Scope scope, OutageEvent event) {
    return (plan.events() == null || plan.events().contains(event))
        && (scope.events() == null || scope.events().contains(event))
        && appliesTo(event, scope.cell());
  }

  /** Whether an event can happen to a cell's cluster. */
  public static boolean appliesTo(OutageEvent event, Cell cell) {
    if (isUntimed(event, cell)) {
      return false;
    }
    boolean zooKeeper = cell.declaration().zooKeeper();
    return switch (event) {
      case NONE, LEADER_KILL, LEADER_STOP -> true;
      case FOLLOWER_KILL, ROLLING_RESTART -> cell.replicas() > 1;
      case LEADER_ISOLATED, LEADER_CUT_OFF ->
          cell.replicas() > 1 && !cell.has(Cell.Trait.NO_LINK_FAULTS);
      case CONTROLLER_KILL, ZOOKEEPER_SERVER_LOST, ZOOKEEPER_QUORUM_LOST -> zooKeeper;
      case QUORUM_AND_FOLLOWER_LOST -> zooKeeper && cell.replicas() > 1;
      case LEADER_PAUSED -> cell.topology() != Topology.EMBEDDED;
    };
  }

  /**
   * Whether an event is skipped because the cell's failure detection time cannot be set. Such
   * trials would be long, and their results could not be compared with those of other cells.
   */
  private static boolean isUntimed(OutageEvent event, Cell cell) {
    return cell.has(Cell.Trait.FIXED_DETECTION) && BESIDES_KILLS.contains(event);
  }
}
