package io.rvi.bench.experiment.outage;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.run.PlanDraft;
import io.rvi.spi.Feature;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the user which outage events a backend skips, and why. */
final class SkippedEvents {
  private static final Set<OutageEvent> CUTS =
      Set.of(OutageEvent.LEADER_ISOLATED, OutageEvent.LEADER_CUT_OFF);

  private static final Set<OutageEvent> OF_ZOOKEEPER =
      Set.of(
          OutageEvent.CONTROLLER_KILL,
          OutageEvent.ZOOKEEPER_SERVER_LOST,
          OutageEvent.ZOOKEEPER_QUORUM_LOST,
          OutageEvent.QUORUM_AND_FOLLOWER_LOST);

  private static final Set<OutageEvent> OF_SERVERS =
      Set.of(
          OutageEvent.ZOOKEEPER_SERVER_LOST,
          OutageEvent.ZOOKEEPER_QUORUM_LOST,
          OutageEvent.QUORUM_AND_FOLLOWER_LOST);

  private SkippedEvents() {}

  static void note(PlanDraft draft, Cell cell, List<OutageEvent> wanted) {
    String cuts = labels(wanted, CUTS);
    if (!cuts.isEmpty() && cell.replicas() > 1) {
      draft.skips(cell.backend(), cuts, Feature.LINK_FAULTS);
    }
    String untimed = labels(wanted, OutageEvents.BESIDES_KILLS);
    if (!untimed.isEmpty() && cell.has(Cell.Trait.FIXED_DETECTION)) {
      draft.note(
          cell.backend()
              + " skips "
              + untimed
              + ": with a fixed detection time, only kills are timed");
    }
    String ofZooKeeper = labels(wanted, OF_ZOOKEEPER);
    if (ofZooKeeper.isEmpty() || cell.declaration().zooKeeper()) {
      return;
    }
    if (cell.has(Cell.Trait.CONTROLLERS)) {
      draft.note(cell.backend() + " skips " + ofZooKeeper + ": rvi does not kill its controllers");
    } else if (wanted.size() < OutageEvent.values().length) {
      draft.note(
          cell.backend() + " skips " + ofZooKeeper + ": it has no separate coordination service");
    }
  }

  /**
   * Returns the requested events. If ZooKeeper is external, omits the events that stop ZooKeeper
   * servers, because rvi cannot stop those servers.
   */
  static List<OutageEvent> withoutExternal(PlanDraft draft, List<OutageEvent> wanted) {
    String skipped = labels(wanted, OF_SERVERS);
    if (draft.config().ownsZooKeeper() || skipped.isEmpty()) {
      return wanted;
    }
    draft.note("outage skips " + skipped + ": rvi does not stop an external ZooKeeper");
    return wanted.stream().filter(event -> !OF_SERVERS.contains(event)).toList();
  }

  private static String labels(List<OutageEvent> wanted, Set<OutageEvent> among) {
    return wanted.stream()
        .filter(among::contains)
        .map(OutageEvent::label)
        .collect(Collectors.joining(", "));
  }
}
