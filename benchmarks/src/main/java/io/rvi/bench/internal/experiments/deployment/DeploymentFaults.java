package io.rvi.bench.internal.experiments.deployment;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentFinding.Pauses;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentFinding.Trial;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentFinding.Victim;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentPlan;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentPlan.Event;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.audit.CheckedLoad;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.StopTheory;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.fault.Harm;
import io.rvi.bench.lab.fault.Injected;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Pauses and failures of one node at a time, each starting from spread leaders and full ISRs. */
record DeploymentFaults(
    Cluster cluster,
    TopicClients clients,
    Zones zones,
    CheckedLoad load,
    PartitionAvailability serving,
    Duration detection,
    Random random) {
  private static final String REMEDY = "lower ratePerSecond or deploymentTrials";

  /** A stall can begin late, when the failure is detected. */
  static final int DETECTIONS_WATCHED = 2;

  private static final long PAUSE_EVERY_NS = 1_000_000_000L;

  /** Pauses a node once in every second, at a random time so as not to lock onto any timer. */
  Pauses pauses(NodeId node, Duration pause, Duration length)
      throws StartException, TrialException, InterruptedException {
    TopicDescription before = settle("before the pauses");
    long fromNs = load.loop().elapsedNs();
    long untilNs = fromNs + length.toNanos();
    for (long secondNs = fromNs; secondNs < untilNs; secondNs += PAUSE_EVERY_NS) {
      // The second half stays free, so that two pauses never merge into a longer one.
      waitUntil(secondNs + random.nextLong(PAUSE_EVERY_NS / 2));
      Injected paused = Harm.pause(cluster, List.of(node));
      waitUntil(load.loop().elapsedNs() + pause.toNanos());
      Clusters.evidence(paused);
      paused.heal();
    }
    waitUntil(untilNs);
    load.requireRunning(REMEDY);
    return new Pauses(
        victim(before, node), fromNs, untilNs, !epochs(describe()).equals(epochs(before)));
  }

  /**
   * Injects a failure, and heals it when all partitions serve again or there is evidence that they
   * will not.
   */
  Trial failure(Event event, NodeId node, RecoveryWatch watch, boolean isStopPredicted)
      throws StartException, TrialException, InterruptedException {
    Victim victim = victim(settle("before " + event.label()), node);
    long fromNs = load.loop().elapsedNs();
    waitUntil(fromNs + random.nextLong(detection.toNanos()));
    load.faultBegins();
    long injectedNs = load.loop().elapsedNs();
    Injected fault =
        event == Event.ZONE_LOSS ? zones.lose(node) : Harm.kill(cluster, List.of(node));
    long watchedNs = injectedNs + DETECTIONS_WATCHED * detection.toNanos();
    waitUntil(watchedNs);
    Recovery recovery =
        watch.await(
            () -> allServedSince(watchedNs), StopTheory.predicted(isStopPredicted), Set.of(node));
    long healedNs = load.loop().elapsedNs();
    String evidence = Clusters.evidence(fault);
    fault.heal();
    load.requireRunning(REMEDY);
    if (recovery == Recovery.UNDECIDED) {
      throw new TrialException("after " + event.label() + ", " + RecoveryWatch.TOO_SLOW, null);
    }
    return new Trial(event, victim, fromNs, injectedNs, healedNs, evidence);
  }

  /**
   * Waits until nothing of the previous fault is left: no leader or epoch has changed for as long
   * as a failure is watched, and every partition serves.
   */
  TopicDescription settle(String when) throws TrialException, InterruptedException {
    long endNs = load.loop().elapsedNs() + LoadedCluster.LEVEL_MAX.toNanos();
    while (load.loop().elapsedNs() < endNs) {
      load.requireRunning(REMEDY);
      LoadedCluster.awaitLevel(cluster, clients.topic(), when);
      clients.spreadLeaders();
      TopicDescription first = describe();
      long quietNs = load.loop().elapsedNs() + DETECTIONS_WATCHED * detection.toNanos();
      waitUntil(quietNs);
      if (BoundedWait.until(() -> allServedSince(quietNs), LoadedCluster.SERVING_MAX)) {
        TopicDescription second = describe();
        if (epochs(second).equals(epochs(first))
            && second.partitions().stream().allMatch(DeploymentFaults::isWhole)) {
          return second;
        }
      }
    }
    throw new TrialException(
        "leaders and replicas did not settle "
            + when
            + "; raise failureDetection or lower ratePerSecond",
        null);
  }

  private boolean allServedSince(long timeNs) {
    return serving.allServedSince(timeNs, DeploymentPlan.stallThreshold(detection));
  }

  private static boolean isWhole(TopicDescription.Partition partition) {
    return partition.leader().isPresent() && partition.inSync().containsAll(partition.replicas());
  }

  private static List<Long> epochs(TopicDescription topic) {
    return topic.partitions().stream().map(TopicDescription.Partition::epoch).toList();
  }

  private TopicDescription describe() throws TrialException {
    return cluster
        .describe(clients.topic())
        .orElseThrow(() -> new TrialException("the topic cannot be described", null));
  }

  private static Victim victim(TopicDescription topic, NodeId node) {
    Map<Boolean, List<Integer>> leads =
        topic.partitions().stream()
            .collect(
                Collectors.partitioningBy(
                    one -> one.leader().equals(Optional.of(node)),
                    Collectors.mapping(
                        TopicDescription.Partition::partition, Collectors.toList())));
    return new Victim(
        node.value(), leads.getOrDefault(true, List.of()), leads.getOrDefault(false, List.of()));
  }

  private void waitUntil(long timeNs) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(timeNs - load.loop().elapsedNs());
  }
}
