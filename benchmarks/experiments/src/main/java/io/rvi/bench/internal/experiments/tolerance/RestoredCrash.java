package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.internal.cell.CellSettings;
import io.rvi.bench.internal.stored.plan.Predictions;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills one replica and restores it, before the kills that give the count. Every stall then comes
 * from the same cluster with all of its replicas.
 */
final class RestoredCrash {
  private final CrashedCluster scene;
  private final boolean ofLeader;
  private @Nullable Crash crash;
  private long untilNs;

  RestoredCrash(CrashedCluster scene, boolean ofLeader) {
    this.scene = scene;
    this.ofLeader = ofLeader;
  }

  /** There is no stall to time where writes stop. */
  static boolean precedes(CrashVariant variant, Cell cell) {
    int theory = Predictions.tolerance(cell).writesResume();
    return variant == CrashVariant.IN_TURN_LEADER_FIRST
        && (theory == Tolerance.NO_THEORY ? cell.replicas() >= 3 : theory > 0);
  }

  /** How long a follower's crash is watched. Its stall may only begin when it is detected. */
  static Duration watched(Cell cell) {
    return CellSettings.failureDetection(cell).multipliedBy(2);
  }

  /**
   * Returns whether the cluster is whole again. If writes stopped, it has shown that it tolerates
   * no crash, and needs no further kills.
   */
  boolean run() throws TrialException, StartException, InterruptedException {
    Optional<NodeId> leader = scene.awaitReady();
    if (leader.isEmpty()) {
      return false;
    }
    NodeId victim = ofLeader ? leader.get() : scene.pick(scene.followers(leader.get()));
    crash = scene.kill(List.of(victim), true);
    if (!crash.resumed()) {
      return false;
    }
    if (!ofLeader) {
      TimeUnit.NANOSECONDS.sleep(crash.atNs() + watched(scene.cell).toNanos() - scene.nowNs());
    }
    // A new leader has ended the stall with its first acknowledgement.
    boolean isReady = ofLeader || scene.awaitReady().isPresent();
    untilNs = scene.nowNs();
    return isReady && scene.heal();
  }

  /** Empty if no replica was killed. */
  Optional<CrashFinding.Kill> finding(OperationLog operations) {
    return Optional.ofNullable(crash).map(one -> one.asKill(ofLeader, operations, untilNs));
  }
}
