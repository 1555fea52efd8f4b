package io.rvi.isr.log;

import io.rvi.isr.batch.BatchFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a log when it is opened: finds the segments, scans those that may not have been flushed,
 * truncates a torn tail, and detects damage. An unreadable checkpoint or epochs file never causes
 * data to be deleted. However, a log that has no checkpoint and starts above offset 0 counts as
 * damaged.
 *
 * <p>Bytes after the last intact batch are a <em>torn tail</em> if a crash explains them. They must
 * lie at or above both the recovery point and the checkpointed high watermark, and one of the
 * following must hold:
 *
 * <ul>
 *   <li>They are all zeros, or they are an incomplete last batch, as a killed process leaves it.
 *   <li>Power may have been lost, and either no intact batch follows or there is a hole of
 *       unwritten zeros at or shortly after the bad batch.
 * </ul>
 *
 * <p>Anything else is <em>damage</em>, which recovery reports and leaves in place.
 */
final class Recovery {
  private final Disk disk;
  private final Path directory;
  private final LogSettings settings;
  private final boolean powerLossPossible;
  private final SideFile checkpointFile;
  private final SideFile epochsFile;

  private final List<Segment> segments = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Epochs epochs = new Epochs();
  private boolean epochsKnown = true;
  private List<String> epochsStored = epochs.lines();
  private Checkpoint checkpoint = new Checkpoint(0, 0, 0);
  private boolean checkpointKnown = true;
  private long scannedBytes;
  private long cutBytes;
  private @Nullable Damage damage;

  /** Whether a torn tail was truncated and all later segments were set aside. */
  private boolean endFound;

  /** Whether any segment had to be scanned, or reinitialized, to find its end. */
  private boolean endRead;

  Recovery(Disk disk, Path directory, LogSettings settings, boolean powerLossPossible) {
    this.disk = disk;
    this.directory = directory;
    this.settings = settings;
    this.powerLossPossible = powerLossPossible;
    this.checkpointFile = Checkpoint.file(disk, directory);
    this.epochsFile = Epochs.file(disk, directory);
  }

  List<Segment> segments() {
    return segments;
  }

  Epochs epochs() {
    return epochs;
  }

  /** The durable offset: the recovery point, or the log end offset if that is lower. */
  long durableOffset() {
    return Math.min(checkpoint.recoveryPoint(), endOffset());
  }

  /**
   * Whether a killed process may have truncated the newest segment without an fsync. A valid index
   * file rules this out: truncation deletes the index file, which is written again only after a
   * flush.
   */
  boolean mayBeCut() {
    return endRead;
  }

  /** The high watermark in the checkpoint on disk. */
  long highWatermarkStored() {
    return checkpoint.highWatermark();
  }

  /** Whether recovery changed the epoch history, so that it differs from its file. */
  boolean epochsCorrected() {
    return !epochs.lines().equals(epochsStored);
  }

  private long endOffset() {
    return segments.isEmpty()
        ? checkpoint.startOffset()
        : segments.get(segments.size() - 1).endOffset();
  }

  /**
   * Runs recovery. On success the segments stay open for the caller; on failure they are closed.
   */
  RecoveryReport run() throws IOException {
    try {
      return recover();
    } catch (IOException e) {
      segments.forEach(segment -> segment.discardAfter(e));
      throw e;
    }
  }

  private RecoveryReport recover() throws IOException {
    boolean existed = disk.exists(directory);
    disk.createDirectories(directory);
    List<Long> bases = baseOffsets();
    readCheckpoint(existed && !bases.isEmpty());
    readEpochs(existed && !bases.isEmpty());
    deleteOld(bases);
    if (bases.isEmpty() && !checkpointFile.exists()) {
      checkpoint.write(checkpointFile); // No segment may exist without a checkpoint.
    }
    for (int i = 0; i < bases.size() && damage == null && !endFound; i++) {
      long following = i + 1 < bases.size() ? bases.get(i + 1) : -1;
      load(bases.get(i), following);
    }
    if (damage == null) {
      checkNothingIsMissing();
    }
    if (!segments.isEmpty()) {
      // Fsync the directory, so that a later power loss cannot change what recovery found. A killed
      // process may have created or removed a segment without this fsync. If the log has no
      // segments, SegmentChain does the fsync when it creates the first one.
      disk.forceDirectory(directory);
    }
    long start = segments.isEmpty() ? checkpoint.startOffset() : segments.get(0).baseOffset();
    epochs.dropBeyond(endOffset());
    long highWatermark = Math.max(start, Math.min(checkpoint.highWatermark(), endOffset()));
    return new RecoveryReport(
        start,
        endOffset(),
        highWatermark,
        scannedBytes,
        cutBytes,
        Optional.ofNullable(damage),
        epochs.accepted(),
        !epochsKnown && endOffset() > start,
        warnings);
  }

