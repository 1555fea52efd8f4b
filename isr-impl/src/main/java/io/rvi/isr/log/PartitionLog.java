package io.rvi.isr.log;

import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The log of one replica of one partition: batches in segment files, its epoch history and its
 * checkpoints. All methods are called on one thread, the owner; the listener is called there too.
 * An append is one positional write to the page cache, on the owner's thread. Flushes and side
 * files are written by a pool, with what the owner captured, so a slow disk stops only who waits.
 *
 * <p>The first failed read, write or flush fails the log for good (rule R16): all later calls throw
 * that failure. Nothing here decides what is committed, or whether to truncate; the protocol does.
 */
public final class PartitionLog {
  private final LogPlace place;
  private final LogListener listener;
  private final RecoveryReport recovery;
  private final SegmentChain chain;
  private final Epochs epochs;
  private final Flusher flusher;
  private final SideFiles sideFiles;
  private final LogHealth health;

  /** {@code startOffset <= highWatermark <= endOffset}; what the next checkpoint writes. */
  private long highWatermark;

  private PartitionLog(
      LogPlace place, LogListener listener, Recovery recovery, RecoveryReport report)
      throws IOException {
    this.place = place;
    this.listener = listener;
    this.recovery = report;
    this.health = new LogHealth(report.damage());
    this.chain =
        new SegmentChain(
            place.disk(),
            place.directory(),
            place.settings(),
            recovery.segments(),
            report.startOffset());
    this.epochs = recovery.epochs();
    this.highWatermark = report.highWatermark();
    this.flusher =
        new Flusher(
            place,
            chain,
            recovery,
            new DiskLane(place.pool(), place.owner(), e -> fail("flush", e)),
            listener::flushed);
    this.sideFiles =
        new SideFiles(
            place,
            new DiskLane(place.pool(), place.owner(), e -> fail("write a side file of", e)),
            recovery);
  }

  /**
   * Opens a log, creating it when absent. Blocks while it reads what may not have been flushed.
   *
   * @param powerLossPossible whether unflushed bytes may be gone: the machine, or what counts as
   *     it, stopped since the log was used last (rule R12)
   * @param listener learns of flushes and of the failure
   * @throws LogFailure when the disk fails or the format is newer
   */
  public static PartitionLog open(LogPlace place, boolean powerLossPossible, LogListener listener)
      throws LogFailure {
    try {
      Recovery recovery =
          new Recovery(place.disk(), place.directory(), place.settings(), powerLossPossible);
      return new PartitionLog(place, listener, recovery, recovery.run());
    } catch (IOException e) {
      throw place.failure("open", e);
    }
  }

  /** What opening found. */
  public RecoveryReport recovery() {
    return recovery;
  }

  /** The offset of the first record, or of the next one if there is none. */
  public long startOffset() {
    return chain.startOffset();
  }

  /** The offset after the last record. */
  public long endOffset() {
    return chain.endOffset();
  }

  /** Where a segment begins so that at least these bytes, if there are so many, follow. */
  public long tailOffset(long bytes) {
    return chain.tailOffset(bytes);
  }

  /** Everything before it survives a power loss; at most {@link #endOffset}. */
  public long durableOffset() {
    return flusher.durableOffset();
  }

  /** The epochs with records here, and those that {@link #startEpoch} noted; oldest first. */
  public List<EpochStart> epochs() {
    return epochs.starts();
  }

  /**
   * Notes that this replica leads in a new epoch from the log's end on (rule R5).
   *
   * @param epoch larger than all before
   * @param durablyNoted called when a power loss can't take the note any more; nothing may be
   *     appended in the epoch before
   */
  public void startEpoch(long epoch, Runnable durablyNoted) throws LogFailure {
    epochs.assign(epoch, endOffset());
    acceptEpoch(epoch, durablyNoted);
  }

  /** Notes that this replica follows in an epoch (R19); as {@link #startEpoch}, without a start. */
  public void acceptEpoch(long epoch, Runnable durablyNoted) throws LogFailure {
    health.checkUsable();
    epochs.accept(epoch);
    sideFiles.writeEpochs(epochs, durablyNoted);
  }

