package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Compares one client's maximum append rate on a cell with the maximum rate of the baseline, which
 * runs before and after the cell. The cell and the baseline each run alone on the machine.
 *
 * <p>The baseline's payload is as large as the cell's largest possible average batch. That batch is
 * the number of appends in flight divided by the number of requests in flight, and is limited by
 * {@code batchBytes}. The cell and the baseline keep the same number of requests in flight.
 *
 * <p>The records per second of the cell and of the baseline before and after it.
 *
 * @param batchRecords the number of records that one payload of the baseline stands for
 */
public record SaturationTrial(
    int batchRecords,
    @JsonProperty("floorBefore") double baselineBefore,
    double cell,
    @JsonProperty("floorAfter") double baselineAfter) {
  /** The mean of the two baseline runs. */
  public double baseline() {
    return (baselineBefore + baselineAfter) / 2;
  }

  /** The cell's rate as a fraction of the baseline's. */
  public double ratio() {
    return cell / baseline();
  }
}
