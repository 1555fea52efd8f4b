package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.experiments.tolerance.CrashedTopic.Crash;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.fault.Health;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose nodes are killed while its topics are under load. It knows which nodes are down,
 * and whether the trial can still decide anything.
 */
final class CrashedCluster {
  /** How long a cluster may take to keep up. Cold JVMs on an idle machine need a few seconds. */
  private static final Duration KEEP_UP_MAX = Duration.ofSeconds(30);

  private static final Duration BETWEEN_DESCRIPTIONS = Duration.ofMillis(100);

  /** Healthy load after a recovery, so that the next kill does not cut its outage short. */
  private static final Duration SETTLE = Duration.ofMillis(300);

  final Machines machines;

  /** The narrowest first. Each topic's replicas include those of the topic before it. */
  final List<CrashedTopic> topics;

  final Random random;
  private final List<NodeId> down = new ArrayList<>();
  private final Set<CrashedTopic> counted = new HashSet<>();
  private @Nullable String undecided;

  CrashedCluster(Machines machines, List<CrashedTopic> topics, long seed) {
    this.machines = machines;
    this.topics = List.copyOf(topics);
    this.random = new Random(seed);
  }

  Cluster cluster() {
    return machines.cluster();
  }

  /** A topic's running replicas, in the order of their ids. */
  List<NodeId> alive(CrashedTopic topic) {
    return topic.replicas.stream().filter(node -> !down.contains(node)).toList();
  }

  /** Why the trial cannot give any further count; null while it can. */
  @Nullable String undecided() {
    return undecided;
  }

  /** Why a topic has no count; null if it has one, or can still get one. */
  @Nullable String undecided(CrashedTopic topic) {
    return counted.contains(topic) ? null : undecided;
  }

  /** Records that a topic has its count, which later trouble with other topics does not undo. */
  void count(CrashedTopic topic) {
    counted.add(topic);
  }

  /**
   * Waits until the running replicas of some topics are in sync and keep up with the load, all at
   * the same time. Theory says nothing about a crash in any other state: a replica that is out of
   * sync has already failed.
   *
   * @return their leaders; empty if that state was not reached, which leaves the trial undecided
   */
  Optional<Map<CrashedTopic, NodeId>> awaitReady(List<CrashedTopic> some)
      throws InterruptedException {
    BooleanSupplier allKeepUp = () -> some.stream().allMatch(topic -> topic.loaded.keepsUp());
    long endNs = System.nanoTime() + KEEP_UP_MAX.toNanos();
    while (BoundedWait.until(allKeepUp, Duration.ofNanos(endNs - System.nanoTime()))
        && System.nanoTime() - endNs < 0) {
      Map<CrashedTopic, NodeId> leaders = new HashMap<>();
      for (CrashedTopic topic : some) {
        topic.leaderIfReady(alive(topic)).ifPresent(leader -> leaders.put(topic, leader));
      }
      if (leaders.size() == some.size() && allKeepUp.getAsBoolean()) {
        return Optional.of(leaders);
      }
      Thread.sleep(BETWEEN_DESCRIPTIONS.toMillis());
    }
    undecided =
        "the cluster did not keep up with its load before a kill; reduce other work, or raise"
            + " failureDetection";
    return Optional.empty();
  }

  /**
   * Kills nodes at once, and waits for evidence on whether the watched topics resume their writes.
   *
   * @return the crash of each topic that had a replica on one of the nodes
   */
  Map<CrashedTopic, Crash> kill(List<NodeId> nodes, Collection<CrashedTopic> watched)
      throws TrialException, InterruptedException {
    Map<CrashedTopic, Crash> crashes = kill(nodes);
    long killedNs = System.nanoTime();
    // Watching for a stop takes CPU time, so the recoveries that are timed come first.
    for (CrashedTopic topic :
        watched.stream().sorted(Comparator.comparing(this::isStopPredicted)).toList()) {
      Crash crash = crashes.get(topic);
      if (crash != null && undecided == null) {
        Crash seen = topic.watch(crash, isStopPredicted(topic));
        crashes.put(topic, seen);
        if (seen.recovery() == Recovery.UNDECIDED) {
          undecided = RecoveryWatch.TOO_SLOW;
        } else if (seen.resumed()) {
          Duration took = Duration.ofNanos(System.nanoTime() - killedNs);
          topics.forEach(other -> other.watch.allowFor(took));
        }
      }
    }
    if (crashes.values().stream().anyMatch(Crash::resumed)) {
      Thread.sleep(SETTLE.toMillis());
    }
    return crashes;
  }

  private Map<CrashedTopic, Crash> kill(List<NodeId> nodes) throws TrialException {
    Map<CrashedTopic, Long> times = new LinkedHashMap<>();
    for (CrashedTopic topic : topics) {
      if (!Collections.disjoint(topic.replicas, nodes)) {
        times.put(topic, topic.nowNs());
        topic.loaded.faultBegins();
      }
    }
    down.addAll(nodes);
    String proof = machines.kill(nodes);
    Map<CrashedTopic, Crash> crashes = new LinkedHashMap<>();
    times.forEach(
        (topic, atNs) -> crashes.put(topic, new Crash(nodes, down(topic), atNs, null, proof)));
    return crashes;
  }

  private int down(CrashedTopic topic) {
    return topic.replicas.size() - alive(topic).size();
  }

  private boolean isStopPredicted(CrashedTopic topic) {
    int theory = machines.theory(topic.cell);
    return theory != Tolerance.NO_THEORY && down(topic) > theory;
  }

  /** Restarts every node that is down. */
  void restart() throws StartException, InterruptedException {
    machines.restart(List.copyOf(down));
    down.clear();
  }

  /** Restarts every node that is down. Unless all replicas catch up, the trial is undecided. */
  boolean heal() throws StartException, InterruptedException {
    restart();
    topics.stream()
        .map(topic -> new Health(cluster(), topic.name).await(LoadedCluster.LEVEL_MAX))
        .filter(Optional::isPresent)
        .findFirst()
        .flatMap(why -> why)
        .ifPresent(
            why -> undecided = "replicas did not catch up after a restart: " + Fleet.redact(why));
    return undecided == null;
  }

  /** A topic's running replicas other than its leader. */
  List<NodeId> followers(CrashedTopic topic, @Nullable NodeId leader) {
    return alive(topic).stream().filter(node -> !node.equals(leader)).toList();
  }

  NodeId pick(List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
