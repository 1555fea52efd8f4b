package io.rvi.isr.protocol;

/**
 * How a follower finds where its log diverges from the leader's.
 *
 * <p>Comparing the epochs of both logs on each fetch finds the exact point (KIP-101, KIP-279,
 * KIP-320). Truncating to the high watermark is unsafe. A follower's high watermark is one fetch
 * behind the leader's, so committed records can be removed. The follower also keeps records below
 * its high watermark even if another leader has replaced them. The high-watermark strategy exists
 * only to demonstrate these failures.
 */
public enum TruncationStrategy {
  /** Compares epochs on each fetch. Truncates committed records only after an unclean election. */
  LEADER_EPOCH,
  /** Truncates to the local high watermark at startup and for each new leader. Can lose records. */
  HIGH_WATERMARK;

  public boolean cutsToHighWatermark() {
    return this == HIGH_WATERMARK;
  }

  /** The epoch to send in a fetch. {@code NO_EPOCH} disables the leader's epoch comparison. */
  public long lastFetchedEpoch(long lastEpoch) {
    return this == HIGH_WATERMARK ? EpochHistory.NO_EPOCH : lastEpoch;
  }
}
