package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.HighWatermark;
import io.rvi.isr.protocol.IsrState;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.ReplicaConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader stores the {@link CommonPrefix} in its epoch, and when the records that it
 * inherited from earlier leaders may commit (R23).
 *
 * <p>Before a restarted replica leads, it compares the replicas' logs and ranks them by their last
 * epoch. Suppose that this leader's log skips an epoch after the inherited records, and an old copy
 * of another log ends in uncommitted records of that epoch. In a later comparison, the old copy
 * would outrank the logs that contain the inherited records. Inherited records that precede a
 * skipped epoch may therefore commit in only two ways. They can commit together with a record of
 * the current epoch, as in Raft. They can also commit once the stored prefix covers them, because
 * the prefix then disqualifies the old copy.
 */
final class PrefixRule {
  private final ReplicaLog log;
  private final boolean applies;
  private final long epoch;
  private final long epochStart;

  // Whether the prefix needs to be stored: the whole ISR has the inherited records, but they cannot
  // commit until the stored prefix covers them.
  private boolean writeDue;

  PrefixRule(ReplicaLog log, ReplicaConfig config, long epoch) {
    this.log = log;
    this.epoch = epoch;
    applies = appliesTo(config);
    epochStart = log.logEnd();
  }

  /**
   * Whether the prefix is tracked under this configuration. It is not tracked if the settings allow
   * committed records to be truncated, because no prefix is then certain to stay common.
   */
  static boolean appliesTo(ReplicaConfig config) {
    return !config.uncleanElection() && !config.truncation().cutsToHighWatermark();
  }

  /**
   * Returns the offset to which the high watermark may advance, given that the ISR has all records
   * below {@code replicated}.
   */
  long committable(long replicated, PartitionState stored) {
    boolean free =
        replicated > epochStart
            || replicated <= log.highWatermark()
            || !applies
            || log.epochs().lastRecordEpoch(replicated) >= epoch - 1;
    long limit = free ? replicated : Math.min(replicated, end(stored));
    writeDue = limit < replicated && replicated == epochStart;
    return limit;
  }

  /**
   * Whether to store the prefix now. The write would be pointless while the high watermark is
   * frozen.
   */
  boolean isWriteDue(IsrState isr, int required) {
    return writeDue && HighWatermark.mayMove(isr, required);
  }

  /**
   * Returns the offset that a follower must reach to join the ISR. The follower must also reach the
   * high watermark.
   */
  long joiningOffset(PartitionState stored) {
    return Math.max(epochStart, end(stored));
  }

  /**
   * The prefix to store next.
   *
   * @param held the offset below which all records are on every replica that will be electable
   */
  @Nullable CommonPrefix next(PartitionState stored, long held) {
    if (!applies) {
      return null;
    }
    long lastEpoch = log.epochs().lastRecordEpoch(held);
    boolean known = held == 0 || lastEpoch != EpochHistory.NO_EPOCH;
    return known && held >= joiningOffset(stored)
        ? new CommonPrefix(held, lastEpoch, epoch)
        : stored.prefix();
  }

  private long end(PartitionState stored) {
    CommonPrefix prefix = stored.prefix();
    return prefix == null || !applies ? 0 : prefix.end();
  }
}
