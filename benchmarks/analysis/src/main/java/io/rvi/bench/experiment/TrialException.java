package io.rvi.bench.experiment;

import org.jspecify.annotations.Nullable;

/** A trial that shows nothing, and why: one line that names what is at fault. */
public final class TrialException extends Exception {
  /** The message is one line that names the cause. */
  public TrialException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
