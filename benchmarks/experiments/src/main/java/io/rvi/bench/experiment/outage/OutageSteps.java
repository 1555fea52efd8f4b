package io.rvi.bench.experiment.outage;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.StepOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Decides which events each cluster of the outage experiment meets, and in which order. */
public final class OutageSteps {
  static final Set<OutageEvent> BESIDES_KILLS =
      Set.of(OutageEvent.LEADER_PAUSED, OutageEvent.LEADER_STOP, OutageEvent.ROLLING_RESTART);

  /**
   * The maximum number of trials per cluster for a fault that blocks writes until it is healed. The
   * number is low because each such trial runs until its timeout.
   */
  private static final int OF_WHAT_DOES_NOT_RESUME = 3;

  private OutageSteps() {}

  static List<Step> of(Plan plan, StepOrder order) {
    OutagePlan own = plan.outages();
    if (own == null) {
      return List.of();
    }
    int forks = own.cells().stream().mapToInt(OutagePlan.Scope::clusters).max().orElse(0);
    return order.repeated(
        forks,
        own.cells(),
        (scope, fork) -> {
          int trials =
              scope.trials() / scope.clusters()
                  + (fork < scope.trials() % scope.clusters() ? 1 : 0);
          int firstFork = firstFork(own, scope);
          List<OutageEvent> events = new ArrayList<>();
          for (OutageEvent event : OutageEvent.values()) {
            if (has(own, scope, event)) {
              int count = firstFork == 0 ? trialsOf(event, trials) : trials;
              events.addAll(Collections.nCopies(count, event));
            }
          }
          return fork < scope.clusters()
              ? List.of(new Step.OutageStep(scope.cell(), firstFork + fork, order.shuffled(events)))
              : List.of();
        });
  }

  /**
   * Returns the number of a scope's first cluster. A scope is a group of trials of one cell that
   * has its own clusters. A cell can have several scopes, and its clusters are numbered
   * consecutively across them.
   */
  private static int firstFork(OutagePlan plan, OutagePlan.Scope scope) {
    return plan.cells().subList(0, plan.cells().indexOf(scope)).stream()
        .filter(earlier -> earlier.cell().equals(scope.cell()))
        .mapToInt(OutagePlan.Scope::clusters)
        .sum();
  }

  /**
   * Returns how many trials an event type gets, given the usual number of trials. Fewer trials are
   * needed for the control, which has no fault, and for events whose verdict matters more than
   * their duration, such as losing one of three ZooKeeper servers, which has no visible effect. A
   * rolling restart also needs fewer, because each trial stops every replica.
   */
  private static int trialsOf(OutageEvent event, int trials) {
    return switch (event) {
      case NONE, LEADER_CUT_OFF, ZOOKEEPER_SERVER_LOST, ROLLING_RESTART -> (trials + 2) / 3;
      case QUORUM_AND_FOLLOWER_LOST -> Math.min(trials, OF_WHAT_DOES_NOT_RESUME);
      default -> trials;
    };
  }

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
