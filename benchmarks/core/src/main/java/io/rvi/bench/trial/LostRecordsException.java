package io.rvi.bench.trial;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Ends a JMH fork whose backend lost acknowledged records. Unlike an experiment's trial, a fork has
 * no result record in which to report the loss.
 */
public final class LostRecordsException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with a message that gives the evidence for the loss. */
  public LostRecordsException(String message) {
    super(message);
  }

  /**
   * Whether a failure is or contains a {@code LostRecordsException}. Suppressed exceptions are
   * searched too, because JMH attaches a fork's exceptions that way.
   */
  public static boolean isIn(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof LostRecordsException
            || isIn(failure.getCause())
            || Arrays.stream(failure.getSuppressed()).anyMatch(LostRecordsException::isIn));
  }
}
