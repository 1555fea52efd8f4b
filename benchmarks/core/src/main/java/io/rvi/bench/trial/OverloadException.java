package io.rvi.bench.trial;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ends a trial before it measures, because the machine's CPUs cannot carry its rate. */
public final class OverloadException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int carriedPerSecond;

  /** Has no stack trace, because it reports no fault. */
  public OverloadException(int askedPerSecond, int carriedPerSecond) {
    super(
        "the CPUs cannot carry %d appends/s for every design, but only %d"
            .formatted(askedPerSecond, carriedPerSecond),
        null,
        false,
        false);
    this.carriedPerSecond = carriedPerSecond;
  }

  /** Finds an overload in a failure, to which JMH attaches a fork's exceptions as suppressed. */
  public static Optional<OverloadException> in(@Nullable Throwable failure) {
    if (failure == null || failure instanceof OverloadException) {
      return Optional.ofNullable((OverloadException) failure);
    }
    return Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
        .flatMap(one -> in(one).stream())
        .findFirst();
  }

  public int carriedPerSecond() {
    return carriedPerSecond;
  }
}
