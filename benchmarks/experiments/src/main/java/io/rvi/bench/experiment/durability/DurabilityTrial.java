package io.rvi.bench.experiment.durability;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.bench.analysis.Audits;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.fault.Health;
import io.rvi.bench.fault.Injected;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.plan.Step;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.Clusters;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.RetriedRequest;
import io.rvi.bench.trial.StopTheory;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One durability trial. Records are acknowledged, some replicas lose power or are killed, and all
 * are restarted. The served log and the logs on disk are then compared with the acknowledged
 * records, both by the checker and independently by {@link AckLedger}.
 */
final class DurabilityTrial {
  static final String HISTORY = "durability.history";

  private static final String TOPIC = "durability";

  /** How long to wait for all replicas to catch up. */
  private static final Duration LEVEL_MAX = Duration.ofSeconds(30);

  /** How long an append may take to be acknowledged, which may include an ISR change. */
  private static final Duration ACK_MAX = Duration.ofSeconds(30);

  /** How long appends are kept in flight before the fault. They continue while it is injected. */
  private static final long UNDER_WAY_BEFORE_MS = 100;

  private final Cluster cluster;
  private final Cell cell;
  private final DurabilityEvent event;
  private final int records;
  private final @Nullable WriteBack writeBack;
  private final int trial;
  private final int trials;
  private final Duration resumeMax;
  private final RestartProbe comeback;
  private final Path directory;
  private final Random random;
  private final AckLedger count = new AckLedger();
  private final List<String> proofs = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private boolean isServed;
  private boolean isVoidBeforeFault;
  private boolean hasFaultBegun;
  private int disksRead;

  /**
   * Prepares a trial.
   *
   * @param cluster a cluster whose nodes are all running
   * @param plan says how much is written before the fault
   * @param resumeMax see {@link RecoveryWatch}
   * @param directory an existing directory for the trial's files
   */
  DurabilityTrial(
      Cluster cluster,
      Step.DurabilityStep step,
      DurabilityPlan plan,
      Duration resumeMax,
      Path directory,
      long seed) {
    this.cluster = cluster;
    this.cell = step.cell();
    this.event = step.event();
    this.records = plan.records();
    this.writeBack = WriteBacks.matter(cell, event, step.fork()) ? plan.writeBack() : null;
    this.trial = step.fork();
    this.trials = plan.trials();
    this.resumeMax = resumeMax.plus(CellSettings.recoveryWait(cell));
    this.comeback = new RestartProbe(new RecoveryWatch(cluster, TOPIC, this.resumeMax), event);
    this.directory = directory;
    this.random = new Random(seed);
  }

  /**
   * Runs the trial. All nodes are down afterwards.
   *
   * @throws TrialException if the trial is void: the replicas did not catch up beforehand, records
   *     were not acknowledged, or a fault had no effect
   */
  DurabilityFinding.Trial run()
      throws TrialException, StartException, IOException, InterruptedException {
    Path file = directory.resolve(HISTORY);
    List<String> names = cluster.nodes().stream().map(NodeId::toString).toList();
    Seen seen;
    try (HistoryWriter history =
            new HistoryWriter(file, new HistoryEvent.Begun(TOPIC + "-0", names));
        LogClient client = cluster.connect("durability", Map.of())) {
      try {
        Topics.create(client, TOPIC, cell.replicas());
        requireLevel();
        seen = harm(client, history);
      } catch (TrialException | LabException e) {
        if (!hasFaultBegun) {
          // Complete the history, so that a replacement cannot hide a lost record.
          readDisks(CheckedLoad.scan(cluster, history, cell.recordBytes()));
          isVoidBeforeFault = true;
        }
        throw e;
      }
      LogScan scan = CheckedLoad.scan(cluster, history, cell.recordBytes());
      readBack(scan, RestartProbe.forReads(event, cell, seen.resumption().outageMs() == null));
      readDisks(scan);
    }
    Path ledger = directory.resolve("acked.csv");
    count.write(ledger);
    AckAudit audit = Audits.of(file, seen.faultNs());
    NodeLosses said = event == DurabilityEvent.UNCLEAN_ELECTION ? NodeLosses.of(cluster) : null;
    return new DurabilityFinding.Trial(
        seen.acknowledging(),
        seen.victims(),
        proofs,
        count.acked(),
        seen.held(),
        seen.resumption().withoutRest(),
        isServed,
        seen.resumption().outageMs(),
        audit,
        count.lost(),
        said == null ? null : (Long) said.least(),
        said == null ? null : (Long) said.most(),
        remarks,
        event.takesPower() ? (Double) AckFile.lostSeconds(ledger, file) : null,
        seen.heldBefore(),
        seen.resumption().afterRestartMs());
  }

