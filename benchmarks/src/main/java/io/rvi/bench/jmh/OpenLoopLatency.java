package io.rvi.bench.jmh;

import io.rvi.bench.experiment.jmh.TrialScores;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Workload;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.Objects;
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
 * results are reported only for appends with constant arrivals, one partition, one producer, no
 * consumers and no {@code roundTrip}, and only if the baseline sustains the rate.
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
  /** Runs one trial on a fresh cluster, and throws if it failed. */
  @Benchmark
  public LoadFinding trial(ClusterParams cluster, Load load, WarmUpParams warmUp, TrialRun run)
      throws Exception {
    LoadSpec loadSpec = load.loadSpec(warmUp.limits());
    Duration baselineTime = Duration.ofSeconds(load.floorSeconds);
    try (PacedBaseline baseline = new PacedBaseline(cluster, loadSpec, baselineTime)) {
      baseline.measureBefore();
      CellFinding finding = run.of(cluster, cluster.cell(), loadSpec);
      LoadFinding measured = Objects.requireNonNull(finding.load());
      JmhAudit.reportDropouts(Objects.requireNonNull(measured.audit()).dropouts());
      JmhAudit.requireFigures(measured);
      JmhWarmUp.report(Objects.requireNonNull(measured.warmUp()));
      TrialFigures.report(TrialScores.of(finding));
      baseline.measureAfter(measured);
      return measured;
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

    /** Seconds of measurement. The defaults give just enough samples for a p99.9. */
    @Param("120")
    public int seconds;

    /** Seconds of each baseline run, before and after the trial; 0 skips the baseline. */
    @Param("12")
    public int floorSeconds;

    LoadSpec loadSpec(WarmUpLimits limits) {
      return LoadSpec.builder(ratePerSecond)
          .warmUp(limits.min())
          .measured(Duration.ofSeconds(seconds))
          .resumeMax(Duration.ofSeconds(1))
          .warmUpMax(limits.max())
          .linkDelay(ForkFiles.linkDelay().orElse(null))
          .workload(
              new Workload(
                  SettingType.oneOf(Workload.Kind.class).parse(operation),
                  SettingType.oneOf(Workload.Rhythm.class).parse(arrivals),
                  layout()))
          .build();
    }
  }
}
