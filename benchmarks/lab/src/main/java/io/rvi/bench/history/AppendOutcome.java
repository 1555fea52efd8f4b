package io.rvi.bench.history;

import io.rvi.api.NotCommittedException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The outcome of an append. */
public enum AppendOutcome {
  /** The record is in the log at the acknowledged offset. */
  COMMITTED(0),
  /** The record will never be in the log. */
  NOT_COMMITTED(1),
  /**
   * The record may appear in the log at most once, now or later. An append that never completed
   * also has this outcome.
   */
  UNKNOWN(2);

  private final int code;

  AppendOutcome(int code) {
    this.code = code;
  }

  /** Returns the code, 0 to 2, that history files store. The codes must never change. */
  int code() {
    return code;
  }

  /** Returns the outcome with the given {@link #code}. */
  static AppendOutcome ofCode(int code) {
    return switch (code) {
      case 0 -> COMMITTED;
      case 1 -> NOT_COMMITTED;
      case 2 -> UNKNOWN;
      default -> throw new IllegalArgumentException("no outcome has the code " + code);
    };
  }

  /**
   * Maps the completion of an append's future to an outcome.
   *
   * @param failure the exception that completed the future, or null on success
   */
  public static AppendOutcome of(@Nullable Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause == null) {
      return COMMITTED;
    }
    return cause instanceof NotCommittedException ? NOT_COMMITTED : UNKNOWN;
  }
}
