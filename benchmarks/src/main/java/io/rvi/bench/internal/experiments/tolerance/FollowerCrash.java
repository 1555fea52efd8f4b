package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.internal.cell.CellSettings;
import io.rvi.bench.internal.experiments.tolerance.CrashedTopic.Crash;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills one follower and restores it, before a trial kills the leader first. Both stalls then come
 * from the same cluster with all of its replicas.
 */
final class FollowerCrash {
  private final CrashedCluster scene;
  private final List<CrashedTopic> timed;
  private final Map<CrashedTopic, Long> untilNs = new HashMap<>();
  private final Map<CrashedTopic, Crash> crashes = new HashMap<>();

  FollowerCrash(CrashedCluster scene, CrashVariant variant) {
    this.scene = scene;
    this.timed =
        scene.topics.stream()
            .filter(topic -> !scene.machines.hostZooKeeper() && precedes(variant, topic.cell))
            .toList();
  }

  /** There is no stall to time where writes stop. */
  static boolean precedes(CrashVariant variant, Cell cell) {
    int theory = Predictions.tolerance(cell).writesResume();
    return variant == CrashVariant.IN_TURN_LEADER_FIRST
        && (theory == Tolerance.NO_THEORY ? cell.replicas() >= 3 : theory > 0);
  }

  /**
   * Returns the topics that are whole again. One whose writes stopped has shown that it tolerates
   * no crash, and needs no further kills.
   */
  List<CrashedTopic> run() throws TrialException, StartException, InterruptedException {
    if (timed.isEmpty()) {
      return scene.topics;
    }
    Optional<Map<CrashedTopic, NodeId>> leaders = scene.awaitReady(timed);
    if (leaders.isEmpty()) {
      return List.of();
    }
    NodeId victim = victim(leaders.get().values());
    Map<CrashedTopic, Crash> all = scene.kill(List.of(victim), timed);
    List<CrashedTopic> going = new ArrayList<>(scene.topics);
    all.forEach(
        (topic, crash) -> {
          if (!victim.equals(leaders.get().get(topic))) {
            crashes.put(topic, crash);
          }
          if (!crash.resumed()) {
            going.remove(topic);
          }
          if (crash.recovery() == Recovery.STOPPED) {
            scene.count(topic);
          }
        });
    return scene.undecided() == null && !going.isEmpty() && restore(going) ? going : List.of();
  }

  /** Spares the topics that cannot survive a kill and, unless one has moved, all leaders. */
  private NodeId victim(Collection<NodeId> leaders) {
    List<NodeId> candidates = new ArrayList<>(timed.get(0).replicas);
    scene.topics.stream()
        .filter(topic -> !timed.contains(topic))
        .forEach(topic -> candidates.removeAll(topic.replicas));
    List<NodeId> followers = candidates.stream().filter(node -> !leaders.contains(node)).toList();
    return scene.pick(followers.isEmpty() ? candidates : followers);
  }

  private boolean restore(List<CrashedTopic> going) throws StartException, InterruptedException {
    // A stall may only begin when the crash is detected.
    for (Map.Entry<CrashedTopic, Crash> one : crashes.entrySet()) {
      CrashedTopic topic = one.getKey();
      long detectionNs = CellSettings.failureDetection(topic.cell).toNanos();
      TimeUnit.NANOSECONDS.sleep(one.getValue().atNs() + 2 * detectionNs - topic.nowNs());
    }
    boolean isReady = scene.awaitReady(going).isPresent();
    going.forEach(topic -> untilNs.put(topic, topic.nowNs()));
    return isReady && scene.heal();
  }

  /** Null if none of the topic's followers was killed. */
  CrashFinding.@Nullable Kill finding(CrashedTopic topic, OperationLog operations) {
    Crash crash = crashes.get(topic);
    return crash == null ? null : crash.asKill(false, operations, untilNs.getOrDefault(topic, 0L));
  }
}
