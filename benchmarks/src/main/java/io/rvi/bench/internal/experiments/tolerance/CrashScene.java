package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.Waiting;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Where replicas are killed under load.
 *
 * @param machines what a kill takes down
 * @param loaded the load on them
 * @param cell which cell it is of
 * @param shape how it is measured
 * @param topic the topic under load, of one partition
 * @param random picks among equals
 */
record CrashScene(
    Machines machines, LoadedCluster loaded, Cell cell, Shape shape, String topic, Random random) {

  /** Healthy load around each kill, so that its outage stands out. */
  private static final Duration SETTLE = Duration.ofMillis(300);

  Cluster cluster() {
    return loaded.cluster();
  }

  /** The leader, waited for while an election may be under way. */
  NodeId leader() throws TrialException, InterruptedException {
    boolean known =
        Waiting.until(() -> cluster().leader(topic, 0).isPresent(), LoadedCluster.SERVING_MAX);
    return cluster()
        .leader(topic, 0)
        .orElseThrow(
            () ->
                new TrialException(
                    known ? "the leader was lost before it could be killed" : "no leader to kill",
                    null));
  }

  boolean leads(NodeId node) {
    return cluster().leader(topic, 0).filter(node::equals).isPresent();
  }

  /** Kills nodes at once; returns how it is known that they are down. */
  String kill(List<NodeId> nodes) throws TrialException {
    loaded.faultBegins();
    return machines.kill(nodes);
  }

  /** Whether an append that was sent since a time is committed in time. */
  boolean resumes(OpenLoop loop, long sinceNs) throws InterruptedException {
    return Waiting.until(() -> loop.committedSince(sinceNs), shape.resumeMax());
  }

  void settle() throws InterruptedException {
    Thread.sleep(SETTLE.toMillis());
  }

  /** One of several. */
  NodeId pick(List<NodeId> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  /** The outage after a kill, where writes resumed. */
  static @Nullable Long outageNs(
      OperationLog operations, boolean resumed, long atNs, long untilNs) {
    return resumed
        ? Outage.after(operations, atNs, untilNs)
            .filter(Outage::ended)
            .map(Outage::lengthNs)
            .orElse(null)
        : null;
  }
}
