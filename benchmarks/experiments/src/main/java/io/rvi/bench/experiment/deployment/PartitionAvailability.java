package io.rvi.bench.experiment.deployment;

import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Tells from a running load's operations whether all partitions are served. Not thread-safe. */
final class PartitionAvailability {
  private final OpenLoop loop;
  private final DeploymentPlan plan;

  /**
   * The index of the first append that may still be in flight. All earlier appends have completed.
   */
  private int firstOpen;

  PartitionAvailability(OpenLoop loop, DeploymentPlan plan) {
    this.loop = loop;
    this.plan = plan;
  }

  /**
   * Whether every partition has acknowledged an append that was due after {@code timeNs}, and no
   * append has been waiting for longer than {@code longWait}. The second condition is needed
   * because one producer can still be stuck after another has found the new leader.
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
