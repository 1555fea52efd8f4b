package io.rvi.bench.finding;

import org.jspecify.annotations.Nullable;

/** Thrown when a trial produces no result. */
public final class TrialException extends Exception {
  /** Creates an exception. The message must be one line that names the cause. */
  public TrialException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
