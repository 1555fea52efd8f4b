package io.rvi.bench.experiment;

import io.rvi.bench.internal.trial.BaselineTrials;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Sets the most appends a second that one client reaches beside the saturated floor: floor, cell,
 * floor, each alone on the machine.
 *
 * <p>The floor's payload is a batch as large as the cell's can be on average: the appends under way
 * divided by the requests under way, at most {@code batchBytes}. It has as many under way as the
 * cell has requests.
 */
public final class SaturationTrial {

  private final Lab lab;
  private final Path base;
  private final Cell cell;
  private final int underWay;

  /**
   * Prepares a trial.
   *
   * @param base an existing directory for the floor's files, on the file system of the lab
   * @param cell which cell; of flush class {@code none}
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
   * A cell and the floors around it, in records a second.
   *
   * @param batchRecords records whose bytes a payload of the floor has
   * @param floorBefore the floor, measured before the cell
   * @param floorAfter the floor, measured after the cell
   */
  public record Result(int batchRecords, double floorBefore, double cell, double floorAfter) {
    /** The mean of the two floors. */
    public double floor() {
      return (floorBefore + floorAfter) / 2;
    }

    /** What part of the floor's rate the cell reaches. */
    public double ratio() {
      return cell / floor();
    }
  }
}
