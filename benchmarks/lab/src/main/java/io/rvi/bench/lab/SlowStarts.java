package io.rvi.bench.lab;

import io.rvi.spi.StartException;
import java.util.function.BooleanSupplier;

/**
 * Retries a node start that timed out while waiting for a service that is known to be running. On a
 * busy machine, starting a new JVM can use up the whole start timeout, so such a timeout does not
 * indicate a fault in the backend.
 */
final class SlowStarts {
  private static final int ATTEMPTS_MAX = 3;

  private SlowStarts() {}

  /**
   * Starts a node, and retries a few times if the node failed to reach a service that is still
   * running.
   */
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

  /** One attempt to start the node. */
  public interface Attempt<T> {
    T start() throws StartException;
  }
}
