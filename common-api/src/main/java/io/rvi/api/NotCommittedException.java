package io.rvi.api;

import org.jspecify.annotations.Nullable;

/** An append that definitely failed: the record will never appear in the log. */
public final class NotCommittedException extends LogException {
  /** Creates the exception. The message should describe the problem and how to fix it. */
  public NotCommittedException(ErrorCode code, String message) {
    this(code, message, null);
  }

  /** Creates the exception with an optional cause. */
  public NotCommittedException(ErrorCode code, String message, @Nullable Throwable cause) {
    super(code, message, cause);
  }
}
