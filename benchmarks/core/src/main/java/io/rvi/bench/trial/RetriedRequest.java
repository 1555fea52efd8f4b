package io.rvi.bench.trial;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request that is sent again whenever a poll finds that it has failed. Not thread-safe. */
public final class RetriedRequest {
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(50);

  private final Supplier<CompletableFuture<?>> request;
  private @Nullable CompletableFuture<Long> attempt;
  private long sentNs;

  /** Creates the request, which is first sent by the first poll. */
  public RetriedRequest(Supplier<CompletableFuture<?>> request) {
    this.request = request;
  }

  /** Polls the request without blocking, and returns whether it has succeeded. */
  public boolean hasSucceeded() {
    boolean mayRetry = System.nanoTime() - sentNs >= BETWEEN_ATTEMPTS.toNanos();
    if (attempt == null || (attempt.isCompletedExceptionally() && mayRetry)) {
      sentNs = System.nanoTime();
      attempt = request.get().thenApply(response -> System.nanoTime());
    }
    return attempt.isDone() && !attempt.isCompletedExceptionally();
  }

  /** Returns the {@link System#nanoTime} at which the request succeeded. */
  public long succeededNs() {
    return Objects.requireNonNull(attempt).join();
  }
}
