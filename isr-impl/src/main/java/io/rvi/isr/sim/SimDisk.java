package io.rvi.isr.sim;

import io.rvi.isr.protocol.EpochHistory;
import io.rvi.isr.protocol.OffsetAndEpoch;
import io.rvi.isr.protocol.ProducerState;
import io.rvi.isr.protocol.RecoveredLog;
import io.rvi.isr.protocol.ReplicaConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * A replica's storage. Unflushed writes are in the page cache, where they survive a killed process,
 * but a power loss may destroy any suffix of them.
 *
 * <p>Records that retention has deleted are kept here, hidden from the replica, so that logs can be
 * compared from offset 0.
 */
final class SimDisk {
  private final List<SimBatch> batches = new ArrayList<>();
  private final List<OffsetAndEpoch> epochStarts = new ArrayList<>();
  // The hash of the log up to each offset, so that prefixes can be compared in constant time.
  private long[] prefixHashes = new long[32];
  // Records below this offset have been deleted.
  private long start;
  // The first offset whose leader epoch the replica knows.
  private long epochsFrom;
  private long end;
  private long durableEnd;
  private long highWatermark;
  private long acceptedEpoch = EpochHistory.NO_EPOCH;
  private int cuts;
  // The log end offset just before fsynced records were lost. Reset to 0 once the log reaches that
  // offset again.
  private long endBeforeDamage;
  // After the disk was rolled back to an older copy, the log may lack records below this offset.
  // Reset to 0 once the log holds that many committed records.
  private long endBeforeRollback;
  // The highest log end that this disk has had under any storage id (the identity of its contents,
  // which a wipe replaces). All ids count, because restoring a copy can bring back an earlier id.
  private long longest;
  // Whether the replica exists on this disk. If it was deleted, the disk keeps only its accepted
  // epoch, which is the lowest leader epoch that the replica may still follow.
  private boolean hosts = true;
  private UUID storageId;

  SimDisk(UUID storageId) {
    this.storageId = storageId;
  }

  UUID storageId() {
    return storageId;
  }

  long end() {
    return end;
  }

  /** Returns the first offset whose leader epoch the replica knows. */
  long epochsFrom() {
    return epochsFrom;
  }

  /** Deletes the oldest records. */
  void deleteBefore(long offset) {
    start = offset;
  }

  /**
   * Discards the log and starts it again at {@code offset}. The batches in {@code before} come from
   * another replica's log, and become the hidden records below that offset.
   */
  void restartAt(long offset, List<SimBatch> before) {
    start = 0;
    truncateTo(0);
    epochStarts.clear();
    before.forEach(this::append);
    start = offset;
    epochsFrom = offset - 1;
    durableEnd = end;
    highWatermark = offset;
  }

  long durableEnd() {
    return durableEnd;
  }

  /** A hash of all records below {@code offset}, with their epochs. */
  long prefixHash(long offset) {
    return offset == 0 ? 0 : prefixHashes[(int) offset - 1];
  }

  SimBatch last() {
    return batches.get(batches.size() - 1);
  }

  List<SimBatch> batches() {
    return batches;
  }

  void append(SimBatch batch) {
    batches.add(batch);
    for (int i = 0; i < batch.count(); i++) {
      long record = SimRandom.mix(batch.record(i)) + batch.epoch();
      long hash = SimRandom.mix(prefixHash(end) * 31 + SimRandom.mix(record));
      if (end == prefixHashes.length) {
        prefixHashes = Arrays.copyOf(prefixHashes, 2 * prefixHashes.length);
      }
      prefixHashes[(int) end++] = hash;
    }
    longest = Math.max(longest, end);
  }

