package io.rvi.bench.experiment.tolerance;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.LossVariant;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.RetriedRequest;
import io.rvi.bench.trial.StopTheory;
import io.rvi.bench.trial.Topics;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Counts the disk losses that an acknowledged record survives. One set of records is acknowledged
 * while all replicas are in sync. A second set is acknowledged while only the minimum number of
 * replicas is running; those replicas are the acknowledging set. Then every replica is killed and
 * the data directories are wiped one at a time, starting with the acknowledging set. After each
 * loss, the remaining disks are read.
 *
 * <p>The replicas outside the acknowledging set are excluded by killing them, which works with
 * every topology and wiring and leaves their disks intact. A directory is wiped while its replica
 * is down. This is equivalent to losing the disk of a running replica, because other nodes cannot
 * tell a crash from a disk loss until the replica restarts, and the wiped replicas never restart.
 *
 * <p>The trial may end by restarting the replicas that survive the predicted number of losses. In
 * that case, it simulates each further loss by ignoring a disk instead of wiping it. It does so
 * before the restart, because the restarted replicas copy records to each other.
 */
public final class LossTrial {
  private static final String FULL = "loss-full";
  private static final String LEAST = "loss-least";
  private static final String REPLACED = "loss-replaced";

  /**
   * A separate topic for testing whether writes work, so that the checked topic gets no extra
   * records.
   */
  private static final String PROBE = "loss-probe";

  /**
   * The pause after each kill when replicas are killed one at a time, in multiples of the failure
   * detection time. It lets the other replicas react.
   */
  private static final int DETECTIONS_BETWEEN = 2;

  private final Cluster cluster;
  private final Cell cell;
  private final LoadSpec loadSpec;
  private final LossVariant variant;
  private final Path directory;
  private final long seed;
  private final Random random;
  private final LossHistory full;
  private final LossHistory least;
  private final List<String> proofs = new ArrayList<>();

  /**
   * Prepares a trial.
   *
   * @param cluster a cluster whose nodes are all running; the trial leaves them all stopped
   * @param variant how and in which order the replicas are lost
   * @param directory an existing directory for the histories
   */
  public LossTrial(
      Cluster cluster,
      Cell cell,
      LoadSpec loadSpec,
      LossVariant variant,
      Path directory,
      long seed) {
    this.cluster = cluster;
    this.cell = cell;
    this.loadSpec = loadSpec;
    this.variant = variant;
    this.directory = directory;
    this.seed = seed;
    this.random = new Random(seed);
    this.full = new LossHistory(cluster, FULL, directory, cell.recordBytes());
    this.least = new LossHistory(cluster, LEAST, directory, cell.recordBytes());
  }

