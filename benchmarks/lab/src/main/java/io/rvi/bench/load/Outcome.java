package io.rvi.bench.load;

import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The outcome of a scheduled operation. Only {@link #COMMITTED} is a success. */
public enum Outcome {
  /** The operation succeeded: an append was committed, or a read returned a result. */
  COMMITTED,
  /** The log reported that the record will never appear. */
  NOT_COMMITTED,
  /** The log could not tell whether the record was committed. */
  UNKNOWN,
  /** A read or another request failed. */
  FAILED,
  /** The operation failed with an error outside the log's contract, which is a backend bug. */
  BROKEN,
  /** The operation was still in flight when the load stopped waiting, after its deadline. */
  TIMED_OUT,
  /** The operation was never sent, because the limit on in-flight operations was reached. */
  OVERFLOWED;

  /**
   * Returns the outcome of a future that completed with the given error. A null error means
   * success.
   */
  public static Outcome of(@Nullable Throwable error) {
    Throwable cause =
        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    if (cause == null) {
      return COMMITTED;
    }
    if (cause instanceof NotCommittedException) {
      return NOT_COMMITTED;
    }
    if (cause instanceof UnknownOutcomeException) {
      return UNKNOWN;
    }
    return cause instanceof LogException ? FAILED : BROKEN;
  }
}