  /**
   * Whether {@link #run} failed before the event's fault. Killing the replicas that are not to
   * acknowledge only prepares that fault.
   */
  boolean isVoidBeforeFault() {
    return isVoidBeforeFault;
  }

  /** Whether {@link #run} has read every replica's final log to its end. */
  boolean hasReadAllDisks() {
    return disksRead == cluster.nodes().size();
  }

  /** What the trial observed up to the point at which all replicas had restarted. */
  private record Seen(
      long faultNs,
      List<NodeId> acknowledging,
      List<NodeId> victims,
      Map<String, Long> heldBefore,
      Map<String, Long> held,
      Resumption resumption) {}

  /**
   * How long it took for writes to resume, after the fault and after the restart. Both times are
   * null if writes did not resume.
   */
  private record Resumption(
      @Nullable Boolean withoutRest, @Nullable Long outageMs, @Nullable Long afterRestartMs) {
    static Resumption never(@Nullable Boolean withoutRest) {
      return new Resumption(withoutRest, null, null);
    }
  }

  private void requireLevel() throws TrialException {
    Clusters.awaitCaughtUp(cluster, TOPIC, LEVEL_MAX, "before " + event.label());
  }

  private Seen harm(LogClient client, HistoryWriter history)
      throws TrialException, StartException, IOException, InterruptedException {
    try (RecordedProducer producer =
        new RecordedProducer(
            client.open(TOPIC, 0), 0, cell.recordBytes(), history, HistoryClock::nowNs)) {
      append(producer, records);
      requireLevel();
      List<NodeId> order = Clusters.leaderFirst(cluster, TOPIC, random);
      List<NodeId> acknowledging = order.subList(0, Scenarios.acknowledging(event, cell));
      List<NodeId> others = order.subList(acknowledging.size(), order.size());
      if (!others.isEmpty()) {
        prove(FaultInjector.kill(cluster, others));
      }
      append(producer, records);
      if (others.isEmpty()) {
        requireLevel();
      }
      if (writeBack != null) {
        Duration phase = WriteBacks.phase(writeBack.period(), trial, trials);
        WriteBacks.outlast(
            writeBack, phase, cluster, cell.recordBytes(), () -> append(producer, 1));
        remark("wrote for " + phase.toMillis() + " ms beyond the write-back period");
      }
      List<NodeId> victims = victims(acknowledging);
      Map<String, Long> heldBefore = event.takesPower() ? reportedLogEnds(victims) : Map.of();
      long faultNs = takeDownUnderLoad(producer, acknowledging, victims);
      Map<String, Long> held = held(victims);
      Resumption resumption = restart(producer, comesLast(acknowledging, victims), faultNs);
      return new Seen(faultNs, acknowledging, victims, heldBefore, held, resumption);
    }
  }

  /**
   * Restarts the replicas. Those in {@code last} stay down until it is known whether the others can
   * resume writes without them.
   */
  private Resumption restart(RecordedProducer producer, List<NodeId> last, long faultNs)
      throws TrialException, InterruptedException {
    long restartNs = System.nanoTime();
    start(cluster.nodes().stream().filter(node -> isDown(node) && !last.contains(node)).toList());
    Long ackNs =
        comeback.awaitAppends(() -> appendOne(producer), RestartProbe.withFirstBack(event, cell));
    Boolean withoutRest = last.isEmpty() ? null : ackNs != null;
    if (!last.isEmpty()) {
      remarkLeader("without " + last);
      long lastRestartNs = System.nanoTime();
      start(last);
      if (ackNs == null) {
        restartNs = lastRestartNs;
        ackNs =
            comeback.awaitAppends(() -> appendOne(producer), RestartProbe.withAllBack(event, cell));
      }
    }
    remarkLeader("with all replicas back");
    if (ackNs == null) {
      return Resumption.never(withoutRest);
    }
    remark(new Health(cluster, TOPIC).await(resumeMax).orElse(""));
    return new Resumption(
        withoutRest, (ackNs - faultNs) / 1_000_000, (ackNs - restartNs) / 1_000_000);
  }

