package io.rvi.api;

import java.time.Duration;
import java.util.List;

/**
 * Reads a topic and tracks a position in each partition. Positions are kept only in this object. To
 * resume in another consumer, store each {@link #position} together with your processing results,
 * and later pass the stored position to {@link #seek}. Position 0 means the earliest available
 * record, even after older records have been deleted.
 *
 * <p>Not thread-safe, except for {@link #close}.
 */
public interface LogConsumer extends AutoCloseable {
  /**
   * Waits for records at the current positions and advances the positions past those returned.
   * Returns as soon as any partition has records, so a slow or dead partition delays no other.
   *
   * @param timeout how long to wait for records to arrive. Any duration is allowed; with zero or
   *     less, the call checks for records once. Before it returns nothing, the call waits for a
   *     read of every partition, which can take up to the client's request deadline.
   * @return records of one or more partitions, in offset order within each; empty if none arrived
   *     in time
   * @throws RequestFailedException if a partition cannot be read within the client's deadline and
   *     no other partition returned records, or if the partition's next read fails too. No record
   *     is skipped, and you can poll again. The code is {@link ErrorCode#OFFSET_OUT_OF_RANGE} if
   *     records were deleted before they were read; seek to {@link ReplicatedLog#startOffset} to
   *     skip them.
   */
  List<ConsumedRecord> poll(Duration timeout);

  /**
   * Sets the position in a partition.
   *
   * @param partition 0 or more
   * @param offset the next offset to return, or 0 for the earliest available record. If a positive
   *     offset is outside the readable range, {@link #poll} fails with {@link
   *     ErrorCode#OFFSET_OUT_OF_RANGE} once no other partition has records to return.
   */
  void seek(int partition, long offset);

  /** The next offset that {@link #poll} will return for a partition. */
  long position(int partition);

  /**
   * Asks the partition's leader for the number of committed records at or after the position. The
   * result is never negative.
   */
  long lag(int partition);

  /** Fails a poll in progress with {@link ErrorCode#CLOSED}. Closing again has no effect. */
  @Override
  void close();

  /** A record and the partition it came from. */
  record ConsumedRecord(int partition, LogRecord record) {}
}
