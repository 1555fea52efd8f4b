package io.rvi.bench.experiment;

import io.rvi.bench.internal.trial.BaselineTrials;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Compares one client's maximum append rate on a cell with the maximum rate of the baseline, which
 * runs before and after the cell. The cell and the baseline each run alone on the machine.
 *
 * <p>The baseline's payload is as large as the cell's largest possible average batch. That batch is
 * the number of appends in flight divided by the number of requests in flight, and is limited by
 * {@code batchBytes}. The cell and the baseline keep the same number of requests in flight.
 */
public final class SaturationTrial {

  private final Lab lab;
  private final Path base;
  private final Cell cell;
  private final int underWay;

  /**
   * Prepares a trial.
   *
   * @param base an existing directory for the baseline's files, on the lab's file system
   * @param cell must have the flush class {@code none}
   */
  public SaturationTrial(Lab lab, Path base, Cell cell, int underWay) {
    BaselineTrials.requireNoFlush(cell);
    this.lab = lab;
    this.base = base;
    this.cell = cell;
    this.underWay = underWay;
  }

  /**
   * Measures the baseline, the cell and the baseline again.
   *
   * @deprecated use the JMH benchmark {@code SaturationAgainstFloor}
   */
  @Deprecated
  public Result run(Duration warmUp, Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    return new BaselineTrials(lab, base, cell, WarmUpLimits.fixed(warmUp), curve -> {})
        .saturation(underWay, measured);
  }

  /**
   * The records per second of the cell and of the baseline before and after it.
   *
   * @param batchRecords the number of records that one payload of the baseline stands for
   */
  public record Result(int batchRecords, double floorBefore, double cell, double floorAfter) {
    /** The mean of the two baseline runs. */
    public double floor() {
      return (floorBefore + floorAfter) / 2;
    }

    /** The cell's rate as a fraction of the baseline's. */
    public double ratio() {
      return cell / floor();
    }
  }
}
