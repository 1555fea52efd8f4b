package io.rvi.bench.os;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation on a running cluster is refused by the host or times out. The message is
 * one line that names the node, process or path and says what to do.
 */
public final class LabException extends RuntimeException {
  /** Creates the exception with a one-line message and an optional cause. */
  public LabException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** Creates the exception without a cause. */
  public LabException(String message) {
    this(message, null);
  }
}
