package io.rvi.bench.finding;

import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Percentile;

/**
 * The latency of bare sockets and files at a cell's rate, measured just before and after the cell.
 * If a percentile of the cell does not exceed this baseline, it reflects pauses and other work on
 * the machine, not the log.
 *
 * <p>The baseline sends each record separately, so it saturates at lower rates than a log that
 * batches appends. It then reports no percentile.
 */
public record BaselineAtRate(LoadResult before, LoadResult after) {

  /**
   * Whether both baseline runs kept up with the rate and have enough samples for the given quantile
   * (0 to 1).
   */
  public boolean carries(double quantile) {
    return !before.saturated()
        && !after.saturated()
        && before.percentile(quantile).carried()
        && after.percentile(quantile).carried();
  }

  /**
   * The response time at a quantile between 0 and 1, averaged over both runs. It is measured from
   * each operation's intended start.
   */
  public double ns(double quantile) {
    Percentile first = before.percentile(quantile);
    Percentile second = after.percentile(quantile);
    return (first.valueNs() + second.valueNs()) / 2.0;
  }
}
