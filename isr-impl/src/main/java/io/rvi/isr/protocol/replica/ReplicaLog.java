package io.rvi.isr.protocol.replica;

import io.rvi.api.Flush;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecordBatch;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;

/**
 * The offsets, epochs and producer state of a replica's log. All changes to the log go through this
 * class, but the records themselves are stored by the shell (the code that performs the replica's
 * I/O).
 *
 * <p>{@code 0 <= start <= highWatermark <= logEnd} and {@code 0 <= durableOffset <= logEnd} (G10).
 */
final class ReplicaLog {
  private final ReplicaConfig config;
  private final EpochHistory epochs;
  private final ProducerState producers;

  // The offset of the first record. Earlier records have been deleted.
  private long start;
  // The offset after the last record. Rebuilt from the log at startup.
  private long logEnd;
  // Records below this offset survive a power loss. The offset is not persisted, so a restarted
  // replica must fsync its log to establish it.
  private long durableOffset;
  // The high watermark. It decreases only after an unclean election. At startup it is read from the
  // checkpoint, which is only a lower bound.
  private long highWatermark;
  // The end offset of the longest prefix of this log that any node has reported as committed (R26).
  private long reportedEnd;
  // A counter that increases with each truncation. An fsync that started under an earlier value is
  // ignored.
  private long flushGeneration;
  // The latest epoch that this replica will remember after a restart. It is never lower than the
  // last epoch of the recovered log.
  private long acceptedEpoch;
  // The log end at the last flush request. No flush is in flight if this is <= durableOffset.
  private long flushAskedTo;
  // Whether the log may have lost acknowledged records (R21). Set after a restart. Cleared when the
  // replica catches up with a leader, or when a log comparison allows it to lead.
  private boolean inDoubt;
  // The epoch of the last batch that this process appended.
  private long lastAppendedEpoch = EpochHistory.NO_EPOCH;

  private long checkpointed;
  private long checkpointedMs;

  ReplicaLog(RecoveredLog recovered, ReplicaConfig config) {
    this.config = config;
    epochs = recovered.epochs();
    producers = recovered.producers();
    start = recovered.start();
    logEnd = recovered.logEnd();
    durableOffset = recovered.durableOffset();
    highWatermark = recovered.highWatermark();
    flushAskedTo = durableOffset;
    acceptedEpoch = Math.max(recovered.acceptedEpoch(), epochs.latestEpoch());
  }

  boolean isInDoubt() {
    return inDoubt;
  }

  void setInDoubt(boolean value) {
    inDoubt = value;
  }

  long start() {
    return start;
  }

  /**
   * The log start offset and the epoch of the record before it. A follower whose log ends below
   * that offset resumes here.
   */
  OffsetAndEpoch startPosition() {
    return new OffsetAndEpoch(start, epochs.lastRecordEpoch(start));
  }

  long logEnd() {
    return logEnd;
  }

  long durableOffset() {
    return durableOffset;
  }

  long highWatermark() {
    return highWatermark;
  }

  /**
   * Returns the high watermark to checkpoint. If fsync is enabled, the value is capped at the
   * durable offset. A follower that is catching up can learn a high watermark above its durable
   * offset. If the follower checkpointed that value and then lost power, its unflushed records
   * could be missing. Recovery would mistake them for acknowledged records that were lost.
   */
  long highWatermarkHint() {
    return Math.max(start, Math.min(highWatermark, counted()));
  }

  void opened(long nowMs) {
    checkpointed = highWatermark;
    checkpointedMs = nowMs;
  }

  void checkpointIfDue(long nowMs, Effects out) {
    long hint = highWatermarkHint();
    if (nowMs - checkpointedMs >= config.times().checkpointMs() && checkpointed != hint) {
      checkpointed = hint;
      checkpointedMs = nowMs;
      out.add(new ReplicaEffect.CheckpointHighWatermark(hint));
    }
  }

  EpochHistory epochs() {
    return epochs;
  }

  ProducerState producers() {
    return producers;
  }

  /** The epoch of the last record. */
  long lastEpoch() {
    return epochs.lastRecordEpoch(logEnd);
  }

  /**
   * Whether this log contains the prefix that ends at {@code end}. A prefix below the log start
   * counts as contained, because retention deletes only committed records.
   */
  boolean holds(OffsetAndEpoch end) {
    return end.offset() <= start
        || (end.offset() <= logEnd && epochs.lastRecordEpoch(end.offset()) == end.epoch());
  }

