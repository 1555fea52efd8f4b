package io.rvi.bench.trial;

import io.rvi.bench.finding.TrialException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Waits for conditions and futures with a timeout. */
public final class BoundedWait {
  private static final long POLL_MS = 5;

  private BoundedWait() {}

  /**
   * Polls a condition until it is true or the timeout expires.
   *
   * @return whether the condition became true in time
   */
  public static boolean until(BooleanSupplier condition, Duration max) throws InterruptedException {
    long endNs = System.nanoTime() + max.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() >= endNs) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
    return true;
  }

  /**
   * Waits for the result of a future.
   *
   * @param what names the operation in the message of a failure or timeout
   */
  public static <T> T result(CompletableFuture<T> future, Duration max, String what)
      throws TrialException, InterruptedException {
    try {
      return future.get(max.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new TrialException(what + " failed: " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new TrialException(what + " did not end within " + max.toSeconds() + " s", e);
    }
  }
}
