package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.fault.Health;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.StopTheory;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose nodes are killed while its topic is under load. It tracks which nodes are down,
 * and whether the trial can still produce a result.
 */
final class CrashedCluster {
  static final String TOPIC = "crash";

  /**
   * How long to wait for a cluster to keep up with its load. Cold JVMs on an idle machine need a
   * few seconds.
   */
  private static final Duration KEEP_UP_MAX = Duration.ofSeconds(30);

  private static final Duration BETWEEN_DESCRIPTIONS = Duration.ofMillis(100);

  /**
   * How long the load runs undisturbed after a recovery, so that the next kill does not cut short
   * the measurement of the previous outage.
   */
  private static final Duration SETTLE = Duration.ofMillis(300);

  final Machines machines;

  final Cell cell;
  final LoadedCluster loaded;
  final Random random;
  private final RecoveryWatch watch;
  private final List<NodeId> down = new ArrayList<>();
  private @Nullable String undecided;

  CrashedCluster(
      Machines machines, Cell cell, LoadedCluster loaded, Duration resumeMax, long seed) {
    this.machines = machines;
    this.cell = cell;
    this.loaded = loaded;
    this.random = new Random(seed);
    this.watch = new RecoveryWatch(machines.cluster(), TOPIC, resumeMax);
  }

  Cluster cluster() {
    return machines.cluster();
  }

  long nowNs() {
    return loaded.loop().elapsedNs();
  }

  /** The running replicas, in the order of their ids. */
  List<NodeId> alive() {
    return cluster().nodes().stream().filter(node -> !down.contains(node)).sorted().toList();
  }

  /**
   * Returns why the trial cannot determine the number of tolerated crashes, or null if it still
   * can.
   */
  @Nullable String undecided() {
    return undecided;
  }

  /**
   * Waits until the running replicas are in sync and keep up with the load. The theoretical crash
   * tolerance applies only in that state, because a replica that is out of sync already counts as
   * failed.
   *
   * @return the leader; empty if that state was not reached, which leaves the trial undecided
   */
  Optional<NodeId> awaitReady() throws InterruptedException {
    long endNs = System.nanoTime() + KEEP_UP_MAX.toNanos();
    while (BoundedWait.until(loaded::keepsUp, Duration.ofNanos(endNs - System.nanoTime()))
        && System.nanoTime() - endNs < 0) {
      Optional<NodeId> leader = leaderIfReady(alive());
      if (leader.isPresent()) {
        return leader;
      }
      Thread.sleep(BETWEEN_DESCRIPTIONS.toMillis());
    }
    undecided =
        loaded
            .refusal()
            .orElse(
                "the cluster did not keep up with its load before a kill; reduce other work, or raise failureDetection");
    return Optional.empty();
  }

  private Optional<NodeId> leaderIfReady(List<NodeId> alive) {
    return cluster()
        .describe(TOPIC)
        .map(described -> described.partitions().get(LoadedCluster.PARTITION))
        .filter(partition -> partition.inSync().containsAll(alive))
        // Checking the in-sync set is not enough, because a majority protocol lists a voter in that
        // set even before the voter has opened its replica.
        .filter(partition -> partition.replicaStates().size() == alive.size())
        .flatMap(TopicDescription.Partition::leader)
        .filter(alive::contains)
        .filter(unused -> loaded.keepsUp());
  }

  /**
   * Kills the nodes simultaneously. If {@code isWatched}, waits for evidence of whether writes
   * resume.
   */
  Crash kill(List<NodeId> nodes, boolean isWatched) throws TrialException, InterruptedException {
    long atNs = nowNs();
    loaded.faultBegins();
    down.addAll(nodes);
    String proof = machines.kill(nodes);
    return new Crash(nodes, down.size(), atNs, isWatched ? awaitRecovery() : null, proof);
  }

  private Recovery awaitRecovery() throws TrialException, InterruptedException {
    // Count only appends sent from now on, because a killed replica may have acknowledged earlier
    // ones.
    long downNs = nowNs();
    int theory = machines.theory(cell);
    StopTheory stop = StopTheory.predicted(theory != Predictions.NO_THEORY && down.size() > theory);
    Recovery recovery = watch.await(() -> loaded.loop().committedSince(downNs), stop, Set.of());
    loaded.requireRunning();
    if (recovery == Recovery.UNDECIDED) {
      undecided = RecoveryWatch.TOO_SLOW;
    } else if (recovery == Recovery.RESUMED) {
      Thread.sleep(SETTLE.toMillis());
    }
    return recovery;
  }

  /** Restarts every node that is down. */
  void restart() throws StartException, InterruptedException {
    machines.restart(List.copyOf(down));
    down.clear();
  }

  /**
   * Restarts every node that is down, and returns whether the trial can continue. The trial becomes
   * undecided unless all replicas catch up.
   */
  boolean heal() throws StartException, InterruptedException {
    restart();
    new Health(cluster(), TOPIC)
        .await(LoadedCluster.LEVEL_MAX)
        .ifPresent(
            why -> undecided = "replicas did not catch up after a restart: " + Fleet.redact(why));
    return undecided == null;
  }

  /** The running replicas other than the leader. */
  List<NodeId> followers(@Nullable NodeId leader) {
    return alive().stream().filter(node -> !node.equals(leader)).toList();
  }

  NodeId pick(List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
