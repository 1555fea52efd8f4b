package io.rvi.bench.internal.trial;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Ends a JMH fork whose backend lost acknowledged records; it has no finding to say so. */
public final class LostRecordsException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** The message gives the evidence. */
  public LostRecordsException(String message) {
    super(message);
  }

  /** Whether a failure holds one. JMH attaches a fork's exceptions as suppressed ones. */
  public static boolean isIn(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof LostRecordsException
            || isIn(failure.getCause())
            || Arrays.stream(failure.getSuppressed()).anyMatch(LostRecordsException::isIn));
  }
}
