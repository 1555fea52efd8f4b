package io.rvi.bench.overlap;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One producer or reader of one partition. It tracks the progress of its requests. */
final class Client {
  private final String name;
  private final Supplier<CompletableFuture<?>> request;
  private int inFlight;
  private long phase;
  private long successesInPhase;
  private boolean diskIsFull;
  private OptionalLong lastSuccessSentNs = OptionalLong.empty();
  private @Nullable AssertionError unexpected;

  Client(String name, Supplier<CompletableFuture<?>> request) {
    this.name = name;
    this.request = request;
  }

  void send() {
    long sentIn = begin();
    long sentNs = System.nanoTime();
    var unused = request.get().whenComplete((result, failure) -> end(sentIn, sentNs, failure));
  }

  private synchronized long begin() {
    inFlight++;
    return phase;
  }

  private synchronized void end(long sentIn, long sentNs, @Nullable Throwable failure) {
    inFlight--;
    try {
      if ((diskIsFull && Requests.isStorageError(failure)) || !Requests.succeeded(failure)) {
        return;
      }
      if (sentIn == phase) {
        successesInPhase++;
      }
      if (!hasSucceededSince(sentNs)) {
        lastSuccessSentNs = OptionalLong.of(sentNs);
      }
    } catch (AssertionError e) {
      unexpected = e;
    }
  }

  /** Records whether a disk is full. Storage errors are tolerated only while that is the case. */
  synchronized void diskIsFull(boolean isFull) {
    diskIsFull = isFull;
  }

  /**
   * Whether any request that was sent at or after the given {@link System#nanoTime} has succeeded.
   */
  synchronized boolean hasSucceededSince(long sinceNs) {
    return lastSuccessSentNs.stream().anyMatch(sentNs -> sentNs - sinceNs >= 0);
  }

  synchronized boolean isIdle() {
    return inFlight == 0;
  }

  synchronized void startPhase() {
    phase++;
    successesInPhase = 0;
  }

  /**
   * Returns the number of successful requests that were both sent and completed since {@link
   * #startPhase}.
   */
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
