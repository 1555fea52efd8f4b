package io.rvi.bench.load;

import java.time.Duration;

/**
 * The parameters of a closed loop.
 *
 * @param inFlight the number of concurrent operations, 1 or more; 1 measures a single operation
 * @param warmUp the length of the unmeasured first part
 * @param measured the length of the measured part, above 0
 * @param deadline the time within which the log guarantees to end each operation
 */
public record ClosedLoopPlan(int inFlight, Duration warmUp, Duration measured, Duration deadline) {
  public ClosedLoopPlan {
    if (inFlight < 1) {
      throw new IllegalArgumentException("a closed loop keeps 1 or more in flight: " + inFlight);
    }
    if (warmUp.isNegative() || measured.isNegative() || measured.isZero()) {
      throw new IllegalArgumentException(
          "a load needs a warm-up of 0 or more and a measured part above 0, not "
              + warmUp
              + " and "
              + measured);
    }
  }
}