  /**
   * Appends a client's batch as the leader: stamps it where it lies, then writes it.
   *
   * @param batch from position to limit one batch that {@link BatchBytes#checked} has passed;
   *     stamped in place, position and limit unchanged
   * @param epoch the leader's epoch
   * @param timestampMs the wall clock, ms since 1970
   * @return the offset of its first record
   * @throws LogFailure when the write failed; the log is then failed
   */
  public long appendAsLeader(ByteBuffer batch, long epoch, long timestampMs) throws LogFailure {
    health.checkUsable();
    long baseOffset = endOffset();
    BatchBytes.stamp(batch, batch.position(), baseOffset, epoch, timestampMs);
    write(batch, List.of(BatchValidator.header(batch, baseOffset, place.directory())));
    return baseOffset;
  }

  /**
   * Appends batches as a follower, byte for byte as the leader stored them.
   *
   * @param batches from position to limit whole batches that {@link BatchBytes#checked} has passed
   * @throws LogFailure of kind REFUSED when they do not continue the log: nothing is appended then
   *     and the log stays usable; else the write failed
   */
  public void appendAsFollower(ByteBuffer batches) throws LogFailure {
    health.checkUsable();
    // This replica may have led an epoch without records, and its successor may have older ones.
    sideFiles.epochsChanged(epochs.truncateFrom(endOffset()));
    write(batches, BatchValidator.check(batches, endOffset(), epochs.newest(), place.directory()));
  }

  private void write(ByteBuffer batches, List<BatchHeader> headers) throws LogFailure {
    int position = batches.position();
    try {
      if (flusher.prepareRoll(batches.remaining())) {
        roll();
      }
      chain.write(batches);
    } catch (IOException e) {
      throw fail("append to", e);
    }
    batches.position(position);
    for (BatchHeader header : headers) {
      sideFiles.epochsChanged(epochs.assign(header.epoch(), header.baseOffset()));
      chain.note(header);
    }
  }

  private void roll() throws IOException {
    Segment sealed = chain.active();
    chain.roll();
    flusher.directoryChanged();
    sideFiles.writeIndex(IndexFile.path(sealed.path()), IndexFile.encode(sealed));
    flush();
  }

  /**
   * Finds whole batches without reading them.
   *
   * @param from first offset wanted, {@code startOffset <= from <= endOffset}; the first batch may
   *     begin before it
   * @param upTo only batches that end at or before it
   * @param bytesMax bound on the bytes; one larger batch comes alone
   */
  public LogSlice find(long from, long upTo, int bytesMax) throws LogFailure {
    health.checkReadable();
    Objects.checkFromToIndex(startOffset(), from, endOffset());
    try {
      return chain.find(from, upTo, bytesMax);
    } catch (LogFailure e) {
      throw unreadable(chain.holding(from), e);
    }
  }

  /**
   * Reads what was found. Bytes that this process did not write a moment ago are checked.
   *
   * @param slice from {@link #find}, with no truncation since
   * @param target takes {@link LogSlice#bytes} bytes at its position, which moves past them
   * @throws LogFailure when the disk fails or the bytes are damaged, naming file and offset
   */
  public void read(LogSlice slice, ByteBuffer target) throws LogFailure {
    health.checkReadable();
    try {
      slice.read(target);
    } catch (IOException e) {
      throw unreadable(slice.segment(), e);
    }
  }

  /** Fails the log, and sees to it that the next start reads the segment, whatever it trusts. */
  private LogFailure unreadable(Segment segment, IOException cause) {
    LogFailure first = fail("read", cause);
    try {
      sideFiles.forgetIndex(segment);
    } catch (IOException e) {
      first.addSuppressed(e);
    }
    return first;
  }

  /**
   * Makes everything appended so far durable; one fsync may serve many calls (class {@code group}).
   * The listener learns when it is.
   */
  public void flush() {
    if (health.isUsable()) {
      flusher.flush();
    }
  }

  /** Makes everything appended so far durable with an fsync of its own (class {@code each}). */
  public void flushAlone() {
    if (health.isUsable()) {
      flusher.flushAlone();
    }
  }

  /**
   * Removes everything at and after an offset, in memory and file at once. An offset inside a batch
   * removes the whole batch. Blocks when the recovery point has to be lowered first.
   *
   * @param offset {@code startOffset <= offset}; at or above the end nothing happens
   * @return the log's end afterwards
   */
  public long truncateTo(long offset) throws LogFailure {
    health.checkUsable();
    if (offset >= endOffset()) {
      return endOffset();
    }
    Objects.checkFromToIndex(startOffset(), offset, endOffset());
    try {
      long cut = chain.cutOffset(offset);
      highWatermark = Math.min(highWatermark, cut);
      Runnable cutFlushed = flusher.truncated(cut);
      sideFiles.lowerCheckpoint(startOffset(), cut, highWatermark);
      chain.truncate(cut);
      epochs.truncateFrom(cut);
      sideFiles.writeEpochsAfter(chain.active()::force, epochs, cutFlushed);
      return cut;
    } catch (LogFailure e) {
      throw unreadable(chain.holding(offset), e);
    } catch (IOException e) {
      throw fail("truncate", e);
    }
  }

