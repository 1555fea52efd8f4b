package io.rvi.api;

import java.util.concurrent.CompletableFuture;

/**
 * One partition of a topic: a log replicated on several nodes.
 *
 * <p>Every returned future completes within the client's {@code request.deadline}.
 */
public interface ReplicatedLog {
  /** The topic's name. */
  String topic();

  /** The partition's number, 0 or more. */
  int partition();

  /**
   * Appends one record.
   *
   * <p>A client's appends to a partition are stored in call order, even across retries and leader
   * changes. A failed append leaves no gap in the offsets. The client's own retries never store a
   * record twice.
   *
   * @param payload the record's bytes, possibly empty; copied before this method returns
   * @return a future of the committed record's offset and epoch. It fails with {@link
   *     NotCommittedException} or {@link UnknownOutcomeException}, whose code gives the reason.
   * @implSpec Must not block on the network. If the client has reached its limit on pending
   *     operations, the future fails immediately with {@link ErrorCode#OVERLOADED}. An oversized
   *     record fails immediately with {@link ErrorCode#RECORD_TOO_LARGE} and a message that gives
   *     its size and the limit.
   */
  CompletableFuture<Appended> append(byte[] payload);

  /**
   * Reads committed records.
   *
   * @param fromOffset the first offset to read, from the log's start offset to its high watermark;
   *     at the high watermark the batch is empty
   * @param maxBytes the limit on payload bytes returned, 1 or more; the first record is returned
   *     even if it exceeds the limit
   * @param consistency how fresh the result must be
   * @return a future of the records, which fails with {@link RequestFailedException}. For an offset
   *     outside the readable range, the code is {@link ErrorCode#OFFSET_OUT_OF_RANGE} and the
   *     message gives that range.
   */
  CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency);

  /**
   * The offset of the first readable record, which is above 0 once retention has deleted older
   * records. Each replica applies retention independently, so a different leader may report a
   * different offset.
   *
   * @implSpec The default returns 0, for backends that keep every record.
   */
  default CompletableFuture<Long> startOffset() {
    return CompletableFuture.completedFuture(0L);
  }

  /**
   * The high watermark: the offset after the last committed record, or 0 for an empty log. The
   * values that one client sees never decrease, whichever replica responds.
   *
   * @param consistency how fresh the result must be
   */
  CompletableFuture<Long> highWatermark(Consistency consistency);
}
