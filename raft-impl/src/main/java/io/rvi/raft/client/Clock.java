package io.rvi.raft.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The client's monotonic clock and its single timer thread. Scheduled tasks must be short. */
final class Clock {
  private final ScheduledThreadPoolExecutor timer;

  Clock(String clientId) {
    timer =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(task, "raft-client-" + clientId);
              thread.setDaemon(true);
              return thread;
            });
    timer.setRemoveOnCancelPolicy(true);
  }

  /** Monotonic time in nanoseconds. All deadlines in this package use it. */
  long now() {
    return System.nanoTime();
  }

  /** Runs a task after a delay, unless the client has been closed by then. */
  void after(Duration delay, Runnable task) {
    try {
      var unused = timer.schedule(task, Math.max(0, delay.toNanos()), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // The client is closed, and closing it has already failed all pending operations.
    }
  }

  /** Like {@link #after}, but cancels the task if the future completes first. */
  void unlessEnded(CompletableFuture<?> future, Duration delay, Runnable task) {
    if (future.isDone()) {
      return;
    }
    try {
      var alarm = timer.schedule(task, Math.max(0, delay.toNanos()), TimeUnit.NANOSECONDS);
      Futures.onEnd(future, (value, error) -> alarm.cancel(false));
    } catch (RejectedExecutionException e) {
      // The client is closed, and closing it has already failed all pending operations.
    }
  }

  /** Fails a future that is still incomplete at the deadline, or at once if the clock is closed. */
  void limit(CompletableFuture<?> future, long deadline, Supplier<? extends Throwable> failure) {
    try {
      var alarm =
          timer.schedule(
              () -> future.completeExceptionally(failure.get()),
              Math.max(0, deadline - now()),
              TimeUnit.NANOSECONDS);
      Futures.onEnd(future, (value, error) -> alarm.cancel(false));
    } catch (RejectedExecutionException e) {
      future.completeExceptionally(failure.get());
    }
  }

  void close() {
    timer.shutdownNow();
  }
}
