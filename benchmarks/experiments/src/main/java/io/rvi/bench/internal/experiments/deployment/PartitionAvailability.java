package io.rvi.bench.internal.experiments.deployment;

import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Tells from a running load's operations whether all partitions are served. For one thread. */
final class PartitionAvailability {
  private final OpenLoop loop;
  private final DeploymentPlan plan;

  /** All earlier appends have ended. */
  private int firstOpen;

  PartitionAvailability(OpenLoop loop, DeploymentPlan plan) {
    this.loop = loop;
    this.plan = plan;
  }

  /**
   * Whether every partition has acknowledged an append that was due after a time, and none has been
   * waiting for long. One producer can still be stuck when another has found the new leader.
   */
  boolean allServedSince(long timeNs, Duration longWait) {
    OperationLog operations = loop.operations();
    while (firstOpen < operations.size() && operations.outcome(firstOpen) != Outcome.TIMED_OUT) {
      firstOpen++;
    }
    if (firstOpen < operations.size()
        && loop.elapsedNs() - operations.intendedNs(firstOpen) > longWait.toNanos()) {
      return false;
    }
    Set<Integer> served = new HashSet<>();
    for (int i = operations.size() - 1; i >= 0 && operations.intendedNs(i) > timeNs; i--) {
      if (operations.outcome(i) == Outcome.COMMITTED) {
        served.add(plan.partition(i));
      }
    }
    return served.size() == plan.partitions();
  }
}
