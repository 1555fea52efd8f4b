package io.rvi.api;

import org.jspecify.annotations.Nullable;

/**
 * A failed read, poll or administrative request. A read has no side effects, but an administrative
 * request that fails with {@link ErrorCode#DEADLINE_EXCEEDED} may still take effect.
 */
public final class RequestFailedException extends LogException {
  /** Creates the exception. The message should describe the problem and how to fix it. */
  public RequestFailedException(ErrorCode code, String message) {
    this(code, message, null);
  }

  /** Creates the exception with an optional cause. */
  public RequestFailedException(ErrorCode code, String message, @Nullable Throwable cause) {
    super(code, message, cause);
  }
}
