package io.rvi.bench.lab.internal.server;

import io.rvi.spi.StartException;
import java.util.function.BooleanSupplier;

/**
 * Starts a node again that timed out on a service which is known to be running. On a busy machine a
 * new JVM can use up its start timeout by itself, and that says nothing about the backend.
 */
public final class SlowStarts {
  private static final int ATTEMPTS_MAX = 3;

  private SlowStarts() {}

  /** Repeats a start a few times if it failed on a service that is still running. */
  public static <T> T retried(Attempt<T> attempt, BooleanSupplier serviceRuns)
      throws StartException {
    for (int attempts = 1; ; attempts++) {
      try {
        return attempt.start();
      } catch (StartException e) {
        if (e.kind() != StartException.Kind.SERVICE
            || attempts == ATTEMPTS_MAX
            || !serviceRuns.getAsBoolean()) {
          throw e;
        }
      }
    }
  }

  /** One start of the node. */
  public interface Attempt<T> {
    T start() throws StartException;
  }
}
