package io.rvi.bench.experiment.outage;

import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.StepOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Spreads the outage trials over their clusters, and shuffles each cluster's events. */
final class OutageSteps {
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
            if (OutageEvents.has(own, scope, event)) {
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
}
