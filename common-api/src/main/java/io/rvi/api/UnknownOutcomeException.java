package io.rvi.api;

import org.jspecify.annotations.Nullable;

/**
 * An append whose outcome is unknown: the record may appear in the log, now or later, at most once.
 * If the caller appends it again, it may be stored twice.
 */
public final class UnknownOutcomeException extends LogException {
  /** Creates the exception. The message should describe the problem and how to fix it. */
  public UnknownOutcomeException(ErrorCode code, String message) {
    this(code, message, null);
  }

  /** Creates the exception with an optional cause. */
  public UnknownOutcomeException(ErrorCode code, String message, @Nullable Throwable cause) {
    super(code, message, cause);
  }
}
