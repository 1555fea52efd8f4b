package io.rvi.bench.experiment.outage;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Predictions;

/** Predicts from a cell's declared protocol which events stop writes until they are healed. */
final class ExpectedStops {
  private ExpectedStops() {}

  static boolean after(OutageEvent event, Cell cell) {
    boolean takesReplica =
        event.takesTheLeader()
            || event == OutageEvent.FOLLOWER_KILL
            || event == OutageEvent.CONTROLLER_KILL;
    boolean toleratesNone = cell.replicas() == 1 || Predictions.tolerance(cell).writesResume() == 0;
    return event == OutageEvent.QUORUM_AND_FOLLOWER_LOST || (takesReplica && toleratesNone);
  }
}
