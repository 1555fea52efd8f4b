package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.internal.Loads;
import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.check.Verdict;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LossFinding;
import io.rvi.bench.experiment.LossVariant;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.internal.cell.CellSettings;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.audit.CheckedLoad;
import io.rvi.bench.internal.trial.recovery.Recovery;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.internal.trial.recovery.RetriedRequest;
import io.rvi.bench.internal.trial.recovery.StopTheory;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.fault.Harm;
import io.rvi.bench.lab.fault.Injected;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Counts permanent losses that an acknowledged record survives. Records are acknowledged while all
 * replicas are caught up, and others while all but the smallest legal set are down. Then every
 * replica is killed, directories are emptied one after the other, the acknowledging set first, and
 * after each loss the disks that are left are read.
 *
 * <p>The others are cut off by a kill, which every topology and wiring can do; on their disks they
 * keep what they had. A replica is lost by its directory being emptied while it is down: to those
 * that run, a dead replica and a lost one are the same until it comes back, which it never does.
 */
public final class LossTrial {
  private static final String FULL = "loss-full";
  private static final String LEAST = "loss-least";

  /** Kills in turn leave this many detection times for the others to take note. */
  private static final int DETECTIONS_BETWEEN = 2;

  private final Cluster cluster;
  private final Cell cell;
  private final Shape shape;
  private final LossVariant variant;
  private final long seed;
  private final Random random;
  private final LossHistory full;
  private final LossHistory least;
  private final List<String> proofs = new ArrayList<>();

  /**
   * Prepares a trial.
   *
   * @param cluster on which; all its nodes are up, and none will be afterwards
   * @param variant in which order, and how, replicas are taken
   * @param directory where histories are written, existing
   */
  public LossTrial(
      Cluster cluster, Cell cell, Shape shape, LossVariant variant, Path directory, long seed) {
    this.cluster = cluster;
    this.cell = cell;
    this.shape = shape;
    this.variant = variant;
    this.seed = seed;
    this.random = new Random(seed);
    this.full = new LossHistory(cluster, FULL, directory);
    this.least = new LossHistory(cluster, LEAST, directory);
  }

  /**
   * Runs the trial.
   *
   * @throws TrialException when it shows nothing: no leader, records that the smallest set does not
   *     acknowledge, a fault that did not land, a disk that cannot be read
   */
  public LossFinding run()
      throws TrialException, InterruptedException, StartException, IOException {
    if (!cluster.backend().capabilities().contains(Capability.OFFLINE_READING)) {
      throw new TrialException(
          "backend "
              + cell.backend()
              + " cannot read a stopped replica, so disk losses cannot be measured",
          null);
    }
    List<NodeId> ackSet;
    List<NodeId> cutOff;
    try (LogClient client = patientClient("loss")) {
      Topics.create(client, FULL, cell.replicas());
      Topics.create(client, LEAST, cell.replicas());
      LoadedCluster.awaitLevel(cluster, LEAST, "before the disk losses");
      full.append(client, Loads.lossRecords(shape), cell.recordBytes());
      LoadedCluster.awaitLevel(cluster, FULL, "before the disk losses");
      ackSet =
          Clusters.leaderFirst(cluster, LEAST, random).subList(0, Predictions.smallestAckSet(cell));
      cutOff = cluster.nodes().stream().filter(node -> !ackSet.contains(node)).toList();
      if (!cutOff.isEmpty()) {
        prove(Harm.kill(cluster, cutOff));
      }
      least.append(client, Loads.lossRecords(shape), cell.recordBytes());
      killAckSet(ackSet);
    }
    return lose(ackSet, cutOff);
  }

  private void killAckSet(List<NodeId> ackSet) throws TrialException, InterruptedException {
    if (Variants.atOnce(variant)) {
      prove(Harm.kill(cluster, ackSet));
      return;
    }
    for (NodeId node : inOrder(ackSet)) {
      prove(Harm.kill(cluster, List.of(node)));
      Thread.sleep(DETECTIONS_BETWEEN * CellSettings.failureDetection(cell).toMillis());
    }
  }

