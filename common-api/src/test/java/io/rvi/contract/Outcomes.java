package io.rvi.contract;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Helpers that wait for operations and return their outcomes. */
final class Outcomes {
  /**
   * How long to wait for any operation. It exceeds the request deadlines that the tests rely on, so
   * only a hung operation reaches it.
   */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final int READ_BYTES = 1 << 20;

  private Outcomes() {}

  /** The result of an operation that must succeed. */
  static <T> T result(CompletableFuture<T> operation) {
    try {
      return operation.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new AssertionError("the operation failed: " + e.getCause(), e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError("the operation did not end within " + PATIENCE, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** The exception of an operation that must fail with a {@link LogException}. */
  static LogException failure(CompletableFuture<?> operation) {
    try {
      Object result = operation.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
      throw new AssertionError("the operation succeeded with " + result);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LogException failure) {
        return failure;
      }
      throw new AssertionError("the failure is not a LogException: " + e.getCause(), e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError("the operation did not end within " + PATIENCE, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Appends a text and waits until it is committed. */
  static Appended append(ReplicatedLog log, String text) {
    return result(log.append(bytes(text)));
  }

  /**
   * Waits until {@code count} records are committed, then reads at least that many from offset 0.
   */
  static List<LogRecord> read(ReplicatedLog log, long count) {
    Await.until(
        "high watermark of " + log.topic() + " reaches " + count,
        () -> result(log.highWatermark(Consistency.COMMITTED)) >= count);
    List<LogRecord> records = new ArrayList<>();
    while (records.size() < count) {
      Batch batch = result(log.read(records.size(), READ_BYTES, Consistency.COMMITTED));
      records.addAll(batch.records());
    }
    return records;
  }

  /** Like {@link #read}, but returns the payloads as text. */
  static List<String> readTexts(ReplicatedLog log, long count) {
    return read(log, count).stream().map(record -> text(record.payload())).toList();
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] payload) {
    return new String(payload, StandardCharsets.UTF_8);
  }
}
