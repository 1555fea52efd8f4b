package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import org.jspecify.annotations.Nullable;

/**
 * The cause of a {@link LabException} that a fault throws if it finds no node to aim at. The fault
 * has then done nothing to the cluster.
 */
public final class NoTarget extends Exception {
  private static final long serialVersionUID = 1;

  private NoTarget(@Nullable Throwable cause) {
    super("no node to aim at", cause);
  }

  /** Returns the exception to throw, with a one-line message and an optional cause. */
  public static LabException exception(String message, @Nullable Throwable cause) {
    return new LabException(message, new NoTarget(cause));
  }

  /** Returns the exception to throw, with a one-line message. */
  public static LabException exception(String message) {
    return exception(message, null);
  }

  /** Whether a fault failed for lack of a target. */
  public static boolean explains(LabException failure) {
    return failure.getCause() instanceof NoTarget;
  }
}
