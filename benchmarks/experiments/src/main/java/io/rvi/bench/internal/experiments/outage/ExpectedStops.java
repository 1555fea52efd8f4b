package io.rvi.bench.internal.experiments.outage;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.internal.stored.plan.Predictions;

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
