package io.rvi.bench.experiment.tolerance;

import io.rvi.api.LogClient;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Kills replicas under load, one after another or all at once, and checks after each kill whether
 * writes resume. Then restarts all of them and reads every log back.
 */
public record CrashTrial(
    Machines machines,
    Cell cell,
    LoadSpec loadSpec,
    CrashVariant variant,
    long seed,
    StallTiming stalls) {

  /** A safety limit on the load's duration. A trial normally stops the load earlier. */
  private static final Duration LOAD_MAX = Duration.ofMinutes(20);

  /** The trial's finding, and the load from which the finding was computed. */
  public record Result(CrashFinding finding, LoadedCluster.Ended load) {}

  /** Runs the trial on a cluster whose nodes are all up. They are all up again afterwards. */
  public Result run(Path historyFile)
      throws TrialException, InterruptedException, StartException, IOException {
    Cluster cluster = machines.cluster();
    long fittingS = (long) (OpenLoopPlan.OPERATIONS_MAX / 2.0 / loadSpec.ratePerSecond());
    CheckedLoad.Schedule load =
        new CheckedLoad.Schedule(
            loadSpec.ratePerSecond(), Duration.ofSeconds(Math.min(LOAD_MAX.toSeconds(), fittingS)));
    try (LogClient client = cluster.connect("topics", Map.of());
        LoadedCluster loaded =
            new LoadedCluster(cluster, client, cell, CrashedCluster.TOPIC, load, historyFile)) {
      CrashedCluster scene = new CrashedCluster(machines, cell, loaded, loadSpec.resumeMax(), seed);
      return restartAndRead(scene, kill(scene));
    }
  }

  private record Kills(
      HealthyGap healthy,
      List<RestoredCrash> leaders,
      RestoredCrash follower,
      KillSequence sequence,
      SimultaneousKills crowds) {}

  private Kills kill(CrashedCluster scene)
      throws TrialException, InterruptedException, StartException {
    Kills kills =
        new Kills(
            new HealthyGap(scene),
            Stream.generate(() -> new RestoredCrash(scene, true))
                .limit(stalls.restoredLeaders)
                .toList(),
            new RestoredCrash(scene, false),
            new KillSequence(scene, variant == CrashVariant.IN_TURN_LEADER_FIRST),
            new SimultaneousKills(scene, variant == CrashVariant.AT_ONCE_WITH_LEADER));
    boolean isWhole = true;
    if (!machines.hostZooKeeper() && RestoredCrash.precedes(variant, cell, stalls)) {
      isWhole = kills.healthy().run();
      for (RestoredCrash leader : kills.leaders()) {
        isWhole = isWhole && leader.run();
      }
      isWhole = isWhole && kills.follower().run();
    }
    if (Variants.atOnce(variant)) {
      kills.crowds().run();
    } else if (isWhole) {
      kills.sequence().run();
    }
    return kills;
  }

  private Result restartAndRead(CrashedCluster scene, Kills kills)
      throws TrialException, InterruptedException, StartException, IOException {
    long restartNs = scene.nowNs();
    scene.restart();
    // Skip the wait if the cluster was too slow for the trial to give a result, because an
    // overloaded cluster may not catch up until its load stops.
    if (scene.undecided() == null) {
      LoadedCluster.awaitAck(
          scene.loaded.loop(),
          restartNs,
          "writes did not resume after all replicas were restarted");
    }
    long tookMs = (scene.nowNs() - restartNs) / 1_000_000;
    LoadedCluster.Ended ended = scene.loaded.end();
    requireRead(ended.audit());
    OperationLog operations = ended.load().operations();
    CrashFinding finding =
        new CrashFinding(
            kills.sequence().findings(operations, restartNs, stalls),
            ended.audit(),
            ended.load().counts(),
            tookMs,
            variant,
            seed,
            kills.crowds().findings(operations),
            kills.sequence().refusal(),
            kills.follower().finding(operations).orElse(null),
            loadSpec.ratePerSecond(),
            scene.undecided(),
            null,
            kills.leaders().stream().flatMap(one -> one.finding(operations).stream()).toList(),
            kills.healthy().lengthNs(operations));
    return new Result(finding, ended);
  }

  /**
   * Fails the trial if the log could not be read back. A read that timed out shows neither that
   * records are lost nor that they are safe.
   */
  private static void requireRead(AckAudit audit) throws TrialException {
    if (audit.unavailable() > 0 && audit.violations().isEmpty()) {
      throw new TrialException(
          audit.unavailable() + " acknowledged records could not be read back after the restart",
          null);
    }
  }
}
