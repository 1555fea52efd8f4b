package io.rvi.isr.protocol;

import java.util.Objects;

/**
 * The log that a replica recovers at startup: the longest valid prefix on disk (R15).
 *
 * @param start the offset of the first record; earlier records have been deleted
 * @param logEnd the offset after the last valid record
 * @param durableOffset records below this offset survive a power loss; at most {@code logEnd}
 * @param highWatermark the last checkpoint, or 0 if there is none, clamped to the log's range. It
 *     is a lower bound on the true high watermark
 * @param epochs the epoch starts found in the batches, plus the persisted starts of epochs without
 *     batches
 * @param producers the producer state rebuilt from the batches
 * @param acceptedEpoch the last epoch stored by {@link ReplicaEffect.PersistAcceptedEpoch} or
 *     {@link ReplicaEffect.PersistEpochStart}, even if the log was truncated since; {@link
 *     EpochHistory#NO_EPOCH} if there is none
 */
public record RecoveredLog(
    long start,
    long logEnd,
    long durableOffset,
    long highWatermark,
    EpochHistory epochs,
    ProducerState producers,
    long acceptedEpoch) {
  public RecoveredLog {
    Objects.requireNonNull(epochs, "epochs");
    Objects.requireNonNull(producers, "producers");
    boolean ordered = start >= 0 && start <= logEnd && durableOffset >= 0;
    if (!ordered || durableOffset > logEnd || highWatermark < 0) {
      throw new IllegalArgumentException(
          "not 0 <= start "
              + start
              + " <= log end, 0 <= durable "
              + durableOffset
              + " <= log end "
              + logEnd
              + ", or high watermark "
              + highWatermark
              + " < 0");
    }
    highWatermark = Math.max(start, Math.min(highWatermark, logEnd));
  }

  /** A new, empty log. */
  public static RecoveredLog empty(ReplicaConfig config) {
    return new RecoveredLog(
        0,
        0,
        0,
        0,
        EpochHistory.empty(),
        new ProducerState(config.dedupBatchesMax(), config.producersMax()),
        EpochHistory.NO_EPOCH);
  }
}
