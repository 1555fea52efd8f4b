package io.rvi.bench.jmh;

import io.rvi.bench.finding.SaturationTrial;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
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
 * Measures the maximum append throughput relative to the baseline, which moves the same bytes
 * through sockets and files without a replication protocol. The result names call the baseline the
 * "floor".
 *
 * <p>Any log that batches would beat a baseline that forwards single records. The baseline
 * therefore forwards payloads as large as the log's batches can be, and keeps as many requests in
 * flight as the log's client does. The baseline does no per-record work. For small records the
 * ratio is therefore low, which shows the log's per-record overhead.
 *
 * <p>A log without a retention limit keeps growing the page cache into memory that was never used
 * before. A virtual machine allocates such memory several times more slowly than recently freed
 * memory. The baseline avoids this cost by reusing its files. So that the log does too, its
 * settings default to {@code log.retention.bytes=64MiB}, {@code log.segment.bytes=64MiB} and {@code
 * request.deadline=2s}, as far as its backend has them.
 *
 * <p>Ignore the primary score, which is only the duration of the trial. The secondary results are
 * the cluster's {@code rate} and the baseline's {@code floor.rate}, both in records per second,
 * their ratio {@code rate.ratio}, and {@code floor.batch}, the size of a baseline payload in
 * records.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar SaturationAgainstFloor -p
 * backend=isr -p recordBytes=100,1024 }
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Fork(5)
@Threads(1)
@Timeout(time = 1, timeUnit = TimeUnit.HOURS) // One iteration includes the whole warm-up.
@State(Scope.Benchmark)
public class SaturationAgainstFloor {

  /** The deadline is short because ISR keeps every record for twice that time. */
  private static final Map<String, String> RETENTION =
      Map.of(
          RetentionPolicy.BYTES_KEY,
          "64MiB",
          "log.segment.bytes",
          "64MiB",
          CommonSettings.REQUEST_DEADLINE.key(),
          "2s");

  /** The number of appends in flight. */
  @Param("512")
  public int depth;

  /**
   * Duration of each of the three measurements, in seconds. The default is short so that writes do
   * not start to block on disk write-back.
   */
  @Param("3")
  public int seconds;

  /** Measures the baseline, then the cluster, then the baseline again. */
  @Benchmark
  public SaturationTrial trial(ClusterParams cluster, WarmUpParams warmUp) throws Exception {
    Cell cell = withRetention(cluster.cell());
    Duration length = Duration.ofSeconds(seconds);
    SaturationTrial result =
        BaselineRun.of(cluster, cell, warmUp, trials -> trials.saturation(depth, length));
    TrialFigures.report("rate", result.cell(), "records/s");
    TrialFigures.report("floor.rate", result.baseline(), "records/s");
    TrialFigures.report("rate.ratio", result.ratio(), "x");
    TrialFigures.count("floor.batch", result.batchRecords(), "records");
    return result;
  }

  /** Adds the default retention to a cell. The user's own settings win. */
  public static Cell withRetention(Cell cell) {
    Map<String, String> settings = new TreeMap<>(RETENTION);
    settings
        .keySet()
        .retainAll(Lab.backend(cell.backend()).settings().stream().map(Setting::key).toList());
    settings.putAll(cell.settings());
    return new Cell(
        cell.backend(),
        cell.replicas(),
        cell.flush(),
        cell.recordBytes(),
        cell.topology(),
        settings,
        cell.crashes());
  }
}