  private List<Long> baseOffsets() throws IOException {
    List<Long> bases = new ArrayList<>();
    for (String name : disk.list(directory)) {
      if (name.endsWith(Segment.SUFFIX)) {
        String digits = name.substring(0, name.length() - Segment.SUFFIX.length());
        if (digits.matches("\\d{20}")) {
          bases.add(Long.parseLong(digits));
        } else {
          warnings.add(directory.resolve(name) + " is not a segment of this log and is ignored");
        }
      }
    }
    bases.sort(null);
    return bases;
  }

  /** Completes a deletion of old segments that a crash interrupted. */
  private void deleteOld(List<Long> bases) throws IOException {
    if (!bases.isEmpty() && checkpoint.isOld(bases.get(bases.size() - 1))) {
      // A crash interrupted a reset. Create the new segment first, because StorageDirectory treats
      // a log without segments as lost.
      long start = checkpoint.startOffset();
      disk.open(directory.resolve(Segment.fileName(start, Segment.SUFFIX))).close();
      disk.forceDirectory(directory);
      bases.add(start);
    }
    while (!bases.isEmpty() && checkpoint.isOld(bases.get(0))) {
      long old = bases.remove(0);
      SegmentChain.delete(disk, directory.resolve(Segment.fileName(old, Segment.SUFFIX)));
    }
  }

  private void readCheckpoint(boolean expected) throws IOException {
    try {
      checkpoint = Checkpoint.read(checkpointFile);
    } catch (SideFile.Unreadable e) {
      checkpointKnown = !expected;
      if (expected || checkpointFile.exists()) {
        warnings.add(e.getMessage() + "; the whole log is read instead");
      }
    }
  }

  private void readEpochs(boolean expected) throws IOException {
    try {
      epochs = Epochs.read(epochsFile);
      epochsStored = epochs.lines();
    } catch (SideFile.Unreadable e) {
      epochsKnown = !expected;
      if (expected || epochsFile.exists()) {
        warnings.add(e.getMessage() + "; it is rebuilt from the whole log");
      }
    }
  }

  private void load(long baseOffset, long followingBase) throws IOException {
    Path path = directory.resolve(Segment.fileName(baseOffset, Segment.SUFFIX));
    long expected = endOffset();
    // Without a checkpoint, the log must start at 0. Otherwise a lost segment would look as if
    // retention had deleted it.
    if (baseOffset != expected) {
      boolean startKnown = checkpointKnown || !segments.isEmpty();
      boolean blank = startKnown && baseOffset > expected && isBlank(path, baseOffset);
      if (blank && followingBase < 0 && segmentsMayEndAt(expected)) {
        disk.delete(path); // An empty segment, left after a crash lost the log's tail.
        return;
      }
      String unproven = startKnown ? "" : ", and no checkpoint shows that retention deleted them";
      damage =
          new Damage(
              path,
              0,
              expected,
              "the records before offset " + baseOffset + " are missing" + unproven);
      return;
    }
    Segment segment = new Segment(path, baseOffset, disk.open(path), settings.indexIntervalBytes());
    segments.add(segment);
    SegmentHeader.State header = SegmentHeader.read(segment.file(), path, baseOffset);
    if (header == SegmentHeader.State.BLANK && followingBase < 0) {
      startAnew(segment);
      return;
    }
    if (header != SegmentHeader.State.GOOD) {
      warnings.add(path + " has an unreadable header; it is rebuilt from the file name");
      SegmentHeader.write(segment.file(), baseOffset);
    }
    if (!restoreFromIndex(segment, followingBase)) {
      scan(segment, followingBase);
    }
  }

  private boolean isBlank(Path path, long baseOffset) throws IOException {
    try (DiskFile file = disk.open(path)) {
      return file.size() <= SegmentHeader.BYTES
          || SegmentHeader.read(file, path, baseOffset) == SegmentHeader.State.BLANK;
    }
  }

  /** Reinitializes a blank newest segment as an empty one, discarding any allocated space. */
  private void startAnew(Segment segment) throws IOException {
    endRead = true;
    segment.file().truncate(0);
    SegmentHeader.write(segment.file(), segment.baseOffset());
  }