  /** Injects the fault and returns the time at which the injection began. */
  private long takeDownUnderLoad(
      RecordedProducer producer, List<NodeId> acknowledging, List<NodeId> victims)
      throws TrialException, InterruptedException {
    if (event == DurabilityEvent.UNCLEAN_ELECTION) {
      // This event does not depend on flushing, so it is injected with no append in flight.
      // Otherwise the nodes and the client would count different numbers of lost records, because a
      // node cannot know whether an acknowledgement reached the client.
      long faultNs = System.nanoTime();
      takeDown(victims, victims);
      return faultNs;
    }
    List<NodeId> intact = comesLast(acknowledging, victims);
    boolean crashesFirst = event == DurabilityEvent.ACKER_LAST;
    List<NodeId> first = crashesFirst ? intact : victims;
    long faultNs;
    // The fault must hit while appends are in flight. Otherwise a backend that flushes soon after
    // acknowledging would have nothing left to lose.
    try (AppendStream underWay = new AppendStream(() -> appendOne(producer))) {
      underWay.goOn(UNDER_WAY_BEFORE_MS);
      faultNs = System.nanoTime();
      takeDown(first, victims);
    }
    if (Scenarios.mixesFailures(event)) {
      awaitRemoval(first);
      takeDown(crashesFirst ? victims : intact, victims);
    }
    return faultNs;
  }

  private void append(RecordedProducer producer, int appends)
      throws TrialException, InterruptedException {
    List<CompletableFuture<?>> pending = new ArrayList<>();
    for (int i = 0; i < appends; i++) {
      pending.add(appendOne(producer));
    }
    for (CompletableFuture<?> append : pending) {
      Object unused = BoundedWait.result(append, ACK_MAX, "an append before " + event.label());
    }
  }

  private CompletableFuture<Appended> appendOne(RecordedProducer producer) {
    long sequence = producer.begun();
    return producer
        .append(HistoryClock.nowNs())
        .thenApply(
            appended -> {
              count.acknowledged(sequence, appended.offset());
              return appended;
            });
  }

  private List<NodeId> victims(List<NodeId> acknowledging) {
    return switch (event) {
      case FOLLOWER, ACKER_WITH_LAGGARDS, ACKER_LAST -> List.of(acknowledging.get(1));
      case LEADER, LAST_STANDING, UNCLEAN_ELECTION -> List.of(acknowledging.get(0));
      case ACK_SET, ALL, TRUNCATION -> acknowledging;
    };
  }

  /**
   * Returns the replicas that restart last. They stay down until the trial has seen whether the
   * others serve without them.
   */
  private List<NodeId> comesLast(List<NodeId> acknowledging, List<NodeId> victims) {
    return switch (event) {
      case ACKER_WITH_LAGGARDS, ACKER_LAST ->
          acknowledging.stream().filter(node -> !victims.contains(node)).toList();
      case UNCLEAN_ELECTION -> victims;
      default -> List.of();
    };
  }

  private void takeDown(List<NodeId> nodes, List<NodeId> victims) throws TrialException {
    hasFaultBegun = true;
    boolean losesPower = event.takesPower() && nodes.equals(victims);
    prove(
        losesPower ? FaultInjector.powerLoss(cluster, nodes) : FaultInjector.kill(cluster, nodes));
  }

  /**
   * Waits until the failed nodes have left the ISR, because the outcome depends on the order in
   * which replicas leave it. A majority protocol has no ISR, so there is nothing to wait for.
   */
  private void awaitRemoval(List<NodeId> failed) throws TrialException, InterruptedException {
    BooleanSupplier isRemoved =
        () ->
            partition()
                .filter(
                    one -> one.leader().isPresent() && Collections.disjoint(one.inSync(), failed))
                .isPresent();
    Duration max = ACK_MAX.plus(CellSettings.failureDetection(cell).multipliedBy(2));
    if (Replication.of(cell) == Replication.IN_SYNC_SET) {
      if (!BoundedWait.until(isRemoved, max)) {
        throw new TrialException(
            failed + " did not leave the in-sync set within " + max.toSeconds() + " s", null);
      }
      proofs.add(failed + " left the in-sync set before the next failure");
    }
  }

