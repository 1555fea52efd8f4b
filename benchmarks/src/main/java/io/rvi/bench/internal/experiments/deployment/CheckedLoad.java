package io.rvi.bench.internal.experiments.deployment;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.check.HistoryClock;
import io.rvi.bench.check.HistoryEvent;
import io.rvi.bench.check.HistoryWriter;
import io.rvi.bench.check.LogScan;
import io.rvi.bench.check.RecordedProducer;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.audit.Audits;
import io.rvi.bench.internal.trial.CellSettings;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Waiting;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.RunningLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An open loop, round robin over a topic's partitions, that keeps a history of each. */
final class CheckedLoad implements AutoCloseable {
  private static final int IN_FLIGHT_MAX = 100_000;
  private static final Duration READ_MAX = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final DeploymentPlan plan;
  private final List<Partition> partitions = new ArrayList<>();
  private @Nullable RunningLoad running;
  private Duration length = Duration.ZERO;

  /** All earlier appends have ended. */
  private int firstOpen;

  private long lastFaultNs = Audits.NO_FAULT_NS;

  private record Partition(
      ReplicatedLog log, Path file, HistoryWriter history, List<RecordedProducer> producers) {}

  CheckedLoad(Cluster cluster, DeploymentPlan plan) {
    this.cluster = cluster;
    this.plan = plan;
  }

  /** Starts on a topic that has no append in flight. */
  OpenLoop start(
      TopicClients clients, Cell cell, double rate, Duration max, Function<String, Path> files)
      throws TrialException, IOException, InterruptedException {
    List<String> replicas = cluster.nodes().stream().map(NodeId::toString).toList();
    for (ReplicatedLog log : clients.partitions()) {
      long start =
          Waiting.result(log.highWatermark(Consistency.COMMITTED), READ_MAX, "finding a log's end");
      Path file = files.apply(DeploymentFinding.history(log.partition()));
      HistoryWriter history =
          new HistoryWriter(
              file, new HistoryEvent.Begun(log.topic() + "-" + log.partition(), replicas));
      List<RecordedProducer> producers = new ArrayList<>();
      partitions.add(
          new Partition(
              new LogSuffix(clients, 0, log.partition(), start), file, history, producers));
      for (int i = 0; i < plan.producers(); i++) {
        ReplicatedLog own = new LogSuffix(clients, i, log.partition(), start);
        producers.add(
            new RecordedProducer(own, i, cell.recordBytes(), history, HistoryClock::nowNs));
      }
    }
    length = max;
    running =
        RunningLoad.start(
            new OpenLoopPlan(
                new Arrivals.Constant(rate),
                Duration.ZERO,
                max,
                IN_FLIGHT_MAX,
                CellSettings.deadline(cell)),
            this::append);
    return running.loop();
  }

  private CompletableFuture<?> append(long index) {
    int producer = (int) (index / plan.partitions() % plan.producers());
    return partitions
        .get(plan.partition(index))
        .producers()
        .get(producer)
        .append(HistoryClock.nowNs());
  }

  /** Only records acknowledged before the last call count as at risk. */
  void faultBegins() {
    lastFaultNs = HistoryClock.nowNs();
  }

  /** Fails if the schedule has run out, because a stall would then go unseen. */
  void requireRunning() throws TrialException {
    if (Objects.requireNonNull(running).loop().elapsedNs() >= length.toNanos()) {
      throw new TrialException(
          "the load ended after "
              + length.toSeconds()
              + " s, before the trials did; lower ratePerSecond or deploymentTrials",
          null);
    }
  }

  /**
   * Whether every partition has acknowledged an append that was due after a time, and none has been
   * waiting for long. One producer can still be stuck when another has found the new leader.
   */
  boolean allServedSince(long timeNs, Duration longWait) {
    OpenLoop loop = Objects.requireNonNull(running).loop();
    OperationLog operations = loop.operations();
    while (firstOpen < operations.size() && operations.outcome(firstOpen) != Outcome.TIMED_OUT) {
      firstOpen++;
    }
    if (firstOpen < operations.size()
        && loop.elapsedNs() - operations.intendedNs(firstOpen) > longWait.toNanos()) {
      return false;
    }
    Set<Integer> served = new HashSet<>();
    for (int i = operations.size() - 1; i >= 0 && operations.intendedNs(i) > timeNs; i--) {
      if (operations.outcome(i) == Outcome.COMMITTED) {
        served.add(plan.partition(i));
      }
    }
    return served.size() == plan.partitions();
  }

  /** Ends the load and returns its operations. */
  OperationLog stop() throws InterruptedException {
    return Objects.requireNonNull(running).stop().operations();
  }

  /** Reads each partition of the stopped load back, and checks its history. */
  List<AckAudit> audit() throws IOException, InterruptedException {
    List<AckAudit> audits = new ArrayList<>();
    for (Partition partition : partitions) {
      partition.producers().forEach(RecordedProducer::close);
      // A scan that stops early is in the history, and what it lacks counts as unavailable.
      String unused =
          new LogScan(partition.history(), HistoryClock::nowNs)
              .live(partition.log(), "reader", Clusters.strongestRead(cluster), READ_MAX);
      partition.history().close();
      audits.add(Audits.of(partition.file(), lastFaultNs));
    }
    return audits;
  }

  @Override
  public void close() throws IOException {
    if (running != null) {
      running.close();
    }
    for (Partition partition : partitions) {
      partition.producers().forEach(RecordedProducer::close);
      partition.history().close();
    }
  }
}
