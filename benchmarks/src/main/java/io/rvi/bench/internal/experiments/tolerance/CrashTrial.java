package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.LogClient;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.audit.CheckedLoad;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Kills replicas under load, in turn or at once, and checks after each kill whether writes resume.
 * Then restarts all of them and reads the whole log back.
 */
public record CrashTrial(
    Machines machines, Cell cell, Shape shape, CrashVariant variant, Path historyFile, long seed) {
  private static final String TOPIC = "crash";

  /** The trial stops the load itself; this bounds one that went wrong. */
  private static final Duration LOAD_MAX = Duration.ofMinutes(20);

  /** What the trial showed, and the load that it was computed from. */
  public record Result(CrashFinding finding, LoadedCluster.Ended load) {}

  /** Runs it on a cluster whose nodes are all up. They are all up again afterwards. */
  public Result run() throws TrialException, InterruptedException, StartException, IOException {
    return run(shape.ratePerSecond());
  }

  Result run(double ratePerSecond)
      throws TrialException, InterruptedException, StartException, IOException {
    Cluster cluster = machines.cluster();
    long fittingS = (long) (OpenLoopPlan.OPERATIONS_MAX / 2.0 / ratePerSecond);
    CheckedLoad.Schedule load =
        new CheckedLoad.Schedule(
            ratePerSecond, Duration.ofSeconds(Math.min(LOAD_MAX.toSeconds(), fittingS)));
    try (LogClient client = cluster.connect("crash", Map.of());
        LoadedCluster loaded = new LoadedCluster(cluster, client, cell, TOPIC, load, historyFile)) {
      CrashedCluster scene = new CrashedCluster(machines, loaded, cell, shape, TOPIC, seed);
      FollowerCrash follower = new FollowerCrash(scene);
      KillSequence sequence = new KillSequence(scene, variant == CrashVariant.IN_TURN_LEADER_FIRST);
      SimultaneousKills crowds =
          new SimultaneousKills(scene, variant == CrashVariant.AT_ONCE_WITH_LEADER);
      boolean timesFollower = !machines.hostZooKeeper() && FollowerCrash.precedes(variant, cell);
      if (Variants.atOnce(variant)) {
        crowds.run();
      } else if (!timesFollower || follower.run()) {
        sequence.run();
      }
      long restartNs = scene.nowNs();
      scene.restart();
      // An overloaded cluster may not catch up before its load stops.
      if (scene.undecided() == null) {
        LoadedCluster.awaitAck(
            loaded.loop(), restartNs, "writes did not resume after all replicas were restarted");
      }
      long restartedMs = (scene.nowNs() - restartNs) / 1_000_000;
      LoadedCluster.Ended ended = loaded.end();
      requireRead(ended.audit());
      OperationLog operations = ended.load().operations();
      return new Result(
          new CrashFinding(
              sequence.findings(operations, restartNs),
              ended.audit(),
              ended.load().counts(),
              restartedMs,
              variant,
              seed,
              crowds.findings(operations),
              sequence.refusal(),
              follower.finding(operations),
              ratePerSecond,
              scene.undecided(),
              null),
          ended);
    }
  }

  /** A read that timed out shows neither that records are lost nor that they are safe. */
  private static void requireRead(AckAudit audit) throws TrialException {
    if (audit.unavailable() > 0 && audit.violations().isEmpty()) {
      throw new TrialException(
          audit.unavailable() + " acknowledged records could not be read back after the restart",
          null);
    }
  }
}
