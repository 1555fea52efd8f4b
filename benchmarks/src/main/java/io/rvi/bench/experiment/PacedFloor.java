package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.Floors;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.floor.Floor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The floor under a cell, at the cell's rate: what bare sockets and files make users wait here. A
 * percentile of the cell that is no longer than the floor's says nothing of the log, but of the
 * machine: of what else runs on it, and of when it runs at all.
 *
 * <p>It sends each record separately, so it saturates at lower rates than a log that batches
 * appends; it then reports no percentile.
 *
 * @param before as measured right before the cell
 * @param after as measured right after it
 */
public record PacedFloor(LoadResult before, LoadResult after) {
  /** A floor is a few loops, which are compiled at once. */
  private static final Duration WARM_UP = Duration.ofSeconds(3);

  private static final Duration CLOSED = Duration.ofMillis(100);

  /**
   * Measures the floor once; nothing else should run.
   *
   * @param cell what it is the floor of
   * @param base an existing directory on the file system that the cell's data lies on
   * @param ratePerSecond the cell's rate, above 0
   * @param measured how long, above 0
   * @throws IOException when the floor failed; nothing is left running
   * @throws InterruptedException when the thread is interrupted; nothing is left running
   */
  public static LoadResult measure(Cell cell, Path base, double ratePerSecond, Duration measured)
      throws IOException, InterruptedException {
    Floor.Timing timing = new Floor.Timing(WARM_UP, CLOSED, measured, ratePerSecond);
    return Floor.measure(Floors.under(cell), base, timing).paced();
  }

  /**
   * Whether both kept the rate and carry a percentile.
   *
   * @param quantile above 0, below 1
   */
  public boolean carries(double quantile) {
    return !before.saturated()
        && !after.saturated()
        && before.percentile(quantile).carried()
        && after.percentile(quantile).carried();
  }

  /**
   * The mean of both, in nanoseconds from the intended start.
   *
   * @param quantile above 0, below 1
   */
  public double ns(double quantile) {
    Percentile first = before.percentile(quantile);
    Percentile second = after.percentile(quantile);
    return (first.valueNs() + second.valueNs()) / 2.0;
  }
}
