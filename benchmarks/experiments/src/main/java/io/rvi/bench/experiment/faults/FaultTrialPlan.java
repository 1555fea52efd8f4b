package io.rvi.bench.experiment.faults;

import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.lab.ClusterSpec;
import java.time.Duration;

/**
 * The plan of one fault trial.
 *
 * @param cluster the cluster to start for the trial
 * @param faults the faults to inject
 * @param length the minimum duration of the load. It is extended if faults are delayed, for example
 *     on a busy machine, so that no fault hits an idle cluster
 * @param ratePerSecond appends started per second, by all producers together
 * @param recordBytes the payload size of a record
 */
public record FaultTrialPlan(
    ClusterSpec cluster,
    FaultSchedule faults,
    Duration length,
    int ratePerSecond,
    int recordBytes) {
  public FaultTrialPlan {
    if (ratePerSecond < 1 || ratePerSecond > 100_000) {
      throw new IllegalArgumentException("a rate is 1 to 100000 a second, not " + ratePerSecond);
    }
    if (faults.length().compareTo(length) > 0) {
      throw new IllegalArgumentException(
          "the last fault is healed after " + faults.length() + ", past the load's " + length);
    }
  }
}
