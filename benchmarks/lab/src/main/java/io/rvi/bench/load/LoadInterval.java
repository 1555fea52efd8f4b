package io.rvi.bench.load;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The times of the operations that were due in one interval of a load, in nanoseconds. Any thread
 * may report an end or a receipt. Reports that come after {@link #close} are ignored.
 */
public final class LoadInterval {
  /** Two digits give a precision of 1%, in an eighth of the space that three take. */
  private static final int DIGITS = 2;

  private static final long RESOLUTION_NS = 1_000;

  private final long fromNs;
  private final long untilNs;
  private final boolean awaitsReceipts;

  // Only the sender writes these two, and only before it sets sealedNs.
  private final Histogram lateness = histogram();
  private long due;

  private volatile long sealedNs = Long.MAX_VALUE;

  private final Map<Outcome, Histogram> responses = new EnumMap<>(Outcome.class);
  private final Histogram service = histogram();
  private final Histogram received = histogram();
  private long ended;
  private long refused;
  private boolean isClosed;

  LoadInterval(long fromNs, long untilNs, boolean awaitsReceipts) {
    this.fromNs = fromNs;
    this.untilNs = untilNs;
    this.awaitsReceipts = awaitsReceipts;
    responses.put(Outcome.COMMITTED, histogram());
  }

  /** Returns an empty histogram to which those of an interval can be added without loss. */
  public static Histogram histogram() {
    Histogram histogram = new Histogram(RESOLUTION_NS, 1_000_000_000, DIGITS);
    histogram.setAutoResize(true);
    return histogram;
  }

  /** The interval's start, counted from the start of its load. */
  public long fromNs() {
    return fromNs;
  }

  /** The interval's end, which is exclusive. */
  public long untilNs() {
    return untilNs;
  }

  void due(long latenessNs) {
    due++;
    lateness.recordValue(latenessNs);
  }

  /** Notes that the sender has passed this interval. */
  void seal(long nowNs) {
    sealedNs = nowNs;
  }

  synchronized void ended(Outcome outcome, long responseNs, long serviceNs) {
    if (isClosed) {
      return;
    }
    ended++;
    responses.computeIfAbsent(outcome, absent -> histogram()).recordValue(responseNs);
    if (outcome == Outcome.COMMITTED) {
      service.recordValue(serviceNs);
    }
  }

  synchronized void endedRefused(Outcome outcome, long responseNs) {
    if (!isClosed) {
      refused++;
      ended(outcome, responseNs, 0);
    }
  }

  /** How many of the failed operations were {@linkplain Refusals refused}. */
  public synchronized long refused() {
    return refused;
  }

  synchronized void received(long responseNs) {
    if (!isClosed) {
      received.recordValue(responseNs);
    }
  }

  /**
   * Closes the interval if nothing more is expected, or if the sender passed it more than {@code
   * patienceNs} ago. Returns whether it is closed.
   */
  synchronized boolean close(long nowNs, long patienceNs) {
    long sealed = sealedNs;
    isClosed =
        sealed != Long.MAX_VALUE
            && (nowNs - sealed > patienceNs
                || (ended == due && (!awaitsReceipts || unreceived() == 0)));
    return isClosed;
  }

  /** The response times of the committed operations. */
  public synchronized Histogram committed() {
    return responses.getOrDefault(Outcome.COMMITTED, histogram());
  }

  private long unreceived() {
    return Math.max(0, committed().getTotalCount() - received.getTotalCount());
  }

  /**
   * Returns a closed interval's histograms by their tags in an interval log. The first is always
   * {@code write.lateness}. An operation that never ended is given the deadline as its time.
   */
  public synchronized Map<String, Histogram> byTag(long deadlineNs) {
    Map<String, Histogram> all = new LinkedHashMap<>();
    all.put("write.lateness", lateness);
    all.put("write.service", service);
    responses.forEach((outcome, times) -> all.put(tag("write", outcome), times));
    addFailed(all, tag("write", Outcome.TIMED_OUT), due - ended, deadlineNs);
    if (awaitsReceipts) {
      all.put(tag("read", Outcome.COMMITTED), received);
      addFailed(all, tag("read", Outcome.TIMED_OUT), unreceived(), deadlineNs);
      long neverAppended = due - received.getTotalCount() - unreceived();
      addFailed(all, tag("read", Outcome.NOT_COMMITTED), neverAppended, deadlineNs);
    }
    return all;
  }

  private static void addFailed(Map<String, Histogram> to, String tag, long count, long timeNs) {
    if (count > 0) {
      Histogram failed = histogram();
      failed.recordValueWithCount(timeNs, count);
      to.put(tag, failed);
    }
  }

  private static String tag(String prefix, Outcome outcome) {
    return prefix
        + ".response"
        + (outcome == Outcome.COMMITTED ? "" : "." + outcome.name().toLowerCase(Locale.ROOT));
  }
}
