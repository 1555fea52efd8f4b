package io.rvi.bench.jmh;

import io.rvi.bench.config.internal.FlushChoices;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.LoadScope;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.analysis.Planner;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.experiments.jmh.TrialScores;
import io.rvi.bench.internal.trial.Slicing;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.internal.ImpliedTestbed;
import io.rvi.bench.lab.internal.Testbed;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures open-loop append latency of several backends at several replica counts. By default, Raft
 * runs with fsync, and each ISR backend with and without it. Each fork is one repetition of the
 * {@code latency} experiment: it warms up one cluster per backend, and then runs all loads in short
 * slices in random order, so that changes in the machine's speed affect all loads alike.
 *
 * <p>The primary score is only the trial's duration. The secondary results, here for three replicas
 * with fsync, are {@code isr.n3.group.p50}, {@code isr.n3.group.p99}, the baseline's {@code
 * isr.n3.group.floor.p50} and {@code isr.n3.group.floor.p99}, and the paired ratios {@code
 * raft.n3.group.p50.against-isr} and {@code raft.n3.group.p50.against-isr-flush-none}. If only one
 * flush class is measured, the names omit it, as in {@code isr.n3.p50}.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar LatencyByReplicas -p
 * backend=isr,raft -p replicas=1,3,5}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(value = 5, jvmArgsPrepend = "-XX:CompileThresholdScaling=" + LatencyByReplicas.THRESHOLDS)
@Threads(1)
@Timeout(time = 365, timeUnit = TimeUnit.DAYS) // One iteration includes every warm-up and load.
public class LatencyByReplicas {

  /** The separator in a list value. With commas, JMH would run each element in a separate fork. */
  static final String AND = "+";

  /**
   * The factor on the JIT thresholds of the client and the nodes. Their code is then compiled after
   * fewer appends, which shortens every warm-up.
   */
  static final double THRESHOLDS = 0.25;

  /**
   * The maximum number of slices into which a load is divided. This constant and the next two match
   * the slicing of the default run and the {@code quick} preset.
   */
  private static final int ROUNDS_MAX = 30;

  private static final int ROUNDS_PER_SECOND = 2;

  private static final Duration SLICE_LEAD_IN = Duration.ofMillis(20);

  /** Runs one repetition on fresh clusters, and throws if any load failed. */
  @Benchmark
  public Findings trial(Loads loads) throws IOException, StartException, InterruptedException {
    // Use a random seed, because forks must not all use the same order and a fork does not know its
    // own number. The plan records the seed.
    Plan plan =
        plan(
            loads.cells(),
            loads.ratePerSecond,
            loads.warmUpSeconds,
            loads.seconds,
            ThreadLocalRandom.current().nextInt());
    Findings findings =
        new TrialRun(loads.testbed, Path.of(loads.dataDir).toAbsolutePath(), loads.rawDir)
            .of(plan, JvmSpec.DEFAULT.withThresholdScaling(THRESHOLDS));
    findings
        .cells()
        .forEach(found -> OpenLoopLatency.requireFigures(Objects.requireNonNull(found.load())));
    TrialFigures.report(TrialScores.paired(plan, findings));
    return findings;
  }

  static Plan plan(List<Cell> cells, int ratePerSecond, int warmUpSeconds, int seconds, long seed) {
    WarmUpLimits limits = JmhWarmUp.limits(warmUpSeconds);
    boolean isAutomatic = warmUpSeconds == JmhWarmUp.AUTOMATIC;
    int rounds = rounds(ratePerSecond, seconds);
    Duration leadIn = isAutomatic ? SLICE_LEAD_IN.multipliedBy(rounds) : limits.min();
    Shape shape =
        Shape.builder(ratePerSecond)
            .warmUp(leadIn)
            .measured(Duration.ofSeconds(seconds))
            .resumeMax(Duration.ofSeconds(1))
            .lossRecords(0)
            .warmUpMax(isAutomatic ? limits.max() : null)
            .rounds(rounds)
            .build();
    LoadScope scope =
        LoadScope.builder(cells.stream().map(Cell::name).toList(), 1)
            .oneJvm(cells.get(0).topology() == Topology.EMBEDDED)
            .onlyLatency()
            .build();
    return Planner.plan(
        Plan.builder(LatencyByReplicas.class.getSimpleName())
            .seed(seed)
            .shape(shape)
            .cells(cells)
            .load(scope));
  }

