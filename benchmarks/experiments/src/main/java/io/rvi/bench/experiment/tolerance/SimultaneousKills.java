package io.rvi.bench.experiment.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds the number of simultaneous crashes at which writes stop. Each round kills several replicas
 * at once, checks whether writes resume, and restarts the replicas. The search starts at the number
 * that theory predicts, and moves up if writes resume or down if they do not.
 */
final class SimultaneousKills {
  private final CrashedCluster scene;
  private final boolean withLeader;
  private final List<PendingCrowd> crowds = new ArrayList<>();

  SimultaneousKills(CrashedCluster scene, boolean withLeader) {
    this.scene = scene;
    this.withLeader = withLeader;
  }

  void run() throws TrialException, InterruptedException, StartException {
    int most = scene.cell.replicas() - 1;
    int theory = scene.machines.theory(scene.cell);
    int size = Math.min(Math.max(theory, 1), most);
    boolean resumed = kill(size);
    int step = resumed ? 1 : -1;
    for (int next = size + step; next >= 1 && next <= most; next += step) {
      if (scene.undecided() != null || kill(next) != resumed) {
        break;
      }
    }
    if (scene.undecided() == null) {
      // Kill the remaining replicas, so that every record that is read back has survived a restart.
      var unused = scene.kill(scene.alive(), false);
    }
  }

  /** Kills this many replicas and returns whether writes resumed. */
  private boolean kill(int size) throws TrialException, InterruptedException, StartException {
    Optional<NodeId> leader = scene.awaitReady();
    if (leader.isEmpty()) {
      return false;
    }
    List<NodeId> followers = new ArrayList<>(scene.followers(leader.get()));
    Collections.shuffle(followers, scene.random);
    List<NodeId> victims = new ArrayList<>(withLeader ? List.of(leader.get()) : List.of());
    victims.addAll(followers.subList(0, size - victims.size()));
    Crash crash = scene.kill(victims, true);
    if (scene.undecided() == null) {
      crowds.add(new PendingCrowd(crash, scene.nowNs()));
      var unused = scene.heal();
    }
    return crash.resumed();
  }

  List<CrashFinding.Crowd> findings(OperationLog operations) {
    return crowds.stream()
        .map(
            crowd ->
                new CrashFinding.Crowd(
                    crowd.crash().nodes(),
                    withLeader,
                    crowd.crash().atNs() / 1_000_000,
                    crowd.crash().resumed(),
                    crowd.crash().outageNs(operations, crowd.untilNs()),
                    crowd.crash().proof()))
        .toList();
  }

  private record PendingCrowd(Crash crash, long untilNs) {}
}