  /** The acknowledging set in the order in which it is lost. */
  private List<NodeId> inOrder(List<NodeId> ackSet) {
    List<NodeId> order = new ArrayList<>(ackSet);
    if (!Variants.leaderFirst(variant)) {
      Collections.reverse(order);
    }
    return order;
  }

  private void prove(Injected injected) throws TrialException {
    proofs.add(injected.what() + ": " + Clusters.evidence(injected));
  }

  private LossFinding lose(List<NodeId> ackSet, List<NodeId> cutOff)
      throws TrialException, InterruptedException, StartException, IOException {
    LossFinding.Revival leftBehind =
        Variants.triesLeftBehind(variant) && !cutOff.isEmpty()
            ? revive("left-behind", cutOff, 0)
            : null;
    LossFinding.Revival revived = null;
    List<NodeId> order = inOrder(ackSet);
    order.addAll(cutOff);
    int limit =
        Variants.revives(variant) ? Predictions.tolerance(cell).permanentLoss() : order.size() - 1;
    List<NodeId> left = new ArrayList<>(order);
    List<LossFinding.Stage> stages = new ArrayList<>();
    stages.add(stage(0, left));
    for (int losses = 1; losses <= limit; losses++) {
      prove(Harm.wipe(cluster, left.remove(0)));
      stages.add(stage(losses, left));
    }
    if (Variants.revives(variant)) {
      revived = revive("revived", left, limit);
    }
    return new LossFinding(
        seed,
        variant,
        ackSet,
        cutOff,
        order,
        Loads.lossRecords(shape),
        Loads.lossRecords(shape),
        stages,
        proofs,
        leftBehind,
        revived);
  }

  private LossFinding.Stage stage(int losses, List<NodeId> left)
      throws IOException, TrialException {
    String name = "after-" + losses;
    return new LossFinding.Stage(
        losses, left, full.lostOnDisks(name, left), least.lostOnDisks(name, left));
  }

  /** Starts replicas without the others, sees what they serve, and kills them again. */
  private LossFinding.Revival revive(String name, List<NodeId> replicas, int losses)
      throws TrialException, InterruptedException, StartException, IOException {
    Clusters.start(cluster, replicas);

    Duration window = shape.resumeMax().plus(CellSettings.recoveryWait(cell));
    Verdict verdict;
    try (LogClient reader = patientClient(name)) {
      ReplicatedLog log = reader.open(LEAST, 0);
      RetriedRequest end =
          new RetriedRequest(() -> log.highWatermark(CheckedLoad.strongestRead(cluster)));
      // An in-sync set needs a replica that acknowledged, and a quorum needs a majority.
      boolean isLeftBehind = losses == 0 && replicas.size() < cell.replicas();
      boolean mayStop =
          Replication.of(cell) == Replication.MAJORITY
              ? replicas.size() <= cell.replicas() / 2
              : isLeftBehind;
      Recovery recovery =
          new RecoveryWatch(cluster, LEAST, window)
              .await(end::hasSucceeded, StopTheory.predicted(mayStop), Set.of());
      if (recovery == Recovery.UNDECIDED) {
        throw new TrialException("after the disk losses, " + RecoveryWatch.TOO_SLOW, null);
      }
      verdict = least.served(name, replicas, reader, recovery.patienceForReading());
    }
    prove(Harm.kill(cluster, replicas));
    boolean served = verdict.unavailable() == 0;
    return new LossFinding.Revival(
        replicas, losses, served, verdict.lost(), served ? "" : firstRemark(verdict));
  }

  /** Nothing here is timed, so a busy machine must not fail a request by its deadline. */
  private LogClient patientClient(String name) throws StartException {
    return cluster.connect(
        name, Map.of(CommonSettings.REQUEST_DEADLINE.key(), LossHistory.ACK_MAX.toMillis() + "ms"));
  }

  private static String firstRemark(Verdict verdict) {
    return verdict.remarks().isEmpty() ? "not served" : verdict.remarks().get(0);
  }
}
