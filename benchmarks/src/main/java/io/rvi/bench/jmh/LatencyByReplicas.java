package io.rvi.bench.jmh;

import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.TrialScores;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures open-loop append latency of several backends at several replica counts. By default, Raft
 * runs with fsync, and each ISR backend with and without it. Each fork is one repetition of the
 * {@code latency} experiment: it warms up one server JVM per backend, and then runs all loads in
 * short slices in random order, so that changes in the machine's speed affect all loads alike.
 *
 * <p>The primary score is only the trial's duration. The secondary results, here for three replicas
 * with fsync, are {@code isr.n3.group.p50}, {@code isr.n3.group.p99}, the baseline's {@code
 * isr.n3.group.floor.p50} and {@code isr.n3.group.floor.p99}, and the paired ratios {@code
 * raft.n3.group.p50.against-isr} and {@code raft.n3.group.p50.against-isr-flush-none}. If only one
 * flush class is measured, the names omit it, as in {@code isr.n3.p50}. A design that misses the
 * rate has {@code mark.isr.n3.p50.saturated} instead.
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

  /**
   * The factor on the JIT thresholds of the client and the nodes. Their code is then compiled after
   * fewer appends, which shortens every warm-up.
   */
  public static final double THRESHOLDS = 0.25;

  /** The default flush classes. */
  public static final String FLUSH = "group+none";

  /** Runs one repetition on fresh clusters, and throws if any load failed. */
  @Benchmark
  public Findings trial(Loads loads, LayoutParams layout, WarmUpParams warmUp, TrialRun run)
      throws Exception {
    // Use a random seed, because forks must not all use the same order and a fork does not know its
    // own number. The plan records the seed.
    long seed = ThreadLocalRandom.current().nextInt();
    Plan plan = InterleavedPlan.of(loads.cells(), loads.each(layout), warmUp.warmUpSeconds, seed);
    Findings findings = run.of(loads, plan, JvmSpec.DEFAULT.withThresholdScaling(THRESHOLDS));
    for (CellFinding finding : findings.cells()) {
      LoadFinding load = Objects.requireNonNull(finding.load());
      // A design that misses the rate gets no latency, but must not cost the others theirs.
      if (!load.saturated() || load.refusal() != null) {
        JmhAudit.requireFigures(load);
      }
    }
    TrialFigures.report(TrialScores.paired(plan, findings));
    return findings;
  }

  /** The clusters that each fork measures, and their load. */
  @State(Scope.Benchmark)
  public static class Loads extends LabParams {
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

    /**
     * The flush class. If several classes are joined by "+", each fork measures all of them,
     * interleaved.
     */
    @Param(FLUSH)
    public String flush = "";

    /**
     * Which of the flush classes each backend runs: designs such as {@code raft/group}, joined by
     * "+" or commas, or {@code every}, or {@code recommended}, with which Raft runs only with
     * fsync. If the command sets {@code flush}, the default is {@code every}.
     */
    @Param(FlushChoices.RECOMMENDED)
    public String deployments = "";

    /**
     * Where the nodes run: shared (one server JVM for each backend), processes, hosts, or embedded
     * (in the fork's JVM).
     */
    @Param("shared")
    public String topology = "";

    /** Appends per second. */
    @Param("150")
    public int ratePerSecond;

    /**
     * Seconds of measurement for each load. The defaults give the 3,000 appends that a p99 needs.
     */
    @Param("20")
    public int seconds;

    /**
     * The most seconds that each fork adds, in all, for the loads whose p99 is neither precise nor
     * clearly on one side of the limit {@code p99}. Without a limit, it adds none.
     */
    @Param("0")
    public int extraSeconds;

    /** Whether the baselines take turns too. */
    @Param("true")
    public boolean latencyBaseline;

    /** The arrival pattern: constant, poisson (like independent users) or bursts (of ten). */
    @Param("constant")
    public String arrivals = "";

    @Override
    String topology() {
      return topology;
    }

    InterleavedPlan.Load each(LayoutParams layout) throws IOException {
      Optional<Duration> limit =
          Optional.of(ForkFiles.value(RunKeys.P99_LIMIT)).filter(time -> !time.isZero());
      Workload workload = InterleavedPlan.appends(arrivals, layout.layout());
      return new InterleavedPlan.Load(
          ratePerSecond,
          seconds,
          workload,
          ForkFiles.linkDelay(),
          InterleavedPlan.untilDecided(limit, extraSeconds),
          latencyBaseline,
          ForkFiles.checksRate());
    }

    List<Cell> cells() {
      return ForkCells.measured(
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
