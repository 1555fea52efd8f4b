package io.rvi.api;

import java.util.List;

/**
 * The result of a read: consecutive committed records.
 *
 * @param fromOffset the requested offset, 0 or more
 * @param records the records at {@code fromOffset}, {@code fromOffset + 1}, ...; empty exactly when
 *     {@code fromOffset} equals the high watermark
 * @param highWatermark the responding replica's high watermark at the time of the read; every
 *     record in the batch is below it
 */
public record Batch(long fromOffset, List<LogRecord> records, long highWatermark) {
  /**
   * Checks that the records are consecutive from {@code fromOffset} and below the high watermark.
   */
  public Batch {
    records = List.copyOf(records);
    long expected = fromOffset;
    for (LogRecord record : records) {
      if (record.offset() != expected) {
        throw new IllegalArgumentException(
            "a batch is dense: expected offset " + expected + ", got " + record.offset());
      }
      expected++;
    }
    if (expected > highWatermark) {
      throw new IllegalArgumentException(
          "a batch ends at or below the high watermark " + highWatermark + ", not at " + expected);
    }
  }

  /** The offset after the last record, where the next read starts. */
  public long nextOffset() {
    return fromOffset + records.size();
  }
}
