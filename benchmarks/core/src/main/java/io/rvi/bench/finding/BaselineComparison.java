package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.HdrHistogram.Histogram;

/**
 * Compares a cell's latency for sequential appends with the latency of the baseline, which runs
 * before and after the cell. The cell and the baseline each run alone. Both are timed in the thread
 * that waits for the result, so both times include that thread's wake-up.
 *
 * <p>The times of the cell and of the baseline before and after it, in nanoseconds.
 */
public record BaselineComparison(
    @JsonProperty("floorBefore") Histogram baselineBefore,
    Histogram cell,
    @JsonProperty("floorAfter") Histogram baselineAfter) {
  /** Returns the cell's latency at a percentile (0 to 100). */
  public double cellNs(double percent) {
    return cell.getValueAtPercentile(percent);
  }

  /** Returns the baseline's latency at a percentile (0 to 100), averaged over its two runs. */
  public double baselineNs(double percent) {
    return (baselineBefore.getValueAtPercentile(percent)
            + baselineAfter.getValueAtPercentile(percent))
        / 2.0;
  }

  /** Returns the cell's latency divided by the baseline's latency, at a percentile (0 to 100). */
  public double ratio(double percent) {
    return cellNs(percent) / baselineNs(percent);
  }
}