  private void prove(Injected injected) throws TrialException {
    proofs.add(injected.what() + ": " + Clusters.evidence(injected));
  }

  /**
   * Returns the log end that each victim reports. No append is in flight, so every record up to
   * that end has been acknowledged.
   */
  private Map<String, Long> reportedLogEnds(List<NodeId> victims) {
    Map<String, Long> ends = new TreeMap<>();
    partition().stream()
        .flatMap(partition -> partition.replicaStates().stream())
        .filter(replica -> victims.contains(replica.node()))
        .forEach(replica -> ends.put(replica.node().toString(), replica.logEnd()));
    return ends;
  }

  private Optional<TopicDescription.Partition> partition() {
    return cluster.describe(TOPIC).map(topic -> topic.partitions().get(0));
  }

  /**
   * Adds a remark that names the current leader. The remark distinguishes an outage from a slow
   * client, and shows whose log was adopted.
   */
  private void remarkLeader(String when) {
    remark(
        when
            + ", "
            + partition()
                .map(one -> one.leader().map(node -> node + " leads").orElse("no replica leads"))
                .orElse("the topic cannot be described"));
  }

  private Map<String, Long> held(List<NodeId> victims) {
    Map<String, Long> held = new TreeMap<>();
    for (NodeId victim : victims) {
      try (OfflineLog log = openOffline(victim)) {
        held.put(victim.toString(), (long) count.held(log).size());
      } catch (IOException | RequestFailedException e) {
        remark("the disk of " + victim + " after the fault: " + e.getMessage());
        boolean isGone =
            e instanceof RequestFailedException refused
                && refused.code() == ErrorCode.UNKNOWN_PARTITION;
        held.put(victim.toString(), isGone ? 0L : -1L);
      }
    }
    return held;
  }

  private boolean isDown(NodeId node) {
    return cluster.status(node).state() == NodeStatus.State.STOPPED;
  }

  private void start(List<NodeId> nodes) throws InterruptedException {

    try {
      Clusters.start(cluster, nodes);
    } catch (StartException e) {
      // A replica may rightly refuse to start from a damaged disk; the others still run.
      remark("a replica did not start: " + e.getMessage());
    }
  }

  private void readBack(LogScan scan, StopTheory theory)
      throws StartException, TrialException, InterruptedException {
    boolean linearizable =
        cluster.backend().capabilities().contains(Capability.LINEARIZABLE_READS)
            && event
                != DurabilityEvent.UNCLEAN_ELECTION; // This event rules out linearizable reads.
    Consistency level = linearizable ? Consistency.LINEARIZABLE : Consistency.COMMITTED;
    String deadline = Recovery.RESUMED.patienceForReading().toMillis() + "ms";
    try (LogClient reader =
        cluster.connect("reader", Map.of(CommonSettings.REQUEST_DEADLINE.key(), deadline))) {
      ReplicatedLog log = reader.open(TOPIC, 0);
      Duration patience =
          comeback
              .await(new RetriedRequest(() -> log.highWatermark(level)), theory)
              .patienceForReading();
      String complaint = scan.live(log, "reader", level, patience);
      isServed = complaint.isEmpty();
      remark(complaint);
      if (isServed) {
        count.readServed(log, level, patience);
      }
    }
  }

  /** Reads each replica's final log from disk, to tell lost records from unavailable ones. */
  private void readDisks(LogScan scan) throws IOException {
    cluster.nodes().stream().filter(node -> !isDown(node)).forEach(cluster::kill);
    for (NodeId node : cluster.nodes()) {
      try (OfflineLog log = openOffline(node)) {
        String complaint = scan.offline(node.toString(), log);
        remark(complaint);
        disksRead += complaint.isEmpty() ? 1 : 0;
      } catch (IOException | RequestFailedException e) {
        remark("the disk of " + node + " in the end: " + e.getMessage());
        continue;
      }
      try (OfflineLog log = openOffline(node)) {
        long unused = count.readDisk(log);
      }
    }
  }

  private OfflineLog openOffline(NodeId node) throws IOException {
    return cluster.backend().readOffline(cluster.dataDir(node), TOPIC, 0);
  }

  private void remark(String words) {
    if (!words.isEmpty()) {
      remarks.add(Fleet.redact(words));
    }
  }
}
