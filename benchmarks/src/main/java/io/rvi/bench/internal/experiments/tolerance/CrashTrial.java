package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.LogClient;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.CrashVariant;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;

/**
 * Kills replicas under load, in turn or at once, and checks after each kill whether writes resume.
 * Then restarts all of them and reads the whole log back.
 */
public record CrashTrial(
    Machines machines, Cell cell, Shape shape, CrashVariant variant, Path historyFile, long seed) {
  private static final String TOPIC = "crash";

  /** The trial stops the load itself; this bounds one that went wrong. */
  private static final Duration LOAD_MAX = Duration.ofMinutes(3);

  /** What the trial showed, and the load that it was computed from. */
  public record Result(CrashFinding finding, LoadedCluster.Ended load) {}

  /** Runs it on a cluster whose nodes are all up. */
  public Result run() throws TrialException, InterruptedException, StartException, IOException {

    Cluster cluster = machines.cluster();
    LoadedCluster.Load load = new LoadedCluster.Load(shape.ratePerSecond(), LOAD_MAX);
    try (LogClient client = cluster.connect("crash", Map.of());
        LoadedCluster loaded = new LoadedCluster(cluster, client, cell, TOPIC, load, historyFile)) {
      CrashScene scene = new CrashScene(machines, loaded, cell, shape, TOPIC, new Random(seed));
      KillSequence sequence = new KillSequence(scene, variant == CrashVariant.IN_TURN_LEADER_FIRST);
      KillCrowds crowds = new KillCrowds(scene, variant == CrashVariant.AT_ONCE_WITH_LEADER);
      OpenLoop loop = loaded.loop();
      LoadedCluster.awaitAck(loop, 0, "writes did not begin");
      scene.settle();
      if (Variants.atOnce(variant)) {
        crowds.run(loop);
      } else {
        sequence.run(loop);
      }
      long restartNs = loop.elapsedNs();
      machines.restart(cluster.nodes());
      LoadedCluster.awaitAck(
          loop, restartNs, "writes did not resume after all replicas were restarted");
      long restartedMs = (loop.elapsedNs() - restartNs) / 1_000_000;
      LoadedCluster.Ended ended = loaded.end();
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
              sequence.refusal()),
          ended);
    }
  }
}
