package io.rvi.client;

import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A loop on a real thread and the system's clock. */
record ExecutorLoop(ScheduledExecutorService executor, BooleanSupplier onThread) implements Loop {
  @Override
  public long now() {
    return System.nanoTime();
  }

  @Override
  public boolean isCurrent() {
    return onThread.getAsBoolean();
  }

  @Override
  public boolean execute(Runnable task) {
    try {
      executor.execute(task);
      return !executor.isShutdown(); // An executor that is ending may drop a task that it accepted.
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    try {
      Future<?> scheduled = executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      return () -> scheduled.cancel(false);
    } catch (RejectedExecutionException e) {
      return () -> {}; // Closing the client has already failed everything that was pending.
    }
  }
}