  /**
   * Loads a segment's end and index from its index file instead of scanning it. This requires that
   * the whole segment was flushed and that the checkpoint and epochs files are valid.
   */
  private boolean restoreFromIndex(Segment segment, long followingBase) throws IOException {
    boolean flushed =
        followingBase >= 0
            ? followingBase <= checkpoint.recoveryPoint()
            : segment.baseOffset() <= checkpoint.recoveryPoint();
    if (!checkpointKnown || !epochsKnown || !flushed) {
      return false;
    }
    SegmentIndex scratch = segment.index();
    String wrong = IndexFile.restore(disk, segment, settings.indexIntervalBytes());
    if (wrong == null && indexFits(segment, followingBase)) {
      return true;
    }
    if (wrong != null && followingBase >= 0) {
      warnings.add(wrong + "; it is rebuilt from its segment");
    }
    segment.restore(scratch, segment.baseOffset(), SegmentHeader.BYTES, 0);
    return false;
  }

  private boolean indexFits(Segment segment, long followingBase) throws IOException {
    long end = followingBase >= 0 ? followingBase : checkpoint.recoveryPoint();
    return segment.endOffset() == end && segment.bytes() == segment.file().size();
  }

  private void scan(Segment segment, long followingBase) throws IOException {
    endRead = true;
    SegmentScan scan = new SegmentScan(segment);
    scan.run(header -> epochs.observe(header.epoch(), header.baseOffset()));
    scannedBytes += segment.bytes();
    BatchFault fault = scan.fault();
    if (fault == BatchFault.NEWER_VERSION) {
      throw new LogFailure(
          LogFailure.Kind.NEWER_FORMAT,
          segment.path()
              + " at byte "
              + segment.bytes()
              + " (offset "
              + segment.endOffset()
              + "): "
              + fault.words(),
          null);
    }
    boolean reachesFollowing = followingBase < 0 || segment.endOffset() == followingBase;
    if (fault == null && reachesFollowing) {
      return;
    }
    if (segmentsMayEndAt(segment.endOffset())
        && (followingBase < 0 ? tornTail(scan, fault) : tornBeforeFollowing(fault, scan))) {
      cut(segment, scan);
    } else {
      damage =
          new Damage(
              segment.path(),
              segment.bytes(),
              segment.endOffset(),
              fault == null
                  ? "the records from here to offset " + followingBase + " are missing"
                  : fault.words());
    }
  }

  /**
   * Whether a crash could explain why the log ends at this offset. That is the case if the
   * checkpoint marks no record at or after the offset as flushed or committed.
   */
  private boolean segmentsMayEndAt(long offset) {
    return offset >= checkpoint.recoveryPoint() && offset >= checkpoint.highWatermark();
  }

  private boolean tornTail(SegmentScan scan, @Nullable BatchFault fault) throws IOException {
    return unwritten(fault, scan)
        || (powerLossPossible && scan.holeExplains())
        || (checkpointKnown
            && (powerLossPossible || fault == BatchFault.SHORT)
            && !scan.laterBatchFollows());
  }

  private static boolean unwritten(@Nullable BatchFault fault, SegmentScan scan)
      throws IOException {
    return fault == BatchFault.ZEROS && scan.onlyZerosFollow();
  }

  /**
   * Whether a segment that is not the newest ends in a torn tail. A sealed segment can be
   * incomplete only if power was lost before it was flushed.
   */
  private boolean tornBeforeFollowing(@Nullable BatchFault fault, SegmentScan scan)
      throws IOException {
    return powerLossPossible
        && checkpointKnown
        && (fault == null
            || fault == BatchFault.SHORT
            || unwritten(fault, scan)
            || scan.holeExplains());
  }

  /** Truncates a torn tail and renames later segments, which no longer continue the log. */
  private void cut(Segment segment, SegmentScan scan) throws IOException {
    cutBytes += scan.fileBytes() - segment.bytes();
    disk.delete(IndexFile.path(segment.path()));
    segment.truncate(segment.bytes(), segment.endOffset());
    segment.force();
    for (long base : baseOffsets()) {
      if (base > segment.baseOffset()) {
        Path later = directory.resolve(Segment.fileName(base, Segment.SUFFIX));
        disk.replace(later, later.resolveSibling(later.getFileName() + ".torn"));
      }
    }
    disk.forceDirectory(directory);
    endFound = true;
  }

  /**
   * Reports damage if records that were checkpointed as flushed or committed are missing. After a
   * possible power loss, only the records that were checkpointed as flushed must be present.
   */
  private void checkNothingIsMissing() {
    long promised = Math.max(checkpoint.recoveryPoint(), checkpoint.highWatermark());
    boolean unpromised = powerLossPossible && endOffset() >= checkpoint.recoveryPoint();
    if (endOffset() < promised && !unpromised) {
      Path file = segments.isEmpty() ? directory : segments.get(segments.size() - 1).path();
      int position = segments.isEmpty() ? 0 : segments.get(segments.size() - 1).bytes();
      damage =
          new Damage(
              file, position, endOffset(), "the records up to offset " + promised + " are missing");
    }
  }
}
