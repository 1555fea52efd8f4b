package io.rvi.bench.overlap;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One producer or reader of one partition, and the progress it makes. */
final class Client {
  private final String name;
  private final Supplier<CompletableFuture<?>> request;
  private int inFlight;
  private long phase;
  private long successesInPhase;
  private @Nullable AssertionError unexpected;

  Client(String name, Supplier<CompletableFuture<?>> request) {
    this.name = name;
    this.request = request;
  }

  void send() {
    long sentIn = begin();
    var unused = request.get().whenComplete((result, failure) -> end(sentIn, failure));
  }

  private synchronized long begin() {
    inFlight++;
    return phase;
  }

  private synchronized void end(long sentIn, @Nullable Throwable failure) {
    inFlight--;
    try {
      if (Requests.succeeded(failure) && sentIn == phase) {
        successesInPhase++;
      }
    } catch (AssertionError e) {
      unexpected = e;
    }
  }

  synchronized boolean isIdle() {
    return inFlight == 0;
  }

  synchronized void startPhase() {
    phase++;
    successesInPhase = 0;
  }

  /** Counts only requests that were both sent and completed since {@link #startPhase}. */
  synchronized long successesInPhase() {
    return successesInPhase;
  }

  synchronized void requireNoUnexpectedFailure() {
    if (unexpected != null) {
      throw new AssertionError(name + ": " + unexpected.getMessage(), unexpected);
    }
  }

  String name() {
    return name;
  }
}
