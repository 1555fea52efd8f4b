package io.rvi.contract;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Polls a condition until it holds or a deadline passes. */
final class Await {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** A condition that may throw any exception. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws Exception;
  }

  /** Describes the observed state for a failure message. */
  @FunctionalInterface
  interface Seen {
    String tell() throws Exception;
  }

  private Await() {}

  /**
   * Returns once the condition holds, or fails with {@code what} after {@link Outcomes#PATIENCE}.
   */
  static void until(String what, Condition condition) {
    until(what, condition, () -> "");
  }

  /** Like {@link #until(String, Condition)}, but adds the observed state to the failure message. */
  static void until(String what, Condition condition, Seen instead) {
    long startNanos = System.nanoTime();
    while (!holds(condition, what)) {
      if (System.nanoTime() - startNanos > Outcomes.PATIENCE.toNanos()) {
        throw new AssertionError(
            "not within " + Outcomes.PATIENCE + ": " + what + " " + describe(instead));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private static String describe(Seen instead) {
    try {
      return instead.tell();
    } catch (Exception e) {
      return "and what is there instead cannot be told: " + e;
    }
  }

  private static boolean holds(Condition condition, String what) {
    try {
      return condition.holds();
    } catch (Exception e) {
      throw new AssertionError("while waiting: " + what, e);
    }
  }
}
