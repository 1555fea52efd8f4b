package io.rvi.isr.node;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.batch.BatchHeader;
import io.rvi.isr.log.EpochStart;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.LogListener;
import io.rvi.isr.log.LogPlace;
import io.rvi.isr.log.LogSlice;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An open log that may not have a replica yet. The node opens its logs before it registers in
 * ZooKeeper, because the registration includes the storage id, which identifies the disk's
 * contents. That id must be replaced if a log is damaged.
 */
final class OpenedLog implements LogListener {
  private static final int SCAN_BYTES = 1 << 20;

  /**
   * How much of the log's tail is scanned to rebuild the deduplication state. A retry of an older
   * batch ends with an unknown outcome. At 25 MB/s, a partition receives less than 256 MiB within
   * the default request deadline. Reading 256 MiB takes under a second.
   */
  private static final long PRODUCER_BYTES = 256L << 20;

  private final PartitionLog log;
  private final long departedIn;
  private @Nullable LogListener listener;
  private @Nullable LogFailure failure;
  private @Nullable ProducerState producers;

  /**
   * Opens a log, creating its directory if necessary.
   *
   * @param powerLossPossible see {@link PartitionLog#open}
   * @param departedIn the epoch in which this node deleted an earlier replica of the partition, or
   *     -1 if there was no earlier replica
   */
  OpenedLog(LogPlace place, boolean powerLossPossible, long departedIn) throws LogFailure {
    this.departedIn = departedIn;
    this.log = PartitionLog.open(place, powerLossPossible, this);
  }

  PartitionLog log() {
    return log;
  }

  /**
   * Sets the listener that receives the log's flushes and failures. If the log has already failed,
   * the listener is notified immediately.
   */
  void attach(LogListener attached) {
    listener = attached;
    if (failure != null) {
      attached.failed(failure);
    }
  }

  @Override
  public void flushed(long durableOffset) {
    if (listener != null) {
      listener.flushed(durableOffset);
    }
  }

  @Override
  public void failed(LogFailure failed) {
    failure = failed;
    if (listener != null) {
      listener.failed(failed);
    }
  }

  /**
   * Scans the log's tail in advance, so that {@link #recovered} does not block the event loop of a
   * node that has joined the cluster. This method blocks on the disk.
   *
   * @return false if the tail is damaged; the log must then be reopened to locate the damage
   * @throws LogFailure if the disk fails
   */
  boolean readAhead(ReplicaConfig config) throws LogFailure {
    try {
      producers = producers(config);
      return true;
    } catch (LogFailure e) {
      if (e.kind() != LogFailure.Kind.DAMAGED) {
        throw e;
      }
      return false;
    }
  }

  boolean isReadAhead() {
    return producers != null;
  }

  /**
   * The protocol's initial state for this log. Scans the log's tail unless {@link #readAhead} has
   * already done so.
   */
  RecoveredLog recovered(ReplicaConfig config) throws LogFailure {
    List<OffsetAndEpoch> fromBatches = new ArrayList<>();
    List<OffsetAndEpoch> noted = new ArrayList<>();
    for (EpochStart start : log.epochs()) {
      OffsetAndEpoch entry = new OffsetAndEpoch(start.startOffset(), start.epoch());
      (start.startOffset() < log.endOffset() ? fromBatches : noted).add(entry);
    }
    return new RecoveredLog(
        log.startOffset(),
        log.endOffset(),
        Math.min(log.durableOffset(), log.endOffset()),
        log.recovery().highWatermark(),
        EpochHistory.recover(fromBatches, noted, log.endOffset()),
        producers == null ? producers(config) : producers,
        Math.max(departedIn, log.recovery().acceptedEpoch()));
  }

  /** The stored high watermark, with the epoch of the record before it. */
  OffsetAndEpoch committed() {
    long end = Math.min(log.recovery().highWatermark(), log.endOffset());
    long epoch =
        log.epochs().stream()
            .filter(start -> start.startOffset() < end)
            .mapToLong(EpochStart::epoch)
            .max()
            .orElse(EpochHistory.NO_EPOCH);
    return new OffsetAndEpoch(end, epoch);
  }

  private ProducerState producers(ReplicaConfig config) throws LogFailure {
    ProducerState recent = new ProducerState(config.dedupBatchesMax(), config.producersMax());
    long from = log.tailOffset(PRODUCER_BYTES);
    recent.restartAt(from);
    long committed = log.recovery().highWatermark();
    while (from < log.endOffset()) {
      LogSlice slice = log.find(from, log.endOffset(), SCAN_BYTES);
      ByteBuffer bytes = ByteBuffer.allocate(slice.bytes());
      log.read(slice, bytes);
      bytes.flip();
      for (int at = 0; at < bytes.limit(); ) {
        StoredBatch batch = new StoredBatch(bytes, at, header(bytes, at), true);
        recent.append(batch, batch.baseOffset(), committed);
        at = batch.end();
      }
      from = slice.nextOffset();
    }
    return recent;
  }

  private static BatchHeader header(ByteBuffer bytes, int at) throws LogFailure {
    try {
      return BatchBytes.header(bytes, at);
    } catch (BatchException e) {
      throw new LogFailure(
          LogFailure.Kind.DAMAGED,
          "a batch that was just checked is damaged: " + e.getMessage(),
          e);
    }
  }
}
