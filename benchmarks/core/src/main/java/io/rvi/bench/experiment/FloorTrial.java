package io.rvi.bench.experiment;

import io.rvi.bench.internal.trial.BaselineTrials;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Compares a cell's latency for sequential appends with the latency of the baseline, which runs
 * before and after the cell. The cell and the baseline each run alone. Both are timed in the thread
 * that waits for the result, so both times include that thread's wake-up.
 */
public final class FloorTrial {

  private final Lab lab;
  private final Path base;
  private final Cell cell;

  /**
   * Prepares a trial.
   *
   * @param base an existing directory for the baseline's files, on the lab's file system
   */
  public FloorTrial(Lab lab, Path base, Cell cell) {
    this.lab = lab;
    this.base = base;
    this.cell = cell;
  }

  /**
   * Measures the baseline, the cell and the baseline again.
   *
   * @deprecated use the JMH benchmark {@code AgainstFloor}
   */
  @Deprecated
  public Result run(Duration warmUp, Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    return new BaselineTrials(lab, base, cell, WarmUpLimits.fixed(warmUp), curve -> {})
        .latency(measured);
  }

  /** The times of the cell and of the baseline before and after it, in nanoseconds. */
  public record Result(Histogram floorBefore, Histogram cell, Histogram floorAfter) {
    /** Returns the cell's latency at a percentile (0 to 100). */
    public double cellNs(double percent) {
      return cell.getValueAtPercentile(percent);
    }

    /** Returns the baseline's latency at a percentile (0 to 100), averaged over its two runs. */
    public double floorNs(double percent) {
      return (floorBefore.getValueAtPercentile(percent) + floorAfter.getValueAtPercentile(percent))
          / 2.0;
    }

    /** Returns the cell's latency divided by the baseline's latency, at a percentile (0 to 100). */
    public double ratio(double percent) {
      return cellNs(percent) / floorNs(percent);
    }
  }
}
