package io.rvi.bench.overlap;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Separates the failures that a fault explains from those that indicate a bug. */
final class Requests {
  /**
   * The errors that indicate a bug. No fault in the campaign deletes the topic, and no fault is
   * allowed to invalidate an offset that was read. The load also never reads a record that a bit
   * flip has damaged.
   */
  private static final Set<ErrorCode> UNEXPECTED =
      Set.of(
          ErrorCode.INTERNAL,
          ErrorCode.STORAGE,
          ErrorCode.UNKNOWN_TOPIC,
          ErrorCode.UNKNOWN_PARTITION,
          ErrorCode.OFFSET_OUT_OF_RANGE);

  private Requests() {}

  /**
   * Returns true if there is no failure and false for an expected failure. Throws for any other
   * failure.
   */
  static boolean succeeded(@Nullable Throwable failure) {
    if (failure == null) {
      return true;
    }
    Throwable cause = unwrap(failure);
    if (cause instanceof LogException typed && !UNEXPECTED.contains(typed.code())) {
      return false;
    }
    throw new AssertionError("no injected fault explains " + cause, failure);
  }

  static boolean isStorageError(@Nullable Throwable failure) {
    return unwrap(failure) instanceof LogException typed && typed.code() == ErrorCode.STORAGE;
  }

  private static @Nullable Throwable unwrap(@Nullable Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }
}
