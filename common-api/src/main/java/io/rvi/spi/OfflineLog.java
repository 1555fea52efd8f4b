package io.rvi.spi;

import java.io.IOException;
import java.util.Optional;

/**
 * A sequential reader of one partition's log in a stopped node's data directory. It lets a checker
 * inspect the log when no quorum is left to serve reads.
 *
 * <p>Reading does not modify the directory. The records returned were written but not necessarily
 * committed: only those below {@link #highWatermark} are known to be committed.
 */
public interface OfflineLog extends AutoCloseable {
  /** The offset of the first record, which is above 0 if retention has deleted older records. */
  default long startOffset() {
    return 0;
  }

  /**
   * The high watermark that the replica stored on disk, or 0 if it stored none. It is a lower bound
   * on the true high watermark.
   */
  long highWatermark();

  /**
   * Returns the next record in offset order, or empty after the last. A torn record at the end of
   * the log is treated as never written.
   *
   * @throws IOException if the log is unreadable or damaged before its end; the message names the
   *     file and position
   */
  Optional<Entry> next() throws IOException;

  @Override
  void close() throws IOException;

  /**
   * A record as stored on disk.
   *
   * @param offset 0 or more
   * @param epoch the leader epoch (Raft: term) in which the record was written
   * @param payload the record's bytes; the caller owns the array
   */
  @SuppressWarnings("ArrayRecordComponent") // The caller owns the array.
  record Entry(long offset, long epoch, byte[] payload) {}
}