  /**
   * Reads at most {@code max} whole batches whose first offset is at least {@code from} and below
   * {@code upTo}.
   */
  List<SimBatch> read(long from, long upTo, int max) {
    if (from < start && from < upTo) {
      throw new IllegalStateException("read at " + from + " of a log that begins at " + start);
    }
    List<SimBatch> read = new ArrayList<>();
    for (int i = batches.size() - 1; i >= 0 && batches.get(i).baseOffset() >= from; i--) {
      if (batches.get(i).baseOffset() < upTo) {
        read.add(0, batches.get(i));
      }
    }
    return read.size() > max ? read.subList(0, max) : read;
  }

  /** Truncates the log durably. */
  void truncateTo(long offset) {
    if (offset < start) {
      throw new IllegalStateException("cut at " + offset + " of a log that begins at " + start);
    }
    while (!batches.isEmpty() && last().baseOffset() >= offset) {
      batches.remove(batches.size() - 1);
    }
    if (!batches.isEmpty() && last().baseOffset() + last().count() > offset) {
      // This batch straddles the truncation point, so keep the part below it.
      SimBatch cut = batches.remove(batches.size() - 1);
      int kept = (int) (offset - cut.baseOffset());
      batches.add(
          new SimBatch(
              cut.baseOffset(),
              cut.epoch(),
              kept,
              cut.producerId(),
              cut.firstSequence(),
              cut.producerEpoch()));
    }
    end = offset;
    cuts++;
    durableEnd = Math.min(durableEnd, offset);
    epochStarts.removeIf(start -> start.offset() > offset);
  }

  /**
   * Returns the number of truncations so far. An fsync that began before a truncation does not
   * cover the records written after that truncation.
   */
  int cuts() {
    return cuts;
  }

  void forced(long upTo, int cutsBefore) {
    if (cuts == cutsBefore) {
      durableEnd = Math.max(durableEnd, upTo);
    }
  }

  long checkpointed() {
    return highWatermark;
  }

  void checkpoint(long value) {
    highWatermark = value;
  }

  void persistEpochStart(OffsetAndEpoch start) {
    epochStarts.add(start);
    persistAcceptedEpoch(start.epoch());
  }

  /**
   * Stores the accepted epoch. It is kept outside the log, so neither a truncation nor a power loss
   * removes it.
   */
  void persistAcceptedEpoch(long epoch) {
    acceptedEpoch = Math.max(acceptedEpoch, epoch);
  }

  /** Whether truncating at an offset leaves only whole batches. */
  boolean isBatchEnd(long offset) {
    for (int i = batches.size() - 1; i >= 0; i--) {
      SimBatch batch = batches.get(i);
      if (batch.baseOffset() < offset) {
        return batch.baseOffset() + batch.count() <= offset;
      }
    }
    return true;
  }

  /**
   * Simulates a power loss by discarding a random number of unflushed batches from the end of the
   * log. Torn batches and gaps need no simulation, because recovery keeps only the longest valid
   * prefix (R15). The start offsets of epochs are flushed separately, so they may now lie beyond
   * the log end.
   */
  void losePower(SimRandom random, UUID identityAfter) {
    long lost = random.between(durableEnd, end);
    while (!batches.isEmpty() && end > durableEnd && end > lost) {
      SimBatch gone = batches.remove(batches.size() - 1);
      end = gone.baseOffset();
    }
    durableEnd = Math.min(durableEnd, end);
    storageId = identityAfter;
  }

  /**
   * Discards a random tail of the log, even if it was flushed. Records below the checkpointed high
   * watermark are kept, because recovery would notice their loss.
   */
  void loseTail(SimRandom random) {
    long kept = random.between(Math.min(end, Math.max(start, highWatermark)), end);
    while (!isBatchEnd(kept)) {
      kept++;
    }
    if (kept < end) {
      endBeforeDamage = Math.max(endBeforeDamage, end);
      truncateTo(kept);
    }
  }

  /**
   * Returns a copy of this disk. If {@code beforeTopic} is true, the copy has the same storage id
   * but no replica.
   */
  SimDisk copy(boolean beforeTopic) {
    SimDisk copy = new SimDisk(storageId);
    copy.hosts = false;
    if (!beforeTopic) {
      copy.restore(this);
    }
    return copy;
  }

