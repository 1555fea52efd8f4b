package io.rvi.reference.kv;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The one thread that owns a client's state. */
final class EventLoop {
  private static final long STOP_SECONDS = 5;

  private final ScheduledThreadPoolExecutor executor;
  private volatile @Nullable Thread thread;

  EventLoop(String name) {
    executor =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread created = new Thread(task, name);
              created.setDaemon(true);
              thread = created;
              return created;
            });
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Queues a task, or returns false if the loop has stopped. */
  boolean execute(Runnable task) {
    try {
      executor.execute(task);
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }

  /** Schedules a task, which never runs if the loop has stopped. */
  Future<?> schedule(Runnable task, long delayNanos) {
    try {
      return executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      return new CompletableFuture<Void>();
    }
  }

  /** When a future completes, runs an action on this loop with the future's value or failure. */
  <T> void when(CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
    var unused = future.whenComplete((value, cause) -> execute(() -> action.accept(value, cause)));
  }

  /** Runs the tasks that are due, then ends the thread. */
  void stop() {
    executor.shutdown();
    try {
      if (!Thread.currentThread().equals(thread)) {
        executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
