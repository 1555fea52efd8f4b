package io.rvi.client;

import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;

/**
 * The one thread that does a client's work and completes its futures, with the client's clock. It
 * is the backend's network thread. A request has to reach that thread in any case, so batching
 * there adds no handoff, and collects the appends that come while the thread wakes up. Thread-safe.
 */
public interface Loop {
  /** A scheduled task. */
  interface Timer {
    /** Drops the task, unless it has run. */
    void cancel();
  }

  /**
   * Adapts a single-threaded executor.
   *
   * @param isCurrent tells whether the calling thread is the executor's
   */
  static Loop of(ScheduledExecutorService executor, BooleanSupplier isCurrent) {
    return new ExecutorLoop(executor, isCurrent);
  }

  /** The monotonic time in nanoseconds, in which all deadlines are given. */
  long now();

  /** Whether the caller runs on this loop. */
  boolean isCurrent();

  /** Queues a task. Returns false if the loop has stopped, so that the task may never run. */
  boolean execute(Runnable task);

  /** Runs a task after a delay, unless the loop has stopped by then. */
  Timer after(long delayNanos, Runnable task);
}
