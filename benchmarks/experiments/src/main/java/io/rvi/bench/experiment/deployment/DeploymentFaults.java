package io.rvi.bench.experiment.deployment;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Pauses;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Trial;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Victim;
import io.rvi.bench.experiment.deployment.DeploymentPlan.Event;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.trial.BacklogCheck;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.StopTheory;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Injects pauses and failures into one node or zone at a time. Before each failure or series of
 * pauses, it waits until all ISRs are full and tries to spread the leaders evenly.
 */
record DeploymentFaults(
    ZonedCluster zoned,
    CheckedLoad load,
    PartitionAvailability serving,
    BacklogCheck pace,
    Duration detection,
    Random random) {
  private static final String REMEDY = "lower ratePerSecond or deploymentTrials";

  /**
   * How long to observe a failure, as a multiple of the failure detection time. A stall might not
   * begin until the failure is detected.
   */
  static final int DETECTIONS_WATCHED = 2;

  /**
   * How long to wait for leadership to return to the preferred leaders. Some backends never move it
   * back, so each trial records the actual leaders.
   */
  private static final Duration PREFERRED_LEADERS_MAX = Duration.ofSeconds(20);

  private static final long PAUSE_EVERY_NS = 1_000_000_000L;

  /**
   * Pauses a node once in every second, at a random time so that the pauses do not synchronize with
   * any timer.
   */
  Pauses pauses(NodeId node, Duration pause, Duration length)
      throws StartException, TrialException, InterruptedException {
    TopicDescription before = settle("before the pauses");
    long fromNs = load.loop().elapsedNs();
    long untilNs = fromNs + length.toNanos();
    for (long secondNs = fromNs; secondNs < untilNs; secondNs += PAUSE_EVERY_NS) {
      // No pause starts in the second half of a period, so that two pauses never merge into a
      // longer one.
      waitUntil(secondNs + random.nextLong(PAUSE_EVERY_NS / 2));
      // Time the pause from the pause request to the resume request, so that round trips to a
      // remote host do not lengthen it.
      long pausedNs = load.loop().elapsedNs();
      Injected paused = FaultInjector.pause(zoned.cluster(), List.of(node));
      waitUntil(pausedNs + pause.toNanos() / 2);
      Clusters.evidence(paused);
      waitUntil(pausedNs + pause.toNanos());
      paused.heal();
    }
    waitUntil(untilNs);
    load.requireRunning(REMEDY);
    return new Pauses(
        victim(before, List.of(node)), fromNs, untilNs, !epochs(describe()).equals(epochs(before)));
  }

  /**
   * Injects a failure, and heals it when all partitions serve again or there is evidence that they
   * will not.
   */
  Trial failure(Event event, List<NodeId> nodes, RecoveryWatch watch, boolean isStopPredicted)
      throws StartException, TrialException, InterruptedException {
    Victim victim = victim(settle("before " + event.label()), nodes);
    long fromNs = load.loop().elapsedNs();
    waitUntil(fromNs + random.nextLong(detection.toNanos()));
    load.faultBegins();
    long injectedNs = load.loop().elapsedNs();
    Injected fault =
        event == Event.ZONE_LOSS
            ? zoned.zones().lose(nodes)
            : FaultInjector.kill(zoned.cluster(), nodes);
    long watchedNs = injectedNs + DETECTIONS_WATCHED * detection.toNanos();
    waitUntil(watchedNs);
    Recovery recovery =
        watch.await(
            () -> allServedSince(watchedNs),
            StopTheory.predicted(isStopPredicted),
            Set.copyOf(nodes));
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
   * Waits until the cluster has settled after its start or the previous fault. It has settled when
   * every partition serves, the cluster keeps up with its load, and no leader or epoch has changed
   * for two failure detection times.
   */
  private TopicDescription settle(String when)
      throws StartException, TrialException, InterruptedException {
    long startNs = load.loop().elapsedNs();
    String complaint = "";
    while (load.loop().elapsedNs() - startNs < LoadedCluster.LEVEL_MAX.toNanos()) {
      load.requireRunning(REMEDY);
      zoned.level(when);
      awaitZooKeeper();
      TopicDescription first = describe();
      long quietNs = load.loop().elapsedNs() + DETECTIONS_WATCHED * detection.toNanos();
      waitUntil(quietNs);
      if (!BoundedWait.until(() -> allServedSince(quietNs), LoadedCluster.SERVING_MAX)) {
        complaint = "some partitions did not accept writes promptly";
        continue;
      }
      TopicDescription second = describe();
      long nowNs = load.loop().elapsedNs();
      if (!pace.isKept(load.loop().operations(), nowNs)) {
        complaint = "it did not keep up with its load";
      } else if (!epochs(second).equals(epochs(first))
          || !second.partitions().stream().allMatch(DeploymentFaults::isWhole)) {
        complaint = "leaders or in-sync replicas kept changing";
      } else if (second.partitions().stream().allMatch(DeploymentFaults::hasPreferredLeader)
          || nowNs - startNs > PREFERRED_LEADERS_MAX.toNanos()) {
        return second;
      }
    }
    throw new TrialException(
        "the cluster did not settle "
            + when
            + ": "
            + complaint
            + "; raise failureDetection or lower ratePerSecond",
        null);
  }

  /**
   * Waits until all ZooKeeper servers are back. The ensemble would lose its quorum if another zone
   * failed before the server of the previously failed zone had rejoined.
   */
  private void awaitZooKeeper() throws StartException {
    Optional<ZooKeeperEnsemble> ensemble = zoned.cluster().zooKeeper();
    if (ensemble.isPresent()) {
      ensemble.get().awaitServers();
    }
  }

  private boolean allServedSince(long timeNs) {
    return serving.allServedSince(timeNs, DeploymentPlan.stallThreshold(detection));
  }

  private static boolean isWhole(TopicDescription.Partition partition) {
    return partition.leader().isPresent() && partition.inSync().containsAll(partition.replicas());
  }

  private static boolean hasPreferredLeader(TopicDescription.Partition partition) {
    return partition.leader().equals(Optional.of(partition.replicas().get(0)));
  }

  private static List<Long> epochs(TopicDescription topic) {
    return topic.partitions().stream().map(TopicDescription.Partition::epoch).toList();
  }

  private TopicDescription describe() throws TrialException {
    return zoned
        .cluster()
        .describe(zoned.clients().topic())
        .orElseThrow(() -> new TrialException("the topic cannot be described", null));
  }

  private static Victim victim(TopicDescription topic, List<NodeId> nodes) {
    Map<Boolean, List<Integer>> leads =
        topic.partitions().stream()
            .collect(
                Collectors.partitioningBy(
                    one -> one.leader().filter(nodes::contains).isPresent(),
                    Collectors.mapping(
                        TopicDescription.Partition::partition, Collectors.toList())));
    return new Victim(
        nodes.get(0).value(),
        leads.getOrDefault(true, List.of()),
        leads.getOrDefault(false, List.of()));
  }

  private void waitUntil(long timeNs) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(timeNs - load.loop().elapsedNs());
  }
}
