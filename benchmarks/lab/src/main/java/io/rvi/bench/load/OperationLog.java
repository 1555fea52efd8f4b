package io.rvi.bench.load;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Records when each operation of a load was due, when it was sent, and when and how it ended. Times
 * are nanoseconds since the start of the load. Indexes run from 0 to below {@link #size}.
 *
 * <p>The sender thread writes an entry's start. Its end is written by a single thread, which can be
 * any thread. Concurrent readers never see a partly written end.
 */
public final class OperationLog {
  private static final long NOT_ENDED = Long.MIN_VALUE;

  private final long[] intendedNs;
  private final long[] sentNs;
  private final Outcome[] outcome;
  // The end times. An end time is written last, so all other fields of an ended entry are visible.
  private final AtomicLongArray endedNs;
  // The number of entries, from 0 to intendedNs.length. It is volatile because writing it publishes
  // each entry's start to other threads.
  private volatile int size;

  /** Creates a log for ascending start times, and takes ownership of the array. */
  OperationLog(long[] intendedNs) {
    this.intendedNs = intendedNs;
    this.sentNs = new long[intendedNs.length];
    this.outcome = new Outcome[intendedNs.length];
    long[] ends = new long[intendedNs.length];
    Arrays.fill(ends, NOT_ENDED);
    this.endedNs = new AtomicLongArray(ends);
  }

  /** How many operations may be logged. */
  int capacity() {
    return intendedNs.length;
  }

  void sent(int index, long timeNs) {
    sentNs[index] = timeNs;
    size = index + 1;
  }

  void ended(int index, long timeNs, Outcome how) {
    outcome[index] = how;
    endedNs.setRelease(index, timeNs);
  }

  /** The number of operations that have been due so far. */
  public int size() {
    return size;
  }

  /** When an operation was meant to start. */
  public long intendedNs(int index) {
    return intendedNs[index];
  }

  /**
   * Returns the time at which an operation was sent. For an operation that was not sent because too
   * many were in flight, this is the time at which it would have been sent.
   */
  public long sentNs(int index) {
    return sentNs[index];
  }

  /** When an operation ended. Its {@link #outcome} must not be {@link Outcome#TIMED_OUT}. */
  public long endedNs(int index) {
    return endedNs.getAcquire(index);
  }

  /** Returns how an operation ended, or {@link Outcome#TIMED_OUT} if it has not ended yet. */
  public Outcome outcome(int index) {
    return endedNs.getAcquire(index) == NOT_ENDED ? Outcome.TIMED_OUT : outcome[index];
  }

  /**
   * Returns the response time of an ended operation, which runs from its intended start to its end.
   * This is how long a user would have waited.
   */
  public long responseNs(int index) {
    return endedNs(index) - intendedNs[index];
  }

  /** Returns the service time of an ended operation, which runs from the actual send to its end. */
  public long serviceNs(int index) {
    return endedNs(index) - sentNs[index];
  }

  /** How long after its intended start an operation was sent. */
  public long latenessNs(int index) {
    return sentNs[index] - intendedNs[index];
  }
}
