package io.rvi.bench.load;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.os.TimedWaits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that follows a log in its own thread, and reports when it has read each record. It
 * polls, because a read cannot wait for new records. It reads again immediately after a read that
 * returned records, and pauses for {@link #PAUSE_NS} after an empty read.
 */
public final class Tail implements AutoCloseable {
  /** The pause after an empty read. Without it, the consumer alone would keep a core busy. */
  static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int BYTES_MAX = 1 << 20;
  private static final long END_MAX_MS = 5_000;

  private final ReplicatedLog log;
  private final ConcurrentSkipListMap<Long, CompletableFuture<Void>> awaited =
      new ConcurrentSkipListMap<>();
  private final Thread thread = new Thread(this::follow, "load-tail");
  // The next offset to read. It never decreases.
  private volatile long next;
  // The latest skip over deleted records. It is set before {@code next} advances past those
  // records.
  private volatile @Nullable Skip skip;

  /** The consumer found that the records below {@code start} were deleted. */
  private record Skip(long start, LogException cause) {}

  /** Starts a consumer at an offset, which must not exceed the high watermark. */
  public Tail(ReplicatedLog log, long fromOffset) {
    this.log = log;
    this.next = fromOffset;
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Returns a future that completes once the record at the offset has been read. The future fails
   * with {@link ErrorCode#OFFSET_OUT_OF_RANGE} if the consumer found that the record was deleted.
   * It never completes if the consumer is closed first.
   */
  public CompletableFuture<Void> read(long offset) {
    if (offset < next) {
      CompletableFuture<Void> passed = new CompletableFuture<>();
      complete(offset, passed);
      return passed;
    }
    CompletableFuture<Void> seen = awaited.computeIfAbsent(offset, o -> new CompletableFuture<>());
    // The record may have been read between the check above and the registration.
    if (offset < next) {
      tell(next);
    }
    return seen;
  }

  private void follow() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        Batch batch = readOrSkip();
        next = batch.nextOffset();
        tell(next);
        if (batch.records().isEmpty()) {
          TimedWaits.parkUntil(System.nanoTime() + PAUSE_NS);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException e) {
        // The log is unavailable, so retry after a pause. Records that are appended meanwhile are
        // read late, and it is correct to count that delay.
        TimedWaits.parkUntil(System.nanoTime() + PAUSE_NS);
      }
    }
  }

  private Batch readOrSkip() throws ExecutionException, InterruptedException {
    try {
      return log.read(next, BYTES_MAX, Consistency.COMMITTED).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LogException failure
          && failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
        long start = log.startOffset().get();
        if (start > next) {
          skip = new Skip(start, failure);
          return new Batch(start, List.of(), start);
        }
      }
      throw e;
    }
  }

  private void tell(long before) {
    for (Map.Entry<Long, CompletableFuture<Void>> entry : awaited.headMap(before).entrySet()) {
      awaited.remove(entry.getKey());
      complete(entry.getKey(), entry.getValue());
    }
  }

  private void complete(long offset, CompletableFuture<Void> seen) {
    Skip latest = skip;
    if (latest != null && offset < latest.start()) {
      seen.completeExceptionally(latest.cause());
    } else {
      seen.complete(null);
    }
  }

  /** Stops reading. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join(END_MAX_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
