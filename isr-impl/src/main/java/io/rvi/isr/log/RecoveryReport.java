package io.rvi.isr.log;

import java.util.List;
import java.util.Optional;

/**
 * The result of recovering a log.
 *
 * @param startOffset the log start offset
 * @param endOffset the offset after the last intact record
 * @param highWatermark the checkpointed high watermark, clamped to {@code startOffset..endOffset};
 *     a lower bound of the true one
 * @param scannedBytes the number of bytes that were read and validated
 * @param cutBytes the size of the torn tail that was truncated; those bytes were never flushed
 * @param damage the first damage, if any. It makes the storage unverified (R15): the log can be
 *     read below {@code endOffset}, but rejects appends until {@link PartitionLog#setAsideDamage}
 *     is called
 * @param acceptedEpoch the highest epoch that was accepted or found in a record, or -1 if there is
 *     none
 * @param epochForgotten whether the log has records but its epochs file is missing or unreadable,
 *     which no crash explains. The replica may then have accepted a higher epoch, so this also
 *     makes the storage unverified
 * @param warnings one line for each file that was rebuilt or ignored
 */
public record RecoveryReport(
    long startOffset,
    long endOffset,
    long highWatermark,
    long scannedBytes,
    long cutBytes,
    Optional<Damage> damage,
    long acceptedEpoch,
    boolean epochForgotten,
    List<String> warnings) {
  public RecoveryReport {
    warnings = List.copyOf(warnings);
  }
}
