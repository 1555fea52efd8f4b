package io.rvi.bench.jmh;

import io.rvi.bench.finding.BaselineComparison;
import java.time.Duration;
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
 * Measures the latency of a single append relative to the baseline, which makes the same network
 * hops and file writes without a replication protocol. The result names call the baseline the
 * "floor".
 *
 * <p>Absolute latencies are not comparable between machines, or between a quiet and a busy hour on
 * one machine. The baseline therefore runs on the same machine, immediately before and after the
 * cluster. The baseline and the cluster are each measured with one operation in flight.
 *
 * <p>Ignore the primary score, which is only the duration of the trial. The secondary results are
 * the cluster's {@code p50} and {@code p99}, the baseline's {@code floor.p50} and {@code
 * floor.p99}, and their ratios {@code p50.ratio} and {@code p99.ratio}.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar jmh.AgainstFloor -p backend=isr
 * -p recordBytes=100}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(5)
@Threads(1)
@Timeout(time = 1, timeUnit = TimeUnit.HOURS) // One iteration includes the whole warm-up.
@State(Scope.Benchmark)
public class AgainstFloor {
  /** Duration of each of the three measurements, in seconds. */
  @Param("4")
  public int seconds;

  /** Measures the baseline, then the cluster, then the baseline again. */
  @Benchmark
  public BaselineComparison trial(ClusterParams cluster, WarmUpParams warmUp) throws Exception {
    Duration length = Duration.ofSeconds(seconds);
    BaselineComparison result =
        BaselineRun.of(cluster, cluster.cell(), warmUp, trials -> trials.latency(length));
    TrialFigures.micros("p50", result.cellNs(50));
    TrialFigures.micros("p99", result.cellNs(99));
    TrialFigures.micros("floor.p50", result.baselineNs(50));
    TrialFigures.micros("floor.p99", result.baselineNs(99));
    TrialFigures.report("p50.ratio", result.ratio(50), "x");
    TrialFigures.report("p99.ratio", result.ratio(99), "x");
    return result;
  }
}
