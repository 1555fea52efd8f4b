package io.rvi.bench.trial;

import io.rvi.api.Consistency;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.Audits;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.history.RecordedReader;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.RunningLoad;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An open-loop load that records a history of each partition and checks the histories at the end.
 * Appends go round robin over the partitions, and within each partition over its producers.
 */
public final class CheckedLoad implements AutoCloseable {
  /** The timeout for reading one partition back. */
  public static final Duration READ_BACK_MAX = Duration.ofSeconds(60);

  private static final int IN_FLIGHT_MAX = 100_000;

  private final Cluster cluster;
  private final Schedule schedule;
  private int recordBytesMax;
  private final List<Recorded> partitions = new ArrayList<>();
  private final long startEpochMs;
  private final HoldableClock clock = new HoldableClock();
  private final OpenLoopPlan plan;
  private volatile RunningLoad running;
  private final AtomicReference<@Nullable Throwable> untyped = new AtomicReference<>();
  private volatile Runnable beforeEach = () -> {};
  private boolean isEnding;
  private @Nullable FollowingReader follower;
  private long lastFaultNs = Audits.NO_FAULT_NS;

  /**
   * The load's rate and maximum duration.
   *
   * @param max the maximum duration of the load, which bounds its memory use. A trial that takes
   *     longer fails, unless it uses {@link #continueUntil}.
   */
  public record Schedule(double ratePerSecond, Duration max) {}

  /**
   * A partition to put under load. Its log must be empty and have no append in flight.
   *
   * @param producers each producer's handle on the log
   */
  public record Partition(Path history, List<ReplicatedLog> producers) {}

  private record Recorded(Path file, HistoryWriter history, List<RecordedProducer> producers) {}

