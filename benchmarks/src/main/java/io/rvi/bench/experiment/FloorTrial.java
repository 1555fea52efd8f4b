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
 * Sets single appends, one after the other, beside the floor: floor, cell, floor, each alone on the
 * machine. Both are timed in the thread that waits for the answer, so that waking it counts in
 * both.
 */
public final class FloorTrial {

  private final Lab lab;
  private final Path base;
  private final Cell cell;

  /**
   * Prepares a trial.
   *
   * @param base an existing directory for the floor's files, on the file system of the lab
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

  /**
   * A cell and the floors around it; times in nanoseconds.
   *
   * @param floorBefore the floor, measured before the cell
   * @param cell the cell's appends
   * @param floorAfter the floor, measured after the cell
   */
  public record Result(Histogram floorBefore, Histogram cell, Histogram floorAfter) {
    /**
     * A percentile of the cell, in nanoseconds.
     *
     * @param percent 0 to 100
     */
    public double cellNs(double percent) {
      return cell.getValueAtPercentile(percent);
    }

    /**
     * The mean of the two floors' percentile, in nanoseconds.
     *
     * @param percent 0 to 100
     */
    public double floorNs(double percent) {
      return (floorBefore.getValueAtPercentile(percent) + floorAfter.getValueAtPercentile(percent))
          / 2.0;
    }

    /**
     * The cell's percentile as a multiple of the floor's.
     *
     * @param percent 0 to 100
     */
    public double ratio(double percent) {
      return cellNs(percent) / floorNs(percent);
    }
  }
}
