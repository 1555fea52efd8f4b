package io.rvi.bench.attach;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The periods in which rvi itself was paused, detected from appends that were sent late. */
final class Pauses {
  private static final long LATE_NS = 50_000_000;

  /** Maps the end time of each pause to the total length of all pauses up to that time. */
  private final NavigableMap<Long, Long> totals = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

  /** Adds an append. Appends must be added in the order in which they were sent. */
  public void add(long intendedNs, long sentNs) {
    if (sentNs - intendedNs >= LATE_NS) {
      Map.Entry<Long, Long> last = totals.lastEntry();
      totals.put(sentNs, last.getValue() + sentNs - Math.max(intendedNs, last.getKey()));
    }
  }

  /**
   * Converts a time to a clock that stops during the pauses. {@link Long#MAX_VALUE} is returned
   * unchanged.
   */
  public long awakeNs(long ns) {
    long awakeNs = ns == Long.MAX_VALUE ? ns : ns - totals.floorEntry(ns).getValue();
    Map.Entry<Long, Long> next = totals.higherEntry(ns);
    return next == null ? awakeNs : Math.min(awakeNs, next.getKey() - next.getValue());
  }

  /**
   * Whether pauses make up more than a quarter of a stall, given the stall's length with and
   * without the pauses.
   */
  public static boolean distort(long lengthNs, long awakeNs) {
    return 4 * awakeNs < 3 * lengthNs;
  }
}
