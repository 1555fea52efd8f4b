package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.internal.cell.CellSettings;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Kills one follower and restores it, before a trial kills the leader first. Both stalls then come
 * from the same cluster with all of its replicas.
 */
final class FollowerCrash {
  private final CrashedCluster scene;
  private CrashedCluster.@Nullable Crash crash;
  private long untilNs;

  FollowerCrash(CrashedCluster scene) {
    this.scene = scene;
  }

  /** There is no stall to time where writes stop. */
  static boolean precedes(CrashVariant variant, Cell cell) {
    int theory = Predictions.tolerance(cell).writesResume();
    return variant == CrashVariant.IN_TURN_LEADER_FIRST
        && (theory == Tolerance.NO_THEORY ? cell.replicas() >= 3 : theory > 0);
  }

  /** Returns whether writes resumed and the cluster is whole again. */
  boolean run() throws TrialException, StartException, InterruptedException {
    Optional<NodeId> leader = scene.awaitReady();
    if (leader.isEmpty()) {
      return false;
    }
    crash = scene.killAndWatch(List.of(scene.pick(scene.followers(leader.get()))));
    if (!crash.resumed()) {
      return false;
    }
    // A stall may only begin when the crash is detected.
    long detectedNs = crash.atNs() + 2 * CellSettings.failureDetection(scene.cell).toNanos();
    TimeUnit.NANOSECONDS.sleep(detectedNs - scene.nowNs());
    boolean isReady = scene.awaitReady().isPresent();
    untilNs = scene.nowNs();
    return isReady && scene.heal();
  }

  /** Null if no follower was killed. */
  CrashFinding.@Nullable Kill finding(OperationLog operations) {
    return crash == null ? null : crash.asKill(false, operations, untilNs);
  }
}
