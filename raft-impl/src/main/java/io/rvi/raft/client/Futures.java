package io.rvi.raft.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Attaches callbacks to futures when the caller has no use for the dependent future. */
final class Futures {
  private Futures() {}

  /** Runs an action when a future completes, normally or exceptionally. */
  static <T> void onEnd(
      CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> action) {
    var unused = future.whenComplete(action); // The action handles any failure.
  }

  /** Completes {@code to} with the outcome of {@code from}. */
  static <T> void forward(CompletableFuture<T> from, CompletableFuture<T> to) {
    var unused =
        from.whenComplete(
            (value, failure) -> {
              if (failure == null) {
                to.complete(value);
              } else {
                to.completeExceptionally(failure);
              }
            });
  }
}