  /**
   * Runs the trial.
   *
   * @param revives whether to restart the replicas that survive the predicted number of losses
   * @throws TrialException if the trial is void: there is no leader, the smallest set does not
   *     acknowledge records, a fault had no effect, or a disk cannot be read
   */
  public LossFinding run(boolean revives)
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
      full.append(client, Loads.lossRecords(loadSpec));
      LoadedCluster.awaitLevel(cluster, FULL, "before the disk losses");
      ackSet =
          Clusters.leaderFirst(cluster, LEAST, random).subList(0, Predictions.smallestAckSet(cell));
      cutOff = cluster.nodes().stream().filter(node -> !ackSet.contains(node)).toList();
      if (!cutOff.isEmpty()) {
        prove(FaultInjector.kill(cluster, cutOff));
      }
      least.append(client, Loads.lossRecords(loadSpec));
      killAckSet(ackSet);
    }
    return lose(ackSet, cutOff, revives);
  }

  /**
   * Runs the disk-replacement trial, which is an alternative to {@link #run}. All replicas except
   * one follower lose their disks while they are in sync, and restart empty.
   *
   * @param counted the finding that the same repetition produced on another cluster
   * @return a copy of {@code counted} with the outcome of this trial added
   */
  LossFinding replaceDisks(LossFinding counted)
      throws TrialException, InterruptedException, StartException, IOException {
    LossHistory history = new LossHistory(cluster, REPLACED, directory, cell.recordBytes());
    try (LogClient client = patientClient("loss")) {
      Topics.create(client, REPLACED, cell.replicas());
      Topics.create(client, PROBE, cell.replicas());
      LoadedCluster.awaitLevel(cluster, PROBE, "before the disk losses");
      history.append(client, Loads.lossRecords(loadSpec));
      LoadedCluster.awaitLevel(cluster, REPLACED, "before the disk losses");
    }
    List<NodeId> lost =
        Clusters.leaderFirst(cluster, REPLACED, random).subList(0, cell.replicas() - 1);
    proofs.addAll(counted.proofs());
    prove(FaultInjector.kill(cluster, lost));
    for (NodeId node : lost) {
      prove(FaultInjector.wipe(cluster, node));
    }
    Clusters.start(cluster, lost);
    LossFinding.Revival replaced;
    try (LogClient client = patientClient("replaced")) {
      ReplicatedLog probe = client.open(PROBE, 0);
      // A majority protocol may stay unavailable: admitting new members needs a majority of the old
      // ones, and only one is left.
      boolean mayStop = Replication.of(cell) == Replication.MAJORITY;
      Recovery recovery = await(PROBE, () -> probe.append(new byte[1]), mayStop);
      Verdict verdict =
          history.served("served", cluster.nodes(), client, recovery.patienceForReading());
      boolean served = recovery == Recovery.RESUMED && verdict.unavailable() == 0;
      replaced = revival(lost, lost.size(), served, verdict);
    }
    return new LossFinding(
        counted.seed(),
        counted.variant(),
        counted.ackSet(),
        counted.cutOff(),
        counted.order(),
        counted.ackedFull(),
        counted.ackedLeast(),
        counted.stages(),
        proofs,
        counted.leftBehind(),
        counted.revived(),
        replaced);
  }

  private void killAckSet(List<NodeId> ackSet) throws TrialException, InterruptedException {
    if (Variants.atOnce(variant)) {
      prove(FaultInjector.kill(cluster, ackSet));
      return;
    }
    for (NodeId node : inOrder(ackSet)) {
      prove(FaultInjector.kill(cluster, List.of(node)));
      Thread.sleep(DETECTIONS_BETWEEN * CellSettings.failureDetection(cell).toMillis());
    }
  }

  /** Returns the acknowledging replicas in the order in which they are lost. */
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

  private LossFinding lose(List<NodeId> ackSet, List<NodeId> cutOff, boolean revives)
      throws TrialException, InterruptedException, StartException, IOException {
    LossFinding.Revival leftBehind =
        Variants.triesLeftBehind(variant) && !cutOff.isEmpty()
            ? revive("left-behind", cutOff, 0)
            : null;
    List<NodeId> order = inOrder(ackSet);
    order.addAll(cutOff);
    int limit = revives ? Predictions.tolerance(cell).permanentLoss() : order.size() - 1;
    List<LossFinding.Stage> stages = new ArrayList<>();
    for (int losses = 0; losses < order.size(); losses++) {
      if (losses > 0 && losses <= limit) {
        prove(FaultInjector.wipe(cluster, order.get(losses - 1)));
      }
      stages.add(stage(losses, order.subList(losses, order.size())));
    }
    LossFinding.Revival revived =
        revives ? revive("revived", order.subList(limit, order.size()), limit) : null;
    return new LossFinding(
        seed,
        variant,
        ackSet,
        cutOff,
        order,
        Loads.lossRecords(loadSpec),
        Loads.lossRecords(loadSpec),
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

  /** Restarts only these replicas, checks what they serve, and kills them again. */
  private LossFinding.Revival revive(String name, List<NodeId> replicas, int losses)
      throws TrialException, InterruptedException, StartException, IOException {
    Clusters.start(cluster, replicas);
    Verdict verdict;
    try (LogClient reader = patientClient(name)) {
      ReplicatedLog log = reader.open(LEAST, 0);
      Recovery recovery =
          await(
              LEAST,
              () -> log.highWatermark(CheckedLoad.strongestRead(cluster)),
              mayStop(replicas, losses));
      verdict = least.served(name, replicas, reader, recovery.patienceForReading());
    }
    prove(FaultInjector.kill(cluster, replicas));
    return revival(replicas, losses, verdict.unavailable() == 0, verdict);
  }

  /**
   * Whether theory allows the log to stay unavailable when only these replicas are running. A
   * majority protocol needs a majority of the replicas. ISR needs either all replicas, or one
   * replica that acknowledged the records. If the backend elects its last leader after all in-sync
   * replicas have crashed ({@code ELECTS_LAST_LEADER}), any missing replica may keep the log
   * unavailable.
   */
  private boolean mayStop(List<NodeId> replicas, int losses) {
    if (Replication.of(cell) == Replication.MAJORITY) {
      return replicas.size() <= cell.replicas() / 2;
    }
    return replicas.size() < cell.replicas()
        && (losses == 0 || cell.has(Cell.Trait.ELECTS_LAST_LEADER));
  }

  private Recovery await(String topic, Supplier<CompletableFuture<?>> request, boolean mayStop)
      throws TrialException, InterruptedException {
    Duration window = loadSpec.resumeMax().plus(CellSettings.recoveryWait(cell));
    Recovery recovery =
        new RecoveryWatch(cluster, topic, window)
            .await(
                new RetriedRequest(request)::hasSucceeded, StopTheory.predicted(mayStop), Set.of());
    if (recovery == Recovery.UNDECIDED) {
      throw new TrialException("after the disk losses, " + RecoveryWatch.TOO_SLOW, null);
    }
    return recovery;
  }

  private static LossFinding.Revival revival(
      List<NodeId> started, int losses, boolean served, Verdict verdict) {
    return new LossFinding.Revival(
        started, losses, served, verdict.lost(), served ? "" : firstRemark(verdict));
  }

  /**
   * Connects a client with a long deadline. Nothing here is timed, so a request must not time out
   * just because the machine is busy.
   */
  private LogClient patientClient(String name) throws StartException {
    return cluster.connect(
        name, Map.of(CommonSettings.REQUEST_DEADLINE.key(), LossHistory.ACK_MAX.toMillis() + "ms"));
  }

  private static String firstRemark(Verdict verdict) {
    return verdict.remarks().isEmpty() ? "not served" : verdict.remarks().get(0);
  }
}
