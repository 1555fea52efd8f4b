package io.rvi.bench.experiment;

import io.rvi.bench.internal.trial.Baselines;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;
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

  /**
   * Measures the baseline once, in an existing directory on the cell's file system.
   *
   * @deprecated use the JMH benchmark {@code OpenLoopLatency}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static LoadResult measure(Cell cell, Path base, double ratePerSecond, Duration measured)
      throws IOException, InterruptedException {
    return new Baselines(base).paced(cell, ratePerSecond, measured);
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