  /** Starts the load on a running cluster. */
  public CheckedLoad(Cluster cluster, int recordBytes, List<Partition> logs, Schedule schedule)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.schedule = schedule;
    this.recordBytesMax = recordBytes;
    try {
      plan =
          new OpenLoopPlan(
              new Arrivals.Constant(schedule.ratePerSecond()),
              Duration.ZERO,
              schedule.max(),
              IN_FLIGHT_MAX,
              deadline(cluster));
      for (Partition partition : logs) {
        partitions.add(record(cluster, partition, recordBytes));
      }
      startEpochMs = System.currentTimeMillis();
      running = RunningLoad.start(plan, this::send, clock);
    } catch (IOException | InterruptedException | RuntimeException e) {
      closeAll(partitions);
      throw e;
    }
  }

  private static Duration deadline(Cluster cluster) {
    Setting<Duration> key = CommonSettings.REQUEST_DEADLINE;
    return key.parse(cluster.spec().settings().getOrDefault(key.key(), key.defaultText()));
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

  private CompletableFuture<?> send(long index) {
    beforeEach.run();
    return append(partitions, index).whenComplete((done, failure) -> noteUntyped(failure));
  }

  /**
   * Keeps the load running until a condition is true. The sender tests the condition at each
   * append. The schedule is repeated as often as necessary, with a new {@link #loop} each time.
   *
   * @return a future that completes when the last append has ended
   */
  public Future<?> continueUntil(BooleanSupplier condition) {
    beforeEach =
        () -> {
          if (condition.getAsBoolean()) {
            end().loop().stop();
          }
        };
    FutureTask<?> repeats = new FutureTask<>(this::repeat);
    Thread thread = new Thread(repeats, "load-repeater");
    thread.setDaemon(true);
    thread.start();
    return repeats;
  }

  private LoadResult repeat() throws InterruptedException {
    while (true) {
      LoadResult last = running.await();
      synchronized (this) {
        if (isEnding) {
          return last;
        }
        running = RunningLoad.start(plan, this::send, clock);
      }
    }
  }

  /** Stops the schedule from repeating, and returns the load that is currently running. */
  private synchronized RunningLoad end() {
    isEnding = true;
    return running;
  }

  private void noteUntyped(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause != null && !(cause instanceof LogException)) {
      untyped.compareAndSet(null, cause);
    }
  }

  /**
   * Returns the first append failure that was not a {@code LogException}. The API forbids such
   * failures, because they do not state the append's outcome.
   */
  public Optional<Throwable> untypedFailure() {
    return Optional.ofNullable(untyped.get());
  }

  /**
   * Adds a reader that tails the first partition until the load stops. Its reads are recorded in
   * that partition's history.
   */
  public void follow(ReplicatedLog log) {
    follower =
        FollowingReader.start(
            new RecordedReader(log, 0, partitions.get(0).history(), HistoryClock::nowNs),
            strongestRead(cluster),
            retention(cluster).map(RetentionPolicy::keepsAll).orElse(true));
  }

  /** Suspends the load and its clock until {@link #release}. */
  public void hold() {
    clock.hold();
  }

  /** Resumes the load after {@link #hold}. */
  public void release() {
    clock.release();
  }

  /** When the load began, on the wall clock. */
  public long startEpochMs() {
    return startEpochMs;
  }

  /** Returns the running load. All events are timed on its clock. */
  public OpenLoop loop() {
    return running.loop();
  }

  /** Fails if the load has ended, because the missing acknowledgements would look like a stall. */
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

  /**
   * Records the time of a fault, and must be called before each one. The audit counts the records
   * that were acknowledged before the last call as those that the faults put at risk of loss.
   */
  public void faultBegins() {
    lastFaultNs = HistoryClock.nowNs();
  }

  /**
   * Returns an additional producer that records into the first partition's history. Close it before
   * {@link #audit}.
   */
  public RecordedProducer probe(ReplicatedLog log, int recordBytes) {
    Recorded first = partitions.get(0);
    recordBytesMax = Math.max(recordBytesMax, recordBytes);
    return new RecordedProducer(
        log, first.producers().size(), recordBytes, first.history(), HistoryClock::nowNs);
  }

  /** Ends the load. */
  public LoadResult stop() throws InterruptedException {
    release();
    LoadResult result = end().stop();
    if (follower != null) {
      follower.stop();
    }
    return result;
  }

  /**
   * Reads a partition back after the load has stopped, and records the result in its history.
   * Returns the scanner, so that the caller can add further scans.
   */
  public LogScan readBack(int index, ReplicatedLog reader, String name)
      throws InterruptedException {
    Recorded partition = partitions.get(index);
    partition.producers().forEach(RecordedProducer::close);
    LogScan scan = scan(cluster, partition.history(), recordBytesMax);
    // The result can be ignored. A scan that stops early is noted in the history, and the records
    // that the scan missed count as unavailable.
    String unused = scan.live(reader, name, strongestRead(cluster), READ_BACK_MAX);
    return scan;
  }

  /** Reads each partition of the stopped load back through its reader, and checks its history. */
  public List<AckAudit> audit(List<ReplicatedLog> readers)
      throws IOException, InterruptedException {
    List<AckAudit> audits = new ArrayList<>();
    for (int i = 0; i < partitions.size(); i++) {
      var unused = readBack(i, readers.get(i), "reader");
      partitions.get(i).history().close();
      audits.add(Audits.of(partitions.get(i).file(), lastFaultNs));
    }
    return audits;
  }

  /** Ends the load, and throws if a history could not be written to its end. */
  @Override
  public void close() throws IOException {
    end().close();
    if (follower != null) {
      follower.abort();
    }
    closeAll(partitions);
  }

  private static void closeAll(List<Recorded> partitions) throws IOException {
    for (Recorded partition : partitions) {
      partition.producers().forEach(RecordedProducer::close);
      partition.history().close();
    }
  }

  /**
   * Returns a scanner that records into a cluster's history. No record may be larger than {@code
   * recordBytes}.
   */
  public static LogScan scan(Cluster cluster, HistoryWriter history, int recordBytes) {
    return new LogScan(history, HistoryClock::nowNs, retention(cluster), List.of(recordBytes));
  }

  /** Returns the cluster's retention policy, or empty if its backend does not state one. */
  public static Optional<RetentionPolicy> retention(Cluster cluster) {
    return RetentionPolicy.of(cluster.backend(), cluster.spec().settings());
  }

  /** Returns the strongest read consistency that a cluster's backend offers. */
  public static Consistency strongestRead(Cluster cluster) {
    return cluster.backend().capabilities().contains(Capability.LINEARIZABLE_READS)
        ? Consistency.LINEARIZABLE
        : Consistency.COMMITTED;
  }
}
