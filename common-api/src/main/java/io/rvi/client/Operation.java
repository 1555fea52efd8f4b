package io.rvi.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.RequestFailedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read or an administrative request. It is retried with backoff until it succeeds, fails
 * permanently or reaches its deadline.
 */
public final class Operation<T> {
  private final String what;
  private final Loop loop;
  private final long endNanos;
  private final Supplier<Optional<String>> obstacle;
  private final Consumer<Operation<T>> attempt;
  private final Consumer<Operation<?>> ended;
  private final CompletableFuture<T> outcome;
  private final Backoff backoff = new Backoff();
  private boolean over;
  private Loop.@Nullable Timer deadline;
  private ErrorCode lastCode = ErrorCode.DEADLINE_EXCEEDED;
  private String lastReason = "no node has responded yet";

  Operation(
      String what,
      Loop loop,
      long endNanos,
      Supplier<Optional<String>> obstacle,
      Consumer<Operation<T>> attempt,
      Consumer<Operation<?>> ended) {
    this.what = what;
    this.loop = loop;
    this.endNanos = endNanos;
    this.obstacle = obstacle;
    this.attempt = attempt;
    this.ended = ended;
    this.outcome = ClientFuture.on(loop);
  }

  CompletableFuture<T> outcome() {
    return outcome;
  }

  void start() {
    deadline = loop.after(leftNanos(), this::expire);
    attempt();
  }

  /** The nanoseconds left until the deadline, but at least 1. */
  public long leftNanos() {
    return Math.max(1, endNanos - loop.now());
  }

  /** Whether the operation has ended. Nothing changes its outcome after that. */
  public boolean isOver() {
    return over;
  }

  /** Ends the operation with its result. */
  public void succeed(@Nullable T result) {
    if (finish()) {
      outcome.complete(result);
    }
  }

  /** Ends the operation with a {@link RequestFailedException}. */
  public void fail(ErrorCode code, String message) {
    fail(new RequestFailedException(code, message));
  }

  /** Ends the operation. Anything but a {@link LogException} is reported as a bug. */
  public void fail(Throwable failure) {
    if (finish()) {
      outcome.completeExceptionally(typed(what, failure));
    }
  }

  static LogException typed(String what, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof LogException known
        ? known
        : new RequestFailedException(
            ErrorCode.INTERNAL, what + " failed: " + cause + "; report this", failure);
  }

  /**
   * Schedules another attempt.
   *
   * @param code the error to report if the deadline passes first
   * @param reason the explanation to report with that error
   */
  public void again(ErrorCode code, String reason) {
    if (!over) {
      lastCode = code;
      lastReason = reason;
      loop.after(backoff.nextNanos(), this::attempt);
    }
  }

  private void attempt() {
    try {
      if (!over) {
        attempt.accept(this);
      }
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void expire() {
    String reason = obstacle.get().orElse(lastReason);
    fail(lastCode, what + " did not complete before its deadline; last error: " + reason);
  }

  private boolean finish() {
    if (over) {
      return false;
    }
    over = true;
    if (deadline != null) {
      deadline.cancel();
    }
    ended.accept(this);
    return true;
  }
}