  /**
   * Replaces the contents of this disk with those of a copy, including the storage id and the
   * accepted epoch.
   */
  void restore(SimDisk copy) {
    mayLack(longest);
    wipe(copy.storageId);
    copy.batches.forEach(this::append);
    epochStarts.addAll(copy.epochStarts);
    acceptedEpoch = copy.acceptedEpoch;
    start = copy.start;
    epochsFrom = copy.epochsFrom;
    durableEnd = copy.durableEnd;
    highWatermark = copy.highWatermark;
    hosts = copy.hosts;
  }

  /**
   * Notes that the replica may be eligible for election even though it lacks some records below
   * {@code offset}.
   */
  void mayLack(long offset) {
    endBeforeRollback = Math.max(endBeforeRollback, offset);
  }

  /**
   * Takes note of the replica's high watermark. A disk that was rolled back counts as damaged until
   * it durably holds as many committed records as it may have lost.
   */
  void committed(long offset) {
    if (Math.min(offset, end) >= endBeforeRollback) {
      endBeforeDamage = Math.max(endBeforeDamage, endBeforeRollback);
      endBeforeRollback = 0;
    }
  }

  /** Whether records that were silently lost have yet to be replaced. */
  boolean isDamaged() {
    return endBeforeDamage > 0 || endBeforeRollback > 0;
  }

  /**
   * Marks the log as repaired once it is as long as it was before the damage. If {@code
   * countsDurable} is true, only flushed records count.
   */
  void checkRepaired(boolean countsDurable) {
    if ((countsDurable ? durableEnd : end) >= endBeforeDamage) {
      endBeforeDamage = 0;
    }
  }

  /** Flushes everything, as a graceful stop does. */
  void close(long lastHighWatermark) {
    durableEnd = end;
    highWatermark = lastHighWatermark;
  }

  /** Deletes the replica, but remembers its epoch (R19). */
  void remove(long epoch) {
    start = 0;
    epochsFrom = 0;
    truncateTo(0);
    epochStarts.clear();
    highWatermark = 0;
    hosts = false;
    persistAcceptedEpoch(epoch);
  }

  /** Creates the replica on this disk. */
  void host() {
    hosts = true;
  }

  boolean hosts() {
    return hosts;
  }

  /** Replaces the disk with an empty one. */
  void wipe(UUID identityAfter) {
    batches.clear();
    epochStarts.clear();
    acceptedEpoch = EpochHistory.NO_EPOCH;
    start = 0;
    epochsFrom = 0;
    end = 0;
    durableEnd = 0;
    highWatermark = 0;
    storageId = identityAfter;
  }

  static UUID uuid(SimRandom random) {
    return new UUID(random.next(), random.next());
  }

  RecoveredLog recover(ReplicaConfig config) {
    List<OffsetAndEpoch> found = new ArrayList<>();
    ProducerState producers = new ProducerState(config.dedupBatchesMax(), config.producersMax());
    producers.restartAt(start);
    long latest = EpochHistory.NO_EPOCH;
    for (SimBatch batch : batches) {
      boolean isKnown = batch.baseOffset() + batch.count() > epochsFrom;
      if (isKnown && batch.epoch() != latest) {
        latest = batch.epoch();
        found.add(new OffsetAndEpoch(Math.max(epochsFrom, batch.baseOffset()), latest));
      }
      if (batch.baseOffset() >= start) {
        producers.append(batch, batch.baseOffset(), highWatermark);
      }
    }
    EpochHistory epochs = EpochHistory.recover(found, epochStarts, end);
    return new RecoveredLog(
        start, end, durableEnd, highWatermark, epochs, producers, acceptedEpoch);
  }

  @Override
  public String toString() {
    return batches.toString();
  }
}
