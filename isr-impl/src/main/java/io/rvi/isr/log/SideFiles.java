package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Writes a log's side files, one at a time, on a pool thread. Order is what matters here: the epoch
 * history is durable before a recovery point that lets recovery skip the batches it came from, and
 * a truncation is durable before an epoch history without the epochs it removed. (Not where a kill
 * came between the two: recovery then corrects a history that is newer than its log.)
 */
final class SideFiles {
  private final Disk disk;
  private final Path directory;
  private final DiskLane lane;
  private final SideFile checkpointFile;
  private final SideFile epochsFile;
  private boolean checkpointQueued;
  private boolean epochsChanged;

  /** The largest recovery point that a checkpoint on disk may have. */
  private long recoveryPointMax;

  /** The largest high watermark that one may have. */
  private long highWatermarkMax;

  SideFiles(LogPlace place, DiskLane lane, Recovery recovery) {
    this.disk = place.disk();
    this.directory = place.directory();
    this.lane = lane;
    this.checkpointFile = Checkpoint.file(disk, directory);
    this.epochsFile = Epochs.file(disk, directory);
    this.recoveryPointMax = recovery.durableOffset();
    this.highWatermarkMax = recovery.highWatermarkStored();
    this.epochsChanged = recovery.epochsCorrected();
  }

  /** Notes whether the history now differs from its file; the next checkpoint writes it. */
  void epochsChanged(boolean changed) {
    epochsChanged |= changed;
  }

  void writeEpochs(Epochs epochs, Runnable done) {
    writeEpochsAfter(() -> {}, epochs, done);
  }

  void writeEpochsAfter(DiskLane.Work first, Epochs epochs, Runnable done) {
    lane.submit(
        () -> {
          // As they are by then: the checkpoint before this may rely on epochs noted since.
          List<String> lines = epochs.lines();
          return () -> {
            first.run();
            epochsFile.write(lines);
          };
        },
        done);
  }

  /**
   * Notes, blocking, that a log begins anew at an offset; after {@link #lowerCheckpoint}. The
   * checkpoint decides which log a crash leaves. The epochs go first, as those of the log before
   * can be read from its batches.
   */
  void reset(Epochs epochs, long offset) throws IOException {
    epochsFile.write(epochs.lines());
    new Checkpoint(offset, offset, offset).write(checkpointFile);
    recoveryPointMax = offset;
    highWatermarkMax = offset;
  }

  /**
   * Deletes segments that the last checkpoint that was written or queued says are old: after a
   * crash in between recovery knows what to do with them.
   */
  void delete(List<Path> segments) {
    if (segments.isEmpty()) {
      return;
    }
    // One at a time: others wait for this lane, and for the pool's threads.
    Path oldest = segments.get(0);
    lane.submit(
        () -> () -> SegmentChain.delete(disk, oldest),
        () -> delete(segments.subList(1, segments.size())));
  }

  void writeIndex(Path path, ByteBuffer content) {
    lane.submit(() -> () -> IndexFile.write(disk, path, content), () -> {});
  }

  /**
   * Deletes, blocking, the index of a segment that could not be read, durably: recovery takes a
   * segment with an index for whole. Only after {@link #close}, or it may be written again.
   */
  void forgetIndex(Segment segment) throws IOException {
    Path index = IndexFile.path(segment.path());
    disk.delete(index); // Before waiting: this fails at once on a disk that was given up.
    lane.await();
    disk.delete(index);
    disk.forceDirectory(directory);
  }

  void checkpoint(Supplier<Checkpoint> latest, Epochs epochs) {
    if (checkpointQueued) {
      return;
    }
    checkpointQueued = true;
    lane.submit(() -> checkpointWork(latest.get(), epochs), () -> {});
  }

  private DiskLane.Work checkpointWork(Checkpoint checkpoint, Epochs epochs) {
    checkpointQueued = false;
    recoveryPointMax = Math.max(recoveryPointMax, checkpoint.recoveryPoint());
    highWatermarkMax = Math.max(highWatermarkMax, checkpoint.highWatermark());
    boolean withEpochs = epochsChanged;
    epochsChanged = false;
    List<String> lines = epochs.lines();
    return () -> {
      if (withEpochs) {
        epochsFile.write(lines);
      }
      checkpoint.write(checkpointFile);
    };
  }

  /** Sees to it, blocking, that no checkpoint on disk promises more than these two offsets. */
  void lowerCheckpoint(long startOffset, long offset, long highWatermark) throws IOException {
    lane.await();
    if (recoveryPointMax > offset || highWatermarkMax > highWatermark) {
      recoveryPointMax = Math.min(recoveryPointMax, offset);
      new Checkpoint(startOffset, recoveryPointMax, highWatermark).write(checkpointFile);
      highWatermarkMax = highWatermark;
    }
  }

  /**
   * Writes, blocking, what the files do not say yet. What they say is durable: recovery has seen to
   * that, and who fails to write one fails the log.
   */
  void writeAllNow(Segment newest, Epochs epochs, Checkpoint checkpoint) throws IOException {
    IndexFile.update(disk, newest);
    if (!epochsFile.holds(epochs.lines())) {
      epochsFile.write(epochs.lines());
    }
    if (!checkpointFile.holds(checkpoint.lines())) {
      checkpoint.write(checkpointFile);
    }
  }

  void await() throws IOException {
    lane.await();
  }

  void close() {
    lane.close();
  }
}
