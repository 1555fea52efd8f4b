package io.rvi.bench.jmh;

import io.rvi.bench.experiment.FloorTrial;
import io.rvi.bench.internal.trial.BaselineTrials;
import io.rvi.bench.internal.trial.LostRecordsException;
import io.rvi.bench.lab.Lab;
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
public class AgainstFloor {
  private static final double P50 = 50;
  private static final double P99 = 99;
  private static final double NS_PER_US = 1e3;

  /** Measures the baseline, then the cluster, then the baseline again. */
  @Benchmark
  public FloorTrial trial(ClusterParams params, Length length) throws Exception {
    try (Lab lab = Lab.open(params.base(), params.testbed())) {
      FloorTrial result =
          new BaselineTrials(
                  lab,
                  params.base(),
                  params.cell(false),
                  JmhWarmUp.limits(length.warmUpSeconds),
                  JmhWarmUp::report)
              .latency(Duration.ofSeconds(length.seconds));
      TrialFigures.report("p50", result.cellNs(P50) / NS_PER_US, "us");
      TrialFigures.report("p99", result.cellNs(P99) / NS_PER_US, "us");
      TrialFigures.report("floor.p50", result.floorNs(P50) / NS_PER_US, "us");
      TrialFigures.report("floor.p99", result.floorNs(P99) / NS_PER_US, "us");
      TrialFigures.report("p50.ratio", result.ratio(P50), "x");
      TrialFigures.report("p99.ratio", result.ratio(P99), "x");
      return result;
    } catch (LostRecordsException e) {
      ForkFiles.noteLoss(params.cell(false).name());
      throw e;
    }
  }

  /** The durations of the warm-up and the measurements. */
  @State(Scope.Benchmark)
  public static class Length {
    /**
     * Warm-up time in seconds. With -1, the warm-up lasts until the cluster reaches a steady state,
     * but at most eight minutes.
     */
    @Param("" + JmhWarmUp.AUTOMATIC)
    public int warmUpSeconds;

    /** Duration of each of the three measurements, in seconds. */
    @Param("4")
    public int seconds;
  }
}
