package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waiting helpers for the lab's tests. Every wait for a condition has a timeout. */
public final class Waits {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private Waits() {}

  /**
   * Polls a condition every few milliseconds until it holds.
   *
   * @param what describes the condition in the timeout message
   */
  public static void until(String what, Condition condition) throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.holds()) {
      assertThat(deadline - System.nanoTime()).as("time left for: " + what).isPositive();
      LockSupport.parkNanos(POLL_NS);
    }
  }

  /**
   * Paces a load by waiting until its next operation is due.
   *
   * @param dueNs the due time, as a {@link System#nanoTime} value
   */
  public static void pace(long dueNs) {
    while (dueNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(dueNs - System.nanoTime());
    }
  }

  /**
   * Skips the test if it cannot run on this machine.
   *
   * @param unavailable the reason, or empty if the test can run
   */
  public static void assume(Optional<String> unavailable) {
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElse(""));
  }

  /** A condition to wait for. */
  public interface Condition {
    /** Whether the condition holds now. */
    boolean holds() throws Exception;
  }
}
