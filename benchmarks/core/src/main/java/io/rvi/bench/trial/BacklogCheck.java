package io.rvi.bench.trial;

import io.rvi.bench.load.OperationLog;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import java.time.Duration;
import java.util.Arrays;

/**
 * Checks whether a cluster keeps up with an open loop. A cluster that falls behind has a backlog
 * and no spare CPU time, so a fault trial would measure the overload and not the recovery.
 *
 * @param medianMax the limit on the median response time; the slowest response may take three times
 *     as long
 */
public record BacklogCheck(Duration medianMax) {
  private static final long WINDOW_NS = Duration.ofMillis(500).toNanos();
  private static final int APPENDS_MIN = 10;
  private static final Duration MEDIAN_MAX_LEAST = Duration.ofMillis(100);
  private static final int SLOWEST_FACTOR = 3;

  /**
   * Returns the check for a cell. An append may take at most half of the failure detection time,
   * because a slower one would look like a failure. This limit is raised to at least 300 ms, and
   * three times the linger is added.
   */
  public static BacklogCheck of(Cell cell) {
    Duration share = CellSettings.failureDetection(cell).dividedBy(2 * SLOWEST_FACTOR);
    return new BacklogCheck(
        (share.compareTo(MEDIAN_MAX_LEAST) > 0 ? share : MEDIAN_MAX_LEAST)
            .plus(CellSettings.linger(cell)));
  }

  /**
   * Whether the cluster keeps up. This is judged from the appends of the last half second, or from
   * the last ten appends if there were fewer in that time.
   */
  public boolean isKept(OperationLog operations, long nowNs) {
    int size = operations.size();
    int first = size - APPENDS_MIN;
    if (first < 0 || nowNs < WINDOW_NS) {
      return false;
    }
    while (first > 0 && operations.intendedNs(first - 1) >= nowNs - WINDOW_NS) {
      first--;
    }
    long[] waitedNs = new long[size - first];
    for (int i = first; i < size; i++) {
      waitedNs[i - first] =
          switch (operations.outcome(i)) {
            case COMMITTED -> operations.responseNs(i);
            // An append that is still in flight is reported as TIMED_OUT, so use its age.
            case TIMED_OUT -> nowNs - operations.intendedNs(i);
            default -> Long.MAX_VALUE;
          };
    }
    return isKept(waitedNs);
  }

  /**
   * Whether these waits are within the limits. Each wait is a response time, or the age of an
   * append that is still in flight.
   */
  boolean isKept(long... waitedNs) {
    long[] sorted = Arrays.stream(waitedNs).sorted().toArray();
    return sorted[sorted.length / 2] <= medianMax.toNanos()
        && sorted[sorted.length - 1] <= SLOWEST_FACTOR * medianMax.toNanos();
  }
}
