package io.rvi.isr.log;

import io.rvi.isr.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The segments of a log, oldest first, without a gap; the last one is active and never absent. Used
 * by the owner thread alone.
 */
final class SegmentChain {
  /** How many times its size a segment may have, when the next one has to wait. */
  private static final int OVERSIZE_MAX = 16;

  private final Disk disk;
  private final Path directory;
  private final LogSettings settings;
  private final List<Segment> segments;
  private final RecentBatches recent = new RecentBatches();

  SegmentChain(
      Disk disk, Path directory, LogSettings settings, List<Segment> recovered, long startOffset)
      throws IOException {
    this.disk = disk;
    this.directory = directory;
    this.settings = settings;
    this.segments = new ArrayList<>(recovered);
    if (segments.isEmpty()) {
      Segment first = create(startOffset);
      segments.add(first);
      try {
        disk.forceDirectory(directory);
      } catch (IOException e) {
        throw first.discardAfter(e);
      }
    }
  }

  private Segment create(long baseOffset) throws IOException {
    Path path = directory.resolve(Segment.fileName(baseOffset, Segment.SUFFIX));
    DiskFile file = disk.open(path);
    Segment segment = new Segment(path, baseOffset, file, settings.indexIntervalBytes());
    try {
      file.truncate(0); // A file of this name can only be one that was begun and holds no record.
      SegmentHeader.write(file, baseOffset);
      return segment;
    } catch (IOException e) {
      throw segment.discardAfter(e);
    }
  }

  Segment active() {
    return segments.get(segments.size() - 1);
  }

  Segment first() {
    return segments.get(0);
  }

  long startOffset() {
    return first().baseOffset();
  }

  long endOffset() {
    return active().endOffset();
  }

  /** Whether these bytes should go to a new segment. */
  boolean wantsRoll(int bytes) {
    return !active().isEmpty() && (long) active().bytes() + bytes > settings.segmentBytes();
  }

  /** Whether the next batch must go to a new segment, whatever speaks against one. */
  boolean mustRoll(int bytes) {
    long bytesMax = Math.min(Integer.MAX_VALUE, (long) OVERSIZE_MAX * settings.segmentBytes());
    return !active().isEmpty() && (long) active().bytes() + bytes > bytesMax;
  }

  /** Begins a new segment. */
  void roll() throws IOException {
    segments.add(create(endOffset()));
    recent.clear();
  }

  void write(ByteBuffer batches) throws IOException {
    active().write(batches);
  }

  /** Takes notice of the next batch that was written. */
  void note(BatchHeader header) {
    recent.add(header.baseOffset(), active().bytes());
    active().note(header);
  }

  /** The segment that holds an offset of the log, its end included. */
  Segment holding(long offset) {
    int i = segments.size() - 1;
    while (i > 0 && segments.get(i).baseOffset() > offset) {
      i--;
    }
    return segments.get(i);
  }

  /**
   * Finds whole batches.
   *
   * @param from {@code startOffset <= from < endOffset}
   * @param upTo only batches that end at or before it
   * @param bytesMax bound, that the first batch may exceed
   */
  LogSlice find(long from, long upTo, int bytesMax) throws LogFailure {
    if (from >= Math.min(upTo, endOffset())) {
      return LogSlice.fresh(active(), 0, 0, from, from);
    }
    Segment segment = holding(from);
    LogSlice slice = segment == active() ? recent.find(segment, from, upTo, bytesMax) : null;
    return slice != null ? slice : segment.find(from, upTo, bytesMax);
  }

  /** The segments that hold offsets at or after one, oldest first; at least the active one. */
  List<Segment> from(long offset) {
    Segment first = holding(offset);
    return List.copyOf(segments.subList(segments.indexOf(first), segments.size()));
  }

  /** The start of the batch that holds an offset: where a truncation to it really cuts. */
  long cutOffset(long offset) throws LogFailure {
    Segment segment = holding(offset);
    return offset < segment.endOffset() ? segment.batchStart(offset) : offset;
  }

  /** Removes everything at and after an offset at which a batch starts, newest segments first. */
  void truncate(long offset) throws IOException {
    boolean removed = active().baseOffset() > offset;
    while (active().baseOffset() > offset) {
      remove(segments.size() - 1);
    }
    if (removed) {
      disk.forceDirectory(directory); // A power loss must not bring a removed segment back.
    }
    Segment last = active();
    int position = offset < last.endOffset() ? last.positionOf(offset) : last.bytes();
    disk.delete(IndexFile.path(last.path()));
    last.truncate(position, offset);
    recent.clear();
  }

  /**
   * Gives up all segments for an empty one that need not continue them.
   *
   * @param noted makes it durable that the log begins there: what was before stays until then
   * @return the files of the segments before, to be deleted
   */
  List<Path> beginAt(long offset, DiskLane.Work noted) throws IOException {
    while (!segments.isEmpty() && active().baseOffset() >= offset) {
      remove(segments.size() - 1);
    }
    disk.forceDirectory(directory); // A power loss must not bring them back behind the new one.
    noted.run();
    List<Path> files = new ArrayList<>();
    for (Segment segment : segments) {
      segment.discard();
      files.add(segment.path());
    }
    segments.clear();
    segments.add(create(offset));
    recent.clear();
    disk.forceDirectory(directory);
    return files;
  }

  /**
   * Where the log would begin without the oldest segments that retention wants gone, and that end
   * at or before an offset.
   */
  long expired(Retention retention, long removable, long nowMs) {
    long bytesLeft = bytes();
    int gone = 0;
    while (gone < segments.size() - 1 && segments.get(gone).endOffset() <= removable) {
      Segment oldest = segments.get(gone);
      if (!retention.wantsGone(oldest, bytesLeft - oldest.bytes(), nowMs)) {
        break;
      }
      bytesLeft -= oldest.bytes();
      gone++;
    }
    return segments.get(gone).baseOffset();
  }

  /** Lets go of the segments before one that begins by an offset; returns their files. */
  List<Path> forgetBefore(long offset) throws IOException {
    List<Path> files = new ArrayList<>();
    while (segments.size() > 1 && segments.get(1).baseOffset() <= offset) {
      first().discard();
      files.add(segments.remove(0).path());
    }
    return files;
  }

  private void remove(int i) throws IOException {
    Segment segment = segments.get(i);
    segment.discard();
    delete(disk, segment.path());
    segments.remove(i);
  }

  /** Deletes the files of a segment. */
  static void delete(Disk disk, Path segment) throws IOException {
    disk.delete(segment);
    disk.delete(IndexFile.path(segment));
  }

  long bytes() {
    return segments.stream().mapToLong(Segment::bytes).sum();
  }

  long tailOffset(long bytes) {
    int i = segments.size() - 1;
    for (long found = segments.get(i).bytes(); i > 0 && found < bytes; ) {
      i--;
      found += segments.get(i).bytes();
    }
    return segments.get(i).baseOffset();
  }

  /** Closes the files; their content stays. */
  void close() throws IOException {
    for (Segment segment : segments) {
      segment.discard();
    }
  }
}
