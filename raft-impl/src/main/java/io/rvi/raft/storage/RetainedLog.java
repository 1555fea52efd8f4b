package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The files that make up a group's log: the snapshot, if any, and the segments after it.
 *
 * <p>A snapshot is stored before any segment is deleted, and the snapshot always ends on a segment
 * boundary. The log is therefore the same even if a crash interrupts the deletions.
 *
 * @param segments in index order; gaps and overlaps are not checked here
 * @param obsolete the segments that the snapshot replaces, but that still exist
 * @param lost the files after an {@linkplain UnsyncedSegments unsynced segment} that a power loss
 *     has shortened. That segment counts as the open one, whatever its name.
 */
public record RetainedLog(
    Optional<Snapshot> snapshot,
    List<SegmentFile> segments,
    List<SegmentFile> obsolete,
    List<SegmentFile> lost) {
  /** Lists the log of the group whose directory is {@code home}. */
  public static RetainedLog read(Path home) throws IOException {
    // List the segments before reading the snapshot, so that a concurrent purge cannot look like a
    // missing prefix.
    List<SegmentFile> files = SegmentFile.of(home);
    Optional<Snapshot> snapshot = SnapshotStore.read(home);
    long first = firstIndex(snapshot);
    List<SegmentFile> segments = new ArrayList<>();
    List<SegmentFile> obsolete = new ArrayList<>();
    for (SegmentFile file : files) {
      (file.firstIndex() < first && lastIndex(file) < first ? obsolete : segments).add(file);
    }
    OptionalInt shortened = new UnsyncedSegments(home).firstShortened(segments);
    if (shortened.isEmpty()) {
      return new RetainedLog(snapshot, segments, obsolete, List.of());
    }
    int at = shortened.getAsInt();
    List<SegmentFile> kept = new ArrayList<>(segments.subList(0, at));
    kept.add(
        new SegmentFile(segments.get(at).path(), segments.get(at).firstIndex(), Optional.empty()));
    return new RetainedLog(snapshot, kept, obsolete, segments.subList(at + 1, segments.size()));
  }

  /** The index at which the first segment must begin. */
  public long firstIndex() {
    return firstIndex(snapshot);
  }

  private static long firstIndex(Optional<Snapshot> snapshot) {
    return snapshot.map(found -> found.index() + 1).orElse(0L);
  }

  private static long lastIndex(SegmentFile file) throws IOException {
    if (file.lastIndex().isPresent()) {
      return file.lastIndex().get();
    }
    SegmentScanner scanner = SegmentScanner.open(file);
    long last = file.firstIndex() - 1;
    while (scanner.next().isPresent()) {
      last++;
    }
    return last;
  }
}
