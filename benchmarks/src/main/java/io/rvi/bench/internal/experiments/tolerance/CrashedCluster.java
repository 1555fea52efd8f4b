package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.StopTheory;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.fault.Health;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A loaded cluster whose replicas are killed. It knows which are down, and whether the trial can
 * still decide anything.
 */
final class CrashedCluster {
  /** How long a cluster may take to keep up. Cold JVMs on an idle machine need a few seconds. */
  private static final Duration KEEP_UP_MAX = Duration.ofSeconds(30);

  private static final Duration BETWEEN_DESCRIPTIONS = Duration.ofMillis(100);

  /** Healthy load after a recovery, so that the next kill does not cut its outage short. */
  private static final Duration SETTLE = Duration.ofMillis(300);

  final Machines machines;
  final LoadedCluster loaded;
  final Cell cell;
  final String topic;
  final Random random;

  private final RecoveryWatch watch;
  private final List<NodeId> down = new ArrayList<>();
  private @Nullable String undecided;

  /** A kill, and what followed; {@code recovery} is null if nobody waited for one. */
  record Crash(List<NodeId> nodes, int down, long atNs, @Nullable Recovery recovery, String proof) {
    boolean resumed() {
      return recovery == Recovery.RESUMED;
    }

    /** The finding of a single kill, whose outage is watched until {@code untilNs}. */
    CrashFinding.Kill asKill(boolean ofLeader, OperationLog operations, long untilNs) {
      boolean isKnown = resumed() || recovery == Recovery.STOPPED;
      return new CrashFinding.Kill(
          nodes.get(0),
          ofLeader,
          down,
          atNs / 1_000_000,
          isKnown ? resumed() : null,
          outageNs(operations, untilNs),
          proof);
    }

    /** The longest gap between two acknowledgements; null unless writes resumed. */
    @Nullable Long outageNs(OperationLog operations, long untilNs) {
      return Outage.after(operations, atNs, untilNs)
          .filter(unused -> resumed())
          // Without a stall, the open gap after the last acknowledgement can be the longest.
          .flatMap(
              gap -> gap.ended() ? Optional.of(gap) : Outage.after(operations, atNs, gap.fromNs()))
          .filter(Outage::ended)
          .map(Outage::lengthNs)
          .orElse(null);
    }
  }

  CrashedCluster(
      Machines machines, LoadedCluster loaded, Cell cell, Shape shape, String topic, long seed) {
    this.machines = machines;
    this.loaded = loaded;
    this.cell = cell;
    this.topic = topic;
    this.random = new Random(seed);
    this.watch = new RecoveryWatch(loaded.cluster(), topic, shape.resumeMax());
  }

  Cluster cluster() {
    return loaded.cluster();
  }

  long nowNs() {
    return loaded.loop().elapsedNs();
  }

  /** The running replicas, in the order of their ids. */
  List<NodeId> alive() {
    return cluster().nodes().stream().filter(node -> !down.contains(node)).toList();
  }

  /** Why the trial cannot give a count; null while it can. */
  @Nullable String undecided() {
    return undecided;
  }

  /**
   * Waits until the running replicas are in sync and keep up with the load. Theory says nothing
   * about a crash in any other state: a replica that is out of sync has already failed.
   *
   * @return the leader; empty if that state was not reached, which leaves the trial undecided
   */
  Optional<NodeId> awaitReady() throws InterruptedException {
    long endNs = nowNs() + KEEP_UP_MAX.toNanos();
    while (BoundedWait.until(loaded::keepsUp, Duration.ofNanos(endNs - nowNs()))
        && nowNs() < endNs) {
      Optional<NodeId> leader =
          cluster()
              .describe(topic)
              .map(described -> described.partitions().get(LoadedCluster.PARTITION))
              .filter(partition -> partition.inSync().containsAll(alive()))
              // A majority protocol lists a voter that has not yet opened its replica.
              .filter(partition -> partition.replicaStates().size() == alive().size())
              .flatMap(TopicDescription.Partition::leader)
              .filter(alive()::contains);
      if (leader.isPresent() && loaded.keepsUp()) {
        return leader;
      }
      Thread.sleep(BETWEEN_DESCRIPTIONS.toMillis());
    }
    undecided =
        "the cluster did not keep up with its load before a kill; reduce other work, or raise"
            + " failureDetection";
    return Optional.empty();
  }

  /** Kills replicas at once, and waits for evidence on whether writes resume. */
  Crash killAndWatch(List<NodeId> nodes) throws TrialException, InterruptedException {
    Crash crash = kill(nodes);
    OpenLoop loop = loaded.loop();
    // A replica that was killed may have acknowledged an append sent before this.
    long downNs = nowNs();
    int theory = machines.theory(cell);
    boolean isStopPredicted = theory != Tolerance.NO_THEORY && down.size() > theory;
    Recovery recovery =
        watch.await(
            () -> loop.committedSince(downNs), StopTheory.predicted(isStopPredicted), Set.of());
    loaded.requireRunning();
    if (recovery == Recovery.UNDECIDED) {
      undecided = RecoveryWatch.TOO_SLOW;
    } else if (recovery == Recovery.RESUMED) {
      Thread.sleep(SETTLE.toMillis());
    }
    return new Crash(nodes, crash.down(), crash.atNs(), recovery, crash.proof());
  }

  /** Kills replicas at once. */
  Crash kill(List<NodeId> nodes) throws TrialException {
    long atNs = nowNs();
    loaded.faultBegins();
    down.addAll(nodes);
    return new Crash(nodes, down.size(), atNs, null, machines.kill(nodes));
  }

  /** Restarts every replica that is down. */
  void restart() throws StartException, InterruptedException {
    machines.restart(List.copyOf(down));
    down.clear();
  }

  /** Restarts every replica that is down. Unless all catch up, the trial is undecided. */
  boolean heal() throws StartException, InterruptedException {
    restart();
    new Health(cluster(), topic)
        .await(LoadedCluster.LEVEL_MAX)
        .ifPresent(
            why -> undecided = "replicas did not catch up after a restart: " + Fleet.redact(why));
    return undecided == null;
  }

  /** The running replicas other than the leader. */
  List<NodeId> followers(NodeId leader) {
    return alive().stream().filter(node -> !node.equals(leader)).toList();
  }

  NodeId pick(List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
