package io.rvi.bench.internal.trial;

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
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.RunningLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * An open loop, round robin over partitions and then producers, that keeps a history of each
 * partition and checks it at the end.
 */
public final class CheckedLoad implements AutoCloseable {
  /** For reading one partition back. */
  public static final Duration READ_BACK_MAX = Duration.ofSeconds(60);

  private static final int IN_FLIGHT_MAX = 100_000;

  private final Cluster cluster;
  private final Schedule schedule;
  private final List<Recorded> partitions = new ArrayList<>();
  private final long startEpochMs;
  private final RunningLoad running;
  private long lastFaultNs = Audits.NO_FAULT_NS;

  /**
   * The load's rate and limit.
   *
   * @param max bounds its memory; a trial that outlasts it fails
   */
  public record Schedule(double ratePerSecond, Duration max) {}

  /**
   * A log that is empty and has no append in flight.
   *
   * @param producers each producer's handle on it
   */
  public record Partition(Path history, List<ReplicatedLog> producers) {}

  private record Recorded(Path file, HistoryWriter history, List<RecordedProducer> producers) {}

  /** Starts the load on a running cluster. */
  public CheckedLoad(Cluster cluster, Cell cell, List<Partition> logs, Schedule schedule)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.schedule = schedule;
    try {
      OpenLoopPlan plan =
          new OpenLoopPlan(
              new Arrivals.Constant(schedule.ratePerSecond()),
              Duration.ZERO,
              schedule.max(),
              IN_FLIGHT_MAX,
              CellSettings.deadline(cell));
      for (Partition partition : logs) {
        partitions.add(record(cluster, partition, cell.recordBytes()));
      }
      startEpochMs = System.currentTimeMillis();
      running = RunningLoad.start(plan, index -> append(partitions, index));
    } catch (IOException | InterruptedException | RuntimeException e) {
      closeAll(partitions);
      throw e;
    }
  }

  private static Recorded record(Cluster cluster, Partition partition, int recordBytes)
      throws IOException {
    ReplicatedLog log = partition.producers().get(0);
    List<String> replicas = cluster.nodes().stream().map(NodeId::toString).toList();
    HistoryWriter history =
        new HistoryWriter(
            partition.history(),
            new HistoryEvent.Begun(log.topic() + "-" + log.partition(), replicas));
    List<RecordedProducer> producers = new ArrayList<>();
    for (ReplicatedLog own : partition.producers()) {
      producers.add(
          new RecordedProducer(own, producers.size(), recordBytes, history, HistoryClock::nowNs));
    }
    return new Recorded(partition.history(), history, producers);
  }

  private static CompletableFuture<?> append(List<Recorded> partitions, long index) {
    List<RecordedProducer> producers =
        partitions.get((int) (index % partitions.size())).producers();
    return producers
        .get((int) (index / partitions.size() % producers.size()))
        .append(HistoryClock.nowNs());
  }

  /** The running load, whose clock times all events. */
  public OpenLoop loop() {
    return running.loop();
  }

  /** Fails if the load has run out, because its silence would pass for a stall. */
  public void requireRunning(String remedy) throws TrialException {
    if (loop().elapsedNs() >= schedule.max().toNanos()) {
      throw new TrialException(
          "the load ended after "
              + schedule.max().toSeconds()
              + " s, before the trial did; "
              + remedy,
          null);
    }
  }

  /** To be called before each fault: only records acknowledged until then count as at risk. */
  public void faultBegins() {
    lastFaultNs = HistoryClock.nowNs();
  }

  /** One more producer in the first partition's history. Close it before {@link #audit}. */
  RecordedProducer probe(ReplicatedLog log, int recordBytes) {
    Recorded first = partitions.get(0);
    return new RecordedProducer(
        log, first.producers().size(), recordBytes, first.history(), HistoryClock::nowNs);
  }

  /** Ends the load. */
  public LoadFiles stop() throws InterruptedException {
    return new LoadFiles(running.stop(), startEpochMs);
  }

  /** Reads each partition of the stopped load back through its reader, and checks its history. */
  public List<AckAudit> audit(List<ReplicatedLog> readers)
      throws IOException, InterruptedException {
    List<AckAudit> audits = new ArrayList<>();
    for (Recorded partition : partitions) {
      partition.producers().forEach(RecordedProducer::close);
      // A scan that stops early is in the history, and what it lacks counts as unavailable.
      String unused =
          new LogScan(partition.history(), HistoryClock::nowNs)
              .live(
                  readers.get(audits.size()),
                  "reader",
                  Clusters.strongestRead(cluster),
                  READ_BACK_MAX);
      partition.history().close();
      audits.add(Audits.of(partition.file(), lastFaultNs));
    }
    return audits;
  }

  /** Ends the load, and throws if a history could not be written to its end. */
  @Override
  public void close() throws IOException {
    running.close();
    closeAll(partitions);
  }

  private static void closeAll(List<Recorded> partitions) throws IOException {
    for (Recorded partition : partitions) {
      partition.producers().forEach(RecordedProducer::close);
      partition.history().close();
    }
  }
}
