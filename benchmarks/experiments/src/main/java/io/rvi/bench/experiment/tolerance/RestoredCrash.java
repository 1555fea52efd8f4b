package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.Predictions;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills and restarts one replica before a trial starts to count the crashes that the cluster
 * tolerates. This lets the trial measure several stalls on one cluster, each starting with all
 * replicas up.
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

  /**
   * Whether a trial begins by killing and restarting a replica. That step is skipped if one crash
   * is expected to stop writes, because there would be no stall to measure.
   */
  static boolean precedes(CrashVariant variant, Cell cell, StallTiming stalls) {
    int theory = Predictions.tolerance(cell).writesResume();
    return stalls != StallTiming.NONE
        && variant == CrashVariant.IN_TURN_LEADER_FIRST
        && (theory == Predictions.NO_THEORY ? cell.replicas() >= 3 : theory > 0);
  }

  /**
   * Returns how long to watch the cluster after a follower's crash. This is longer than the failure
   * detection time, because the stall may not begin until the crash is detected.
   */
  static Duration watched(Cell cell) {
    return CellSettings.failureDetection(cell).multipliedBy(2);
  }

  /**
   * Kills and restarts the replica, and returns whether the cluster has fully recovered. If writes
   * stopped, the cluster has shown that it tolerates no crash, and no further kills are needed.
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
    // After a leader kill there is no need to wait, because the new leader's first acknowledgement
    // has ended the stall.
    boolean isReady = ofLeader || scene.awaitReady().isPresent();
    untilNs = scene.nowNs();
    return isReady && scene.heal();
  }

  /** Returns the finding of the kill, or empty if no replica was killed. */
  Optional<CrashFinding.Kill> finding(OperationLog operations) {
    return Optional.ofNullable(crash)
        .map(one -> one.asKill(ofLeader, one.outageNs(operations, untilNs)));
  }
}
