package io.rvi.isr.batch;

import io.rvi.api.LogRecord;
import java.nio.ByteBuffer;
import java.util.List;

/** Extracts records from the batches that a read returned. */
public final class BatchReader {
  private BatchReader() {}

  /**
   * Adds the records of consecutive batches to a list, copying each payload.
   *
   * @param batches whole batches, from position to limit; the buffer is not modified
   * @param fromOffset records before this offset are skipped
   * @param payloadBytesMax the limit on the total payload size; the first record added to an empty
   *     list may exceed it
   * @throws BatchException if a batch is incomplete or invalid
   */
  public static void records(
      ByteBuffer batches, long fromOffset, long payloadBytesMax, List<LogRecord> target)
      throws BatchException {
    long budget = payloadBytesMax;
    int at = batches.position();
    while (at < batches.limit()) {
      BatchHeader header = BatchBytes.checked(batches, at);
      BatchBytes.checkRecords(batches, at, header);
      int recordAt = at + BatchBytes.HEADER_BYTES;
      for (long offset = header.baseOffset(); offset < header.nextOffset(); offset++) {
        int payloadBytes = batches.getInt(recordAt);
        if (offset >= fromOffset) {
          if (payloadBytes > budget && !target.isEmpty()) {
            return;
          }
          byte[] payload = new byte[payloadBytes];
          batches.get(recordAt + BatchBytes.RECORD_OVERHEAD_BYTES, payload);
          target.add(new LogRecord(offset, payload));
          budget -= payloadBytes;
        }
        recordAt += BatchBytes.RECORD_OVERHEAD_BYTES + payloadBytes;
      }
      at += header.bytes();
    }
  }
}
