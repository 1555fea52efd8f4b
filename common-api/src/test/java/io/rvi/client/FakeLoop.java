package io.rvi.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A loop whose tasks run on the test's thread, and only when the test lets time pass. */
final class FakeLoop implements Loop {
  private record Task(long atNanos, long number, Runnable action) {}

  /** The clock overflows during a test, as {@link System#nanoTime} may. */
  private static final long ORIGIN_NANOS = Long.MAX_VALUE - 1_000_000_000L;

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
  private long elapsedNanos;
  private long scheduled;
  private boolean running;

  @Override
  public long now() {
    return ORIGIN_NANOS + elapsedNanos;
  }

  @Override
  public boolean isCurrent() {
    return running;
  }

  @Override
  public boolean execute(Runnable task) {
    after(0, task);
    return true;
  }

  @Override
  public Timer after(long delayNanos, Runnable action) {
    Task task = new Task(elapsedNanos + Math.max(0, delayNanos), scheduled++, action);
    tasks.add(task);
    return () -> tasks.remove(task);
  }

  /** Runs the tasks that are due now. */
  void run() {
    pass(Duration.ZERO);
  }

  void passMs(long millis) {
    pass(Duration.ofMillis(millis));
  }

  void pass(Duration time) {
    long endNanos = elapsedNanos + time.toNanos();
    running = true;
    while (!tasks.isEmpty() && tasks.element().atNanos() <= endNanos) {
      Task next = tasks.remove();
      elapsedNanos = next.atNanos();
      next.action().run();
    }
    running = false;
    elapsedNanos = endNanos;
  }

  boolean isIdle() {
    return tasks.isEmpty();
  }
}
