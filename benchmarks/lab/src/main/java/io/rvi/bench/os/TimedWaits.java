package io.rvi.bench.os;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Precise waits, for delays that become part of a measured latency. macOS lengthens a timed wait by
 * up to a quarter, so outside Linux each wait approaches its deadline in steps. Deadlines are
 * {@link System#nanoTime} values.
 */
public final class TimedWaits {
  /**
   * The longest wait that is done in a single step. Such a short wait overruns by less than an
   * extra wake-up would cost.
   */
  private static final long LAST_STEP_NS = 100_000;

  private TimedWaits() {}

  /** Parks until the deadline, or until the thread is interrupted. */
  public static void parkUntil(long dueNs) {
    while (dueNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(stepNs(dueNs - System.nanoTime(), Linux.isAvailable()));
    }
  }

  /** Runs a task on the timer's thread at the deadline. */
  public static void runAt(ScheduledExecutorService timer, long dueNs, Runnable task) {
    long leftNs = dueNs - System.nanoTime();
    long stepNs = stepNs(leftNs, Linux.isAvailable());
    Runnable next = stepNs == leftNs ? task : () -> runAt(timer, dueNs, task);
    var unused = timer.schedule(next, stepNs, TimeUnit.NANOSECONDS);
  }

  static long stepNs(long leftNs, boolean hasExactTimers) {
    return hasExactTimers || leftNs <= LAST_STEP_NS ? leftNs : leftNs - leftNs / 5;
  }
}
