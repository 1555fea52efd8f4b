package io.rvi.bench.load;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a refusal, which is the failure of an append that only an operator can remedy. Every
 * other failure, such as a full client buffer or a missed deadline, is part of what a load
 * measures.
 */
final class Refusals {
  private static final Set<ErrorCode> CODES = Set.of(ErrorCode.STORAGE, ErrorCode.RECORD_TOO_LARGE);

  private Refusals() {}

  /** Returns the backend's error if an operation that ended with {@code error} was refused. */
  public static Optional<LogException> of(@Nullable Throwable error) {
    Throwable cause = error instanceof CompletionException ? error.getCause() : error;
    // The outcome of a refused append is unknown if an earlier attempt may have stored it.
    boolean isOfAppend =
        cause instanceof NotCommittedException || cause instanceof UnknownOutcomeException;
    return isOfAppend && cause instanceof LogException typed && CODES.contains(typed.code())
        ? Optional.of(typed)
        : Optional.empty();
  }
}
