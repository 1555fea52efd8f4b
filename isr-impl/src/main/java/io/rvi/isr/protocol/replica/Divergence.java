package io.rvi.isr.protocol.replica;

import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ReplicaConfig;
import org.jspecify.annotations.Nullable;

/** Checks a follower's position against the leader's log (R2, R20). */
final class Divergence {
  private Divergence() {}

  /** Where the follower's log diverges, or null if it is a prefix of the leader's log. */
  static @Nullable OffsetAndEpoch of(FetchRequest request, ReplicaLog log, ReplicaConfig config) {
    if (request.lastFetchedEpoch() == EpochHistory.NO_EPOCH) {
      return request.fetchOffset() > log.logEnd()
          ? new OffsetAndEpoch(log.logEnd(), log.epochs().latestEpoch())
          : null;
    }
    OffsetAndEpoch end =
        config.rules().endOfEpoch(log.epochs(), request.lastFetchedEpoch(), log.logEnd());
    boolean departs =
        end.epoch() < request.lastFetchedEpoch() || end.offset() < request.fetchOffset();
    return departs ? end : null;
  }

  /** Whether the records that the follower needs next have been deleted from the leader's log. */
  static boolean isBehindStart(
      FetchRequest request, @Nullable OffsetAndEpoch diverging, ReplicaLog log) {
    return request.fetchOffset() < log.start()
        || (diverging != null && diverging.offset() < log.start());
  }
}
