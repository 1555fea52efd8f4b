package io.rvi.bench.load;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The slowest operations of a load, from which a percentile over several loads can be computed.
 * Each list is sorted separately, in descending order.
 *
 * @param operations the number of scheduled operations
 * @param failed the number that did not commit; they rank above every listed time
 * @param responseNs the longest response times of committed operations
 * @param serviceNs the longest service times of committed operations
 */
public record SlowestTimes(
    long operations, long failed, List<Long> responseNs, List<Long> serviceNs) {
  /**
   * The slowest 1/n of a load's operations is stored, where n is this value. The slowest eighth of
   * each load is enough to find the slowest 1% of up to twelve equally long loads.
   */
  private static final int KEPT_PART = 8;

  public SlowestTimes {
    responseNs = List.copyOf(responseNs);
    serviceNs = List.copyOf(serviceNs);
  }

  /**
   * Creates an instance from the times of all committed operations of a load. Both arrays must be
   * in ascending order.
   */
  public static SlowestTimes of(long operations, long[] responseNs, long[] serviceNs) {
    return new SlowestTimes(
        operations, operations - responseNs.length, reversed(responseNs), reversed(serviceNs));
  }

  private static List<Long> reversed(long[] times) {
    return IntStream.range(0, times.length).mapToObj(i -> times[times.length - 1 - i]).toList();
  }

  /**
   * Returns only the slowest times, which are the ones stored with a load's results. Verifying a
   * bundle calls this method on the raw data, and compares the result with the stored times.
   */
  public SlowestTimes stored() {
    return first(operations / KEPT_PART + 2);
  }

  /** Returns at most so many of the slowest times. */
  public SlowestTimes first(long most) {
    int kept = (int) Math.min(responseNs.size(), most);
    return new SlowestTimes(
        operations, failed, responseNs.subList(0, kept), serviceNs.subList(0, kept));
  }
}
