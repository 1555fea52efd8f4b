package io.rvi.bench.jmh;

import io.rvi.bench.experiment.SaturationTrial;
import io.rvi.bench.internal.trial.BaselineTrials;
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
 * The question: how much of what the machine's sockets and files can carry does a saturated log
 * reach?
 *
 * <p>The trap: a floor that passes single records on is beaten by whoever batches. Here the floor
 * passes on payloads as large as the log's batches can be, as many under way, and has nothing to do
 * for each record. So the part is small where records are: it says what records cost.
 *
 * <p>Another trap: a log that only grows soon takes memory that nothing used before, and a virtual
 * machine finds that several times more slowly than memory that was freed. The floor reuses its
 * files; give the log a retention, as below, so that it does too.
 *
 * <p>The score is the length of the trial and means nothing. The secondary results: {@code rate} of
 * the cell and {@code floor.rate}, both in records a second, and {@code rate.ratio}.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar SaturationAgainstFloor -p
 * backend=isr -p recordBytes=100,1024 -p dataDir=/dev/shm -p
 * "settings=log.retention.bytes=64MiB;log.segment.bytes=64MiB;request.deadline=2s"}
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(3)
@Threads(1)
@Timeout(time = 1, timeUnit = TimeUnit.HOURS) // One iteration includes the whole warm-up.
public class SaturationAgainstFloor {
  /**
   * Floor, cell, floor.
   *
   * @param params which cell
   * @param load how much and how long
   * @throws Exception when one of them failed
   */
  @Benchmark
  public SaturationTrial.Result trial(ClusterParams params, Load load) throws Exception {
    try (Lab lab = Lab.open(params.base())) {
      SaturationTrial.Result result =
          new BaselineTrials(
                  lab,
                  params.base(),
                  params.cell(false),
                  JmhWarmUp.limits(load.warmUpSeconds),
                  JmhWarmUp::report)
              .saturation(load.depth, Duration.ofSeconds(load.seconds));
      TrialFigures.report("rate", result.cell(), "records/s");
      TrialFigures.report("floor.rate", result.floor(), "records/s");
      TrialFigures.report("rate.ratio", result.ratio(), "x");
      TrialFigures.count("floor.batch", result.batchRecords(), "records");
      return result;
    }
  }

  /** The load on cell and floors. */
  @State(Scope.Benchmark)
  public static class Load {
    /** Appends under way. */
    @Param("512")
    public int depth;

    /** Seconds of warm-up; -1 warms until a steady state, for at most eight minutes. */
    @Param("" + JmhWarmUp.AUTOMATIC)
    public int warmUpSeconds;

    /** Seconds of each that count: few, as where files are on a disk none is to wait for it. */
    @Param("3")
    public int seconds;
  }
}
