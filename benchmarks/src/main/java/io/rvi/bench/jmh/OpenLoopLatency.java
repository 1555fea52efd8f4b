package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.PacedFloor;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.experiment.internal.marks.MissedRate;
import io.rvi.bench.experiment.internal.marks.Warning;
import io.rvi.bench.internal.experiments.jmh.TrialScores;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.trial.Baselines;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.SettingType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures latency at a fixed request rate that does not drop when the log is slow.
 *
 * <p>JMH does not time the operations, because its closed loop sends less while the log is slow and
 * so omits the slow samples (coordinated omission). Instead, a sender starts operations on a
 * schedule, and each operation is timed from its intended start.
 *
 * <p>The primary score is only the trial's duration. Each secondary result is a mean over forks,
 * with JMH's confidence interval; one fork is one sample. The main secondary results are:
 *
 * <ul>
 *   <li>{@code p50}, {@code p99} and {@code p99.9}: latency over all scheduled operations, with
 *       failed ones counted as infinitely slow. A percentile with too few samples is omitted; p99.9
 *       needs 29,950 samples, which the default parameters provide
 *   <li>{@code achieved}: the actual rate
 *   <li>{@code lateness.p99} and {@code sender.cores}: the sender's delay behind its schedule, and
 *       its CPU usage
 *   <li>{@code leader.moves}: leader changes, measured as the increase in the partition's epoch
 *       during the load
 * </ul>
 *
 * <p>A trial throws if it misses its target rate, if its consumers fall behind, or if so many
 * operations fail that a reported percentile would be infinite.
 *
 * <p>Tail latency may come from the machine rather than the log: occasional pauses of a few
 * milliseconds also delay bare sockets and files. A baseline of bare sockets and files is therefore
 * measured at the same rate just before and after the trial, and reported as {@code floor.p50} and
 * {@code floor.p99}. {@code p99.ratio} is the log's p99 divided by the baseline's. These three
 * results are reported only for appends with constant arrivals, one partition, one producer and no
 * consumers, and only if the baseline sustains the rate.
 *
 * <p>{@code operation=visible} times an append until a consumer has read the record. The consumer
 * has its own client, and polls again 1 ms after an empty read. {@code operation=read} times a read
 * of one record anywhere in the log.
 *
 * <p>The appends are spread over the given number of {@code partitions} and {@code producers}. If
 * {@code consumers} is greater than 0, the results {@code end-to-end.p50} and {@code
 * end-to-end.p99} time the same appends until a consumer receives them.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar OpenLoopLatency -p
 * backend=isr,raft -p replicas=3 -f 3}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(5)
@Threads(1)
@Timeout(time = 3, timeUnit = TimeUnit.DAYS) // One iteration includes the warm-up and the load.
public class OpenLoopLatency {
  private static final Logger LOG = LoggerFactory.getLogger(OpenLoopLatency.class);
  private static final double NS_PER_MS = 1e6;
  private static final double P50 = 0.5;
  private static final double P99 = 0.99;

  /** Runs one trial on a fresh cluster, and throws if it failed. */
  @Benchmark
  @SuppressWarnings("try") // The lab creates and removes the baseline's directory.
  public LoadFinding trial(ClusterParams params, Load shape) throws Exception {
    Cell cell = params.cell(false);
    try (Lab unused = Lab.open(params.base(), params.testbed())) {
      Optional<LoadResult> baselineBefore = shape.baseline(cell, params);
      CellFinding finding =
          new TrialRun(params.testbed(), params.base(), shape.rawDir).of(cell, shape.shape());
      LoadFinding load = Objects.requireNonNull(finding.load());
      JmhAudit.reportDropouts(Objects.requireNonNull(load.audit()).dropouts());
      requireFigures(load);
      JmhWarmUp.report(Objects.requireNonNull(load.warmUp()));
      TrialFigures.report(TrialScores.of(finding));
      if (baselineBefore.isPresent()) {
        shape
            .baseline(cell, params)
            .ifPresent(after -> report(new PacedFloor(baselineBefore.get(), after), load));
      }
      return load;
    }
  }