  /**
   * Removes everything and goes on at another offset, durably. Blocks.
   *
   * @param offset above 0, and at or above the high watermark
   * @param epochBefore the epoch of the record before it, which is remembered; -1 if unknown
   */
  public void resetTo(long offset, long epochBefore) throws LogFailure {
    health.checkUsable();
    try {
      sideFiles.lowerCheckpoint(startOffset(), startOffset(), highWatermark);
      epochs.beginAt(offset, epochBefore);
      sideFiles.delete(chain.beginAt(offset, () -> sideFiles.reset(epochs, offset)));
      flusher.beganAt(offset);
      highWatermark = offset;
    } catch (IOException e) {
      throw fail("reset", e);
    }
  }

  /**
   * Moves a damaged file aside, with all that follow it, keeping the intact records before the
   * damage. From then on the log takes appends at its end. Only for storage that is no longer
   * counted for what it promised before (rules R12, R15).
   */
  public void setAsideDamage() throws LogFailure {
    Damage damage = health.damage().orElseThrow();
    try {
      flusher.truncated(chain.startOffset());
      highWatermark = Math.min(highWatermark, endOffset());
      sideFiles.lowerCheckpoint(startOffset(), startOffset(), highWatermark);
      DamagedSegments.move(place.disk(), place.directory(), chain, damage);
      health.damageSetAside();
    } catch (IOException e) {
      throw fail("set damage aside in", e);
    }
  }

  /**
   * Writes the checkpoint soon, on a pool thread: the high watermark, and the recovery point.
   *
   * @param newHighWatermark {@code startOffset <= newHighWatermark <= endOffset}
   */
  public void checkpoint(long newHighWatermark) {
    if (health.isUsable()) {
      highWatermark = newHighWatermark;
      sideFiles.checkpoint(this::latestCheckpoint, epochs);
    }
  }

  private Checkpoint latestCheckpoint() {
    return new Checkpoint(startOffset(), flusher.durableOffset(), highWatermark);
  }

  /**
   * Where the log would begin without the segments that it need not keep: never the newest, and
   * none with a record that is not committed, by the high watermark, and durable.
   */
  public long expired(long committed, long nowMs) {
    return chain.expired(place.settings().retention(), Math.min(committed, durableOffset()), nowMs);
  }

  /** Deletes the segments that end at or before an offset; a pool thread deletes their files. */
  public void deleteBefore(long offset) throws LogFailure {
    health.checkUsable();
    try {
      List<Path> files = chain.forgetBefore(offset);
      highWatermark = Math.max(highWatermark, startOffset());
      sideFiles.checkpoint(this::latestCheckpoint, epochs);
      sideFiles.delete(files);
    } catch (IOException e) {
      throw fail("delete old segments of", e);
    }
  }

  /**
   * Closes the log in order: flushes and writes what is not on disk yet, and no more. Blocks.
   *
   * @throws LogFailure when it could not, or had failed before: then the stop is not clean
   */
  public void close() throws LogFailure {
    try {
      flusher.await();
      sideFiles.await();
      health.checkReadable();
      if (health.isUsable()) {
        flusher.finish();
        sideFiles.writeAllNow(chain.active(), epochs, latestCheckpoint());
      }
    } catch (IOException e) {
      throw place.failure("close", e);
    } finally {
      abandon();
    }
  }

  /** Like {@link #close()}, and stores a final high watermark once the records are flushed. */
  public void close(long committed) throws LogFailure {
    highWatermark = Math.max(highWatermark, Math.min(committed, endOffset()));
    close();
  }

  /** Lets go of the files as a killed process would: nothing is flushed or written. */
  public void abandon() {
    flusher.close();
    sideFiles.close();
    try {
      chain.close();
    } catch (IOException e) {
      fail("close the files of", e);
    }
  }

  private LogFailure fail(String what, IOException cause) {
    LogFailure already = health.failure();
    if (already != null) {
      return already;
    }
    LogFailure first = place.failure(what, cause);
    health.failed(first);
    flusher.close();
    sideFiles.close();
    listener.failed(first);
    return first;
  }
}
