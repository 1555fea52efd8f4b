package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.StopTheory;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One cell's loaded topic in a crash trial. It has its own load, clock and history. */
final class CrashedTopic {
  final Cell cell;
  final String name;
  final List<NodeId> replicas;
  final LoadedCluster loaded;
  final RecoveryWatch watch;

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

  CrashedTopic(
      Cell cell, String name, List<NodeId> replicas, LoadedCluster loaded, Duration resumeMax) {
    this.cell = cell;
    this.name = name;
    this.replicas = replicas.stream().sorted().toList();
    this.loaded = loaded;
    this.watch = new RecoveryWatch(loaded.cluster(), name, replicas, resumeMax);
  }

  long nowNs() {
    return loaded.loop().elapsedNs();
  }

  /** Its leader, if these running replicas are in sync and keep up with the load. */
  Optional<NodeId> leaderIfReady(List<NodeId> alive) {
    return loaded
        .cluster()
        .describe(name)
        .map(described -> described.partitions().get(LoadedCluster.PARTITION))
        .filter(partition -> partition.inSync().containsAll(alive))
        // A majority protocol lists a voter that has not yet opened its replica.
        .filter(partition -> partition.replicaStates().size() == alive.size())
        .flatMap(TopicDescription.Partition::leader)
        .filter(alive::contains)
        .filter(unused -> loaded.keepsUp());
  }

  /** Waits for evidence on whether writes resume after a kill that has just taken effect. */
  Crash watch(Crash crash, boolean isStopPredicted) throws TrialException, InterruptedException {
    // A replica that was killed may have acknowledged an append sent before this.
    long downNs = nowNs();
    Recovery recovery =
        watch.await(
            () -> loaded.loop().committedSince(downNs),
            StopTheory.predicted(isStopPredicted),
            Set.of());
    loaded.requireRunning();
    return new Crash(crash.nodes(), crash.down(), crash.atNs(), recovery, crash.proof());
  }
}
