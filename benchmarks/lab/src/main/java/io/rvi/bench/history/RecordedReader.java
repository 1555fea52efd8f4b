package io.rvi.bench.history;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.history.HistoryEvent.Observed;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A reader that records its reads in the history. The caller must wait for each read to complete
 * before starting the next.
 */
public final class RecordedReader {
  private final ReplicatedLog log;
  private final int reader;
  private final HistoryWriter history;
  private final LongSupplier clockNs;

  /**
   * Creates a reader.
   *
   * @param reader the reader's id, unique among the history's readers
   * @param clockNs the history's clock
   */
  public RecordedReader(
      ReplicatedLog log, int reader, HistoryWriter history, LongSupplier clockNs) {
    this.log = log;
    this.reader = reader;
    this.history = history;
    this.clockNs = clockNs;
  }

  /** Calls {@link ReplicatedLog#read}, and records the result before the future completes. */
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    long sentNs = clockNs.getAsLong();
    return log.read(fromOffset, maxBytes, consistency)
        .whenComplete(
            (batch, failure) ->
                history.record(
                    failure == null
                        ? answered(
                            consistency, sentNs, batch.highWatermark(), observe(batch.records()))
                        : failed(sentNs, failure)));
  }

  /**
   * Reads like {@link #read}, and returns the offset at which to continue. If retention has deleted
   * the requested records, returns the start offset of the log.
   */
  public CompletableFuture<Long> follow(long fromOffset, int maxBytes, Consistency consistency) {
    return read(fromOffset, maxBytes, consistency)
        .thenApply(Batch::nextOffset)
        .exceptionallyCompose(
            failure ->
                isOutOfRange(failure)
                    // The offset can also be out of range because the log has shrunk. Record the
                    // high watermark, so that the checker can detect that case.
                    ? highWatermark(consistency)
                        .thenCompose(end -> log.startOffset())
                        .thenApply(start -> Math.max(start, fromOffset))
                    : CompletableFuture.failedFuture(failure));
  }

  /**
   * Calls {@link ReplicatedLog#highWatermark}, and records the result before the future completes.
   */
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    long sentNs = clockNs.getAsLong();
    return log.highWatermark(consistency)
        .whenComplete(
            (highWatermark, failure) ->
                history.record(
                    failure == null
                        ? answered(consistency, sentNs, highWatermark, List.of())
                        : failed(sentNs, failure)));
  }

  private HistoryEvent answered(
      Consistency consistency, long sentNs, long highWatermark, List<Observed> records) {
    return new HistoryEvent.Read(
        reader, consistency, sentNs, clockNs.getAsLong(), highWatermark, records);
  }

  private HistoryEvent failed(long sentNs, Throwable failure) {
    return new HistoryEvent.ReadFailed(reader, sentNs, clockNs.getAsLong(), code(failure));
  }

  static boolean isOutOfRange(@Nullable Throwable failure) {
    return code(failure) == ErrorCode.OFFSET_OUT_OF_RANGE;
  }

  private static ErrorCode code(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof LogException typed ? typed.code() : ErrorCode.INTERNAL;
  }

  static List<Observed> observe(List<LogRecord> records) {
    return records.stream().map(one -> observe(one.offset(), one.payload())).toList();
  }

  static Observed observe(long offset, byte[] payload) {
    Optional<Payload> told = Payload.decode(payload);
    return told.map(it -> new Observed(offset, it.producer(), it.sequence(), it.hash()))
        .orElseGet(() -> new Observed(offset, -1, -1, hash(payload)));
  }

  private static int hash(byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(payload);
    return (int) crc.getValue();
  }
}
