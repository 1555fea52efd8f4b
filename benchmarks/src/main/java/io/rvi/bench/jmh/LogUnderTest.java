package io.rvi.bench.jmh;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.CompilationWatch;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.SteadyState;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.LoadAudit;
import io.rvi.bench.trial.LostRecordsException;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** A fresh cluster with one initially empty topic. The cluster runs until the fork ends. */
@State(Scope.Benchmark)
public class LogUnderTest {
  private static final String TOPIC = "jmh";

  /** The maximum number of appends in flight while the log is filled. */
  private static final int FILL_DEPTH = 128;

  /**
   * Time limit of the automatic warm-up that precedes JMH's warm-up iterations. 0 disables the
   * automatic warm-up. The default is 0 when {@code -wi} or {@code -w} is given.
   */
  @Param("" + JmhWarmUp.MAX_SECONDS)
  public int warmUpMaxSeconds;

  private final List<WarmUpCurve.Window> iterations = new ArrayList<>();
  private WarmUpCurve curve = new WarmUpCurve(List.of(), false);
  private long iterationStartNs;
  private Duration deadline = Duration.ZERO;
  private @Nullable CompilationWatch compilation;
  private @Nullable Cluster cluster;
  private @Nullable Lab lab;
  private @Nullable Cell cell;
  private @Nullable TopicClients clients;
  private LoadAudit.Extent extent = LoadAudit.Extent.ALL;
  private @Nullable JmhAudit audit;

  /** Starts the cluster. If that fails, nothing is left running. */
  @Setup(Level.Trial)
  public void start(ClusterParams params) throws Exception {
    if (warmUpMaxSeconds < 0) {
      throw new IllegalArgumentException(
          "warmUpMaxSeconds must be 0 or more, not " + warmUpMaxSeconds);
    }
    cell = params.cell();
    lab = params.openLab();
    try {
      cluster =
          lab.start(
              Topics.withOwnBalancing(CellCluster.spec(cell).withShortPauses(), Duration.ZERO));
      deadline = CellSettings.deadline(cell);
    } catch (Exception e) {
      // JMH does not call the tear-down method of a state whose setup failed.
      stop();
      throw e;
    }
  }

  /** Returns the topic's clients. The first call creates the topic and connects the clients. */
  synchronized TopicClients open(Layout layout) {
    if (clients == null) {
      Cluster started = Objects.requireNonNull(cluster, "the cluster was not started");
      orStop(
          () -> {
            LogClient client = started.connect("jmh", Map.of());
            Topics.create(client, TOPIC, layout.partitions(), cell().replicas());
            clients = new TopicClients(started, client, TOPIC, layout, cell().recordBytes(), 1);
            clients.spreadLeaders();
          });
    }
    return Objects.requireNonNull(clients);
  }

  /** Appends records for a benchmark to read, and fails the fork if one of them is lost. */
  synchronized void fill(int records) {
    LoadAudit filling =
        new LoadAudit(Objects.requireNonNull(cluster), clients(), cell(), LoadAudit.Extent.ALL, 1);
    orStop(
        () -> {
          appendAll(filling, records);
          try {
            LoadAudit.requireRecords(filling.readBack());
          } catch (LostRecordsException e) {
            ForkFiles.noteLoss(cell().name());
            throw e;
          }
        });
  }

  @SuppressWarnings("try") // Acknowledgements are tracked until the round is closed.
  private void appendAll(LoadAudit filling, int records) {
    try (LoadAudit.Round unused = filling.begin()) {
      Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
      for (int i = 0; i < records; i++) {
        if (inFlight.size() == FILL_DEPTH) {
          inFlight.remove().join();
        }
        inFlight.add(clients().append(i));
      }
      inFlight.forEach(CompletableFuture::join);
    }
  }

  private void orStop(StepWork work) {
    try {
      work.run();
    } catch (StartException
        | TrialException
        | IOException
        | InterruptedException
        | RuntimeException e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      stop();
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  Cell cell() {
    return Objects.requireNonNull(cell);
  }

  /**
   * Warms up the cluster with the benchmark's operation. The warm-up runs only once, even if
   * several threads call this method.
   *
   * @param depth the number of operations that the benchmark keeps in flight
   */
  synchronized void warm(Operation operation, int depth) {
    extent = depth == 1 ? LoadAudit.Extent.ALL : LoadAudit.Extent.SAMPLE;
    if (warmUpMaxSeconds == 0 || !curve.windows().isEmpty()) {
      return;
    }
    WarmUpLimits limits = new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(warmUpMaxSeconds));
    System.out.printf(
        "%n# Warming up until latency is steady, for at most %d s%n", warmUpMaxSeconds);
    try {
      curve =
          ClusterWarmUp.forClosedLoop(
              Objects.requireNonNull(cluster), limits, operation, depth, deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the warm-up was interrupted", e);
    }
    orStop(clients()::spreadLeaders);
    JmhWarmUp.print(curve);
  }

  /** Starts monitoring JIT compilation and auditing the iteration. */
  @Setup(Level.Iteration)
  public void beginIteration() {
    Cluster started = Objects.requireNonNull(cluster);
    compilation = new CompilationWatch(started);
    if (audit == null) {
      audit = new JmhAudit(new LoadAudit(started, clients(), cell(), extent, 1));
    }
    audit.beginIteration();
    iterationStartNs = System.nanoTime();
  }

  /**
   * Throws if a node was lost. Otherwise reports any replica that dropped out, and whether the
   * cluster was in a steady state. If the automatic warm-up is disabled, the steady state is judged
   * by JIT compilation alone, because this class cannot see the latencies that JMH measures.
   */
  @TearDown(Level.Iteration)
  public void endIteration() {
    ClusterWarmUp.requireAllNodes(Objects.requireNonNull(cluster));
    long lengthMs = (System.nanoTime() - iterationStartNs) / 1_000_000;
    Objects.requireNonNull(audit).endIteration();
    iterations.add(
        new WarmUpCurve.Window(
            "jmh", lengthMs, 0, 0, Objects.requireNonNull(compilation).nextMs()));
    JmhWarmUp.report(
        curve.seconds(),
        warmUpMaxSeconds == 0 ? SteadyState.isCompilationQuiet(iterations) : curve.steady());
  }

  /** Checks the acknowledged records, then closes the clients and stops the cluster. */
  @TearDown(Level.Trial)
  public void stop() {
    try {
      if (audit != null) {
        audit.endTrial();
      }
    } catch (LostRecordsException e) {
      ForkFiles.noteLoss(cell().name());
      throw e;
    } finally {
      if (clients != null) {
        clients.close();
      }
      if (lab != null) {
        lab.close();
      }
    }
  }

  /** The topic's clients. Creates a single-partition topic if {@link #open} was not called. */
  TopicClients clients() {
    return clients == null ? open(Layout.SINGLE) : clients;
  }

  /** Returns the log of the topic's first partition. */
  ReplicatedLog log() {
    return clients().partitions().get(0);
  }
}