  /** The number of slices into which each load is divided. */
  static int rounds(int ratePerSecond, int seconds) {
    return Slicing.rounds(
        (int) Math.min(ROUNDS_MAX, (long) ROUNDS_PER_SECOND * seconds),
        (double) ratePerSecond * seconds,
        Duration.ZERO,
        Optional.empty());
  }

  static List<String> split(String list) {
    return Stream.of(list.split(Pattern.quote(AND), -1)).distinct().toList();
  }

  /**
   * The benchmark's parameters. Those without a comment are documented in {@link ClusterParams}.
   */
  @State(Scope.Benchmark)
  public static class Loads {

    /**
     * The backends that each fork measures, joined by "+". rvi also accepts commas as separators,
     * and {@code -p backend} as an alias.
     */
    @Param("isr+raft")
    public String backends = "";

    /**
     * The replica counts that each fork measures, joined by "+". rvi also accepts commas as
     * separators, and {@code -p replicas} as an alias.
     */
    @Param("3")
    public String replicaCounts = "";

    @Param("1024")
    public int recordBytes;

    /**
     * The flush class. If several classes are joined by "+", each fork measures all of them,
     * interleaved.
     */
    @Param("group+none")
    public String flush = "";

    /**
     * Which of the flush classes each backend runs: designs such as {@code raft/group}, joined by
     * "+" or commas, or {@code every}, or {@code recommended}, with which Raft runs only with
     * fsync. If the command sets {@code flush}, the default is {@code every}.
     */
    @Param(FlushChoices.RECOMMENDED)
    public String deployments = "";

    /**
     * Where the nodes run. With {@code embedded}, all nodes share the fork's JVM, which warms up
     * much sooner.
     */
    @Param("processes")
    public String topology = "";

    @Param("")
    public String settings = "";

    @Param("rvi-lab")
    public String dataDir = "";

    /** Appends per second. At 250, five Raft processes and the client can saturate two cores. */
    @Param("150")
    public int ratePerSecond;

    /**
     * Warm-up time in seconds. With -1, each backend warms up until it reaches a steady state, but
     * for at most eight minutes.
     */
    @Param("" + JmhWarmUp.AUTOMATIC)
    public int warmUpSeconds;

    /**
     * Seconds of measurement for each load. The defaults give the 3,000 appends that a p99 needs.
     */
    @Param("20")
    public int seconds;

    /** The directory for the raw measurement files, with one subdirectory per trial. */
    @Param("rvi-raw")
    public String rawDir = "";

    private Testbed testbed = Testbed.LOCAL;

    /** Connects to the SSH hosts, if the topology uses any, and prepares the simulated disk. */
    @Setup(Level.Trial)
    public void connect() throws IOException {
      testbed = ClusterParams.connect(ForkFiles.hostsFile(), topology);
    }

    /** Disconnects from the SSH hosts. */
    @TearDown(Level.Trial)
    public void disconnect() {
      ImpliedTestbed.replace(Testbed.LOCAL);
    }

    List<Cell> cells() {
      return Combinations.cells(
          Map.of(
              Combination.BACKENDS,
              backends,
              Combination.REPLICA_COUNTS,
              replicaCounts,
              "recordBytes",
              Integer.toString(recordBytes),
              Combination.FLUSH,
              flush,
              Combination.DEPLOYMENTS,
              deployments,
              "topology",
              topology,
              "settings",
              settings));
    }
  }
}