  /**
   * Rejects a trial whose results would understate its latency.
   *
   * @throws IllegalStateException if the backend refused appends, the target rate was missed, so
   *     many operations failed that a percentile would be infinite, or the consumers fell behind
   */
  static void requireFigures(LoadFinding load) {
    LoadFinding.Refusal refusal = load.refusal();
    if (refusal != null) {
      throw new IllegalStateException("the backend refused appends: " + refusal.message());
    }
    Optional<Warning> missed = MissedRate.warning(List.of(load));
    if (missed.isPresent()) {
      throw new IllegalStateException(missed.get().text() + "; lower ratePerSecond");
    }
    for (Percentile percentile : List.of(load.p50(), load.p99(), load.p999())) {
      if (percentile.carried() && percentile.atLeast()) {
        throw new IllegalStateException(
            "the quantile "
                + percentile.quantile()
                + " is "
                + percentile.text()
                + ": appends failed");
      }
    }
    LoadFinding received = load.endToEnd();
    if (received != null
        && (received.saturated() || (received.p99().carried() && received.p99().atLeast()))) {
      throw new IllegalStateException(
          "the consumers fell behind and never received "
              + received.counts().failures()
              + " records; lower ratePerSecond or add consumers");
    }
  }

  private static void report(PacedFloor baseline, LoadFinding load) {
    if (baseline.carries(P50)) {
      TrialFigures.report("floor.p50", baseline.ns(P50) / NS_PER_MS, "ms");
    }
    if (baseline.carries(P99)) {
      TrialFigures.report("floor.p99", baseline.ns(P99) / NS_PER_MS, "ms");
      if (load.p99().carried()) {
        TrialFigures.report("p99.ratio", load.p99().valueNs() / baseline.ns(P99), "x");
      }
    }
  }

  /** The parameters of the load. */
  @State(Scope.Benchmark)
  public static class Load extends LayoutParams {
    /**
     * Target operations per second. At 1,000 appends per second, three Raft nodes saturate two
     * cores.
     */
    @Param("250")
    public int ratePerSecond;

    /** The operation to time: append, visible or read. */
    @Param("append")
    public String operation = "";

    /** The arrival pattern: constant, poisson (like independent users) or bursts (of ten). */
    @Param("constant")
    public String arrivals = "";

    /**
     * Warm-up time in seconds. With -1, the warm-up lasts until the cluster reaches a steady state,
     * but at most eight minutes. After a warm-up of fixed length, the load runs unmeasured for the
     * same length again.
     */
    @Param("" + JmhWarmUp.AUTOMATIC)
    public int warmUpSeconds;

    /** Seconds of measurement. The defaults give just enough samples for a p99.9. */
    @Param("120")
    public int seconds;

    /** Seconds of each baseline run, before and after the trial; 0 skips the baseline. */
    @Param("12")
    public int floorSeconds;

    /** The directory for the raw measurement files, with one subdirectory per trial. */
    @Param("rvi-raw")
    public String rawDir = "";

    /**
     * Measures the baseline at the target rate. Returns empty if the baseline is disabled, does not
     * apply to this workload, or fails with an I/O error.
     */
    Optional<LoadResult> baseline(Cell cell, ClusterParams params) throws InterruptedException {
      if (floorSeconds == 0
          || ratePerSecond > Loads.RECORDED_RATE_MAX
          || !operation.equals("append")
          || !arrivals.equals("constant")
          || !layout().equals(Workload.Layout.SINGLE)) {
        return Optional.empty();
      }
      try {
        Duration measured = Duration.ofSeconds(floorSeconds);
        return Optional.of(
            new Baselines(params.testbed(), params.base()).paced(cell, ratePerSecond, measured));
      } catch (IOException e) {
        LOG.warn("the baseline of {} could not be measured: {}", cell.name(), e.getMessage());
        return Optional.empty();
      }
    }

    Shape shape() {
      WarmUpLimits limits = JmhWarmUp.limits(warmUpSeconds);
      return Shape.builder(ratePerSecond)
          .warmUp(limits.min())
          .measured(Duration.ofSeconds(seconds))
          .resumeMax(Duration.ofSeconds(1))
          .warmUpMax(limits.max())
          .workload(
              new Workload(
                  SettingType.oneOf(Workload.Kind.class).parse(operation),
                  SettingType.oneOf(Workload.Rhythm.class).parse(arrivals),
                  layout()))
          .build();
    }
  }
}
