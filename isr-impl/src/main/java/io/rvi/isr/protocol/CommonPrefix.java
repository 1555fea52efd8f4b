package io.rvi.isr.protocol;

/**
 * A prefix of the log that every electable replica holds, stored with the ISR (R23). Because this
 * description of the prefix is stored outside the replica's disk, it can be used to check that
 * disk: a log that lacks the prefix is an old or damaged copy.
 *
 * @param end the offset after the prefix
 * @param lastEpoch the epoch of the prefix's last record, or {@link EpochHistory#NO_EPOCH} if the
 *     prefix is empty
 * @param leaderEpoch the epoch whose leader stored the prefix. The prefix reaches at least to the
 *     start of that epoch, so it contains every committed record of earlier epochs. Records of an
 *     epoch strictly between {@code lastEpoch} and {@code leaderEpoch} are therefore not committed
 */
public record CommonPrefix(long end, long lastEpoch, long leaderEpoch) {
  /** The prefix of a new partition. */
  public static final CommonPrefix EMPTY = new CommonPrefix(0, EpochHistory.NO_EPOCH, 0);

  public CommonPrefix {
    if (end < 0 || lastEpoch < EpochHistory.NO_EPOCH || leaderEpoch < lastEpoch) {
      throw new IllegalArgumentException(
          "a prefix up to " + end + "@" + lastEpoch + " stored in epoch " + leaderEpoch);
    }
  }

  /** Whether the prefix shows that no record of an epoch was committed. */
  public boolean skips(long epoch) {
    return lastEpoch < epoch && epoch < leaderEpoch;
  }

  /**
   * Whether another replica's log end proves that the replica holds this prefix. If this returns
   * false, the replica may still hold the prefix, but has no committed record beyond the prefix.
   */
  public boolean isProvenBy(OffsetAndEpoch logEnd) {
    boolean sameHistory = logEnd.epoch() == lastEpoch || logEnd.epoch() >= leaderEpoch;
    return end == 0 || (logEnd.offset() >= end && sameHistory);
  }
}
