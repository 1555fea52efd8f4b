package io.rvi.bench.load;

import java.util.Arrays;
import java.util.Optional;

/**
 * The longest gap between consecutive acknowledgements in an open loop. The search for that gap
 * starts at the last acknowledgement before an event, such as a crash. The resolution is the
 * interval between operations. The maximum latency cannot be used to measure an outage, because the
 * client's deadline caps it and operations may fail fast.
 *
 * @param eventNs the time of the event, since the start of the load
 * @param fromNs the time of the acknowledgement before the gap
 * @param toNs the time of the acknowledgement after the gap, or the end of the observation if
 *     writes did not resume
 * @param ended whether writes resumed during the observation
 */
public record Outage(long eventNs, long fromNs, long toNs, boolean ended) {
  /**
   * Measures the outage after an event. Even a healthy log is between two acknowledgements when the
   * observation ends, so an outage that has not {@link #ended} does not show that writes have
   * stopped. Use {@link #resumed} if they have not.
   *
   * @param eventNs the time of the event, since the start of the load
   * @param untilNs the end of the observation: the next event, or the end of the load
   * @return empty if no operation succeeded before the event, which leaves the outage unknown
   */
  public static Optional<Outage> after(OperationLog operations, long eventNs, long untilNs) {
    long[] acks = acksNs(operations, untilNs);
    int before = lastAtOrBefore(acks, eventNs);
    if (before < 0) {
      return Optional.empty();
    }
    Outage worst = new Outage(eventNs, acks[acks.length - 1], untilNs, false);
    for (int i = before; i + 1 < acks.length; i++) {
      if (acks[i + 1] - acks[i] >= worst.lengthNs()) {
        worst = new Outage(eventNs, acks[i], acks[i + 1], true);
      }
    }
    return Optional.of(worst);
  }

  /**
   * Like {@link #after}, but the gap that is open at {@code untilNs} lasts until the next
   * acknowledgement, if there is one. The fault must have stayed in place until then.
   */
  public static Optional<Outage> resumed(OperationLog operations, long eventNs, long untilNs) {
    long nextNs =
        Arrays.stream(acksNs(operations, Long.MAX_VALUE))
            .filter(ackNs -> ackNs > untilNs)
            .findFirst()
            .orElse(untilNs);
    return after(operations, eventNs, nextNs);
  }

  /** Returns the length of the outage. If {@code ended} is false, this is only a lower bound. */
  public long lengthNs() {
    return toNs - fromNs;
  }

  private static long[] acksNs(OperationLog operations, long untilNs) {
    int size = operations.size();
    long[] acks = new long[size];
    int count = 0;
    for (int i = 0; i < size; i++) {
      if (operations.outcome(i) == Outcome.COMMITTED && operations.endedNs(i) <= untilNs) {
        acks[count++] = operations.endedNs(i);
      }
    }
    acks = Arrays.copyOf(acks, count);
    Arrays.sort(acks);
    return acks;
  }

  private static int lastAtOrBefore(long[] sorted, long timeNs) {
    int found = Arrays.binarySearch(sorted, timeNs);
    return found >= 0 ? found : -found - 2;
  }
}