  boolean holds(CommonPrefix prefix) {
    return holds(new OffsetAndEpoch(prefix.end(), prefix.lastEpoch()));
  }

  /**
   * Applies a node's report of committed records. The report can be ahead of the checkpointed high
   * watermark from which this log restarted.
   */
  void reportedCommitted(OffsetAndEpoch report) {
    if (report.offset() > reportedEnd && PrefixRule.appliesTo(config) && holds(report)) {
      reportedEnd = report.offset();
    }
  }

  /**
   * The end of the records known to be committed. Those records may be truncated only after an
   * unclean election.
   */
  long committedEnd() {
    return Math.max(highWatermark, Math.min(reportedEnd, logEnd));
  }

  long lastAppendedEpoch() {
    return lastAppendedEpoch;
  }

  /** The latest accepted epoch that is certain to survive a crash or power loss (R19). */
  long acceptedEpoch() {
    return acceptedEpoch;
  }

  void acceptedEpochDurable(long epoch) {
    acceptedEpoch = Math.max(acceptedEpoch, epoch);
  }

  /**
   * The offset below which this replica's records count towards a commit: the durable offset if
   * fsync is enabled, and the log end otherwise (R6).
   */
  long counted() {
    return config.flush() == Flush.NONE ? logEnd : durableOffset;
  }

  void append(RecordBatch batch, long epoch, Effects out) {
    epochs.assign(epoch, logEnd);
    lastAppendedEpoch = epoch;
    producers.append(batch, logEnd, highWatermark);
    out.add(new ReplicaEffect.Append(batch, logEnd, epoch));
    logEnd += batch.count();
    if (config.flush() == Flush.EACH) {
      askFlush(out);
    }
  }

  /**
   * Truncates the log. The caller must ensure that nothing committed is lost, or accept the loss.
   */
  void truncateTo(long offset, Effects out) {
    if (offset < 0 || offset > logEnd) {
      throw new IllegalStateException("cut at " + offset + " of a log that ends at " + logEnd);
    }
    logEnd = offset;
    epochs.truncateTo(offset);
    producers.truncateTo(offset);
    highWatermark = Math.min(highWatermark, offset);
    durableOffset = Math.min(durableOffset, offset);
    flushGeneration++;
    flushAskedTo = durableOffset;
    out.add(new ReplicaEffect.TruncateTo(offset));
  }

  /** Deletes the records below {@code offset}, but only if all are known to be committed (R20). */
  void deleteBefore(long offset, Effects out) {
    if (offset > start && offset <= highWatermark) {
      start = offset;
      out.add(new ReplicaEffect.DeleteBefore(offset));
    }
  }

  /**
   * Discards all records and resumes at the leader's log start. Everything below that offset was
   * committed, since retention deletes only committed records. The caller must ensure that no
   * committed record at or above that offset is lost, or accept the loss (R20).
   */
  void restartAt(OffsetAndEpoch position, Effects out) {
    start = position.offset();
    logEnd = start;
    epochs.truncateTo(0);
    if (position.epoch() != EpochHistory.NO_EPOCH) {
      epochs.assign(position.epoch(), start - 1);
    }
    producers.restartAt(start);
    highWatermark = start;
    durableOffset = start;
    flushGeneration++;
    flushAskedTo = start;
    out.add(new ReplicaEffect.RestartAt(position));
  }

  /**
   * Raises the high watermark; a lower value changes nothing.
   *
   * @return whether it rose
   */
  boolean raiseHighWatermark(long to) {
    if (to > logEnd) {
      throw new IllegalStateException("high watermark " + to + " above the log end " + logEnd);
    }
    if (to <= highWatermark) {
      return false;
    }
    highWatermark = to;
    return true;
  }

  /**
   * Runs after each batch of events. Requests an fsync if there are unflushed records and no fsync
   * is in flight, so that all records arriving during one fsync share the next fsync.
   */
  void settle(Effects out) {
    if (config.flush() != Flush.NONE && durableOffset < logEnd && flushAskedTo <= durableOffset) {
      askFlush(out);
    }
  }

  /**
   * Applies a completed fsync.
   *
   * @return whether the durable offset advanced
   */
  boolean flushed(long upTo, long generation) {
    if (generation != flushGeneration || upTo <= durableOffset) {
      return false;
    }
    durableOffset = Math.min(upTo, logEnd);
    return true;
  }

  private void askFlush(Effects out) {
    flushAskedTo = logEnd;
    out.add(new ReplicaEffect.Flush(logEnd, flushGeneration));
  }
}
