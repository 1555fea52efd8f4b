package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * An empty file whose name says from which index on a log's closed segments may not have been
 * synced. Only a log without fsync has one, because it syncs full segments in the background.
 *
 * <p>A power loss can shorten such a segment as it can the open one, and the log then ends there.
 * <b>Every closed segment that begins before the marker has been synced</b>, so a short one among
 * those is still damage.
 *
 * @param home the group's directory
 */
public record UnsyncedSegments(Path home) {
  /**
   * The prefix of the file's name. It includes the format version, and is followed by the index.
   */
  private static final String PREFIX = "unsynced-1-";

  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})");

  /** Creates the marker. Must be called before an unsynced segment gets a closed one's name. */
  public void begin(long index) throws IOException {
    Files.write(file(index), new byte[0]);
    DurableFiles.force(directory());
  }

  /** Moves the marker past segments that have been synced. A power loss may undo that. */
  public void advance(long from, long to) throws IOException {
    Files.move(file(from), file(to));
  }

  /** Deletes the marker. All closed segments must have been synced. */
  public void end() throws IOException {
    for (long index : markers()) {
      Files.delete(file(index));
    }
  }

  /**
   * Ends the log where a power loss has, syncs the rest, and deletes the marker. The log must be
   * closed. If a crash interrupts this, the next call finishes it.
   */
  public void recover() throws IOException {
    OptionalLong first = first();
    if (first.isEmpty()) {
      return;
    }
    RetainedLog log = RetainedLog.read(home);
    for (int i = log.lost().size() - 1; i >= 0; i--) {
      Path lost = log.lost().get(i).path();
      LoggerFactory.getLogger(UnsyncedSegments.class)
          .warn("deleting {}, because the segment before it was not completely written", lost);
      Files.delete(lost);
    }
    for (SegmentFile segment : log.segments()) {
      if (segment.firstIndex() >= first.getAsLong()) {
        DurableFiles.force(segment.path());
      }
      Path open = SegmentFile.inProgress(home, segment.firstIndex()).path();
      if (segment.lastIndex().isEmpty() && !segment.path().equals(open)) {
        DurableFiles.force(directory()); // An open segment must be the last one.
        Files.move(segment.path(), open);
      }
    }
    DurableFiles.force(directory());
    end();
  }

  /** Returns the position of the first segment that a power loss has shortened, if there is one. */
  OptionalInt firstShortened(List<SegmentFile> segments) throws IOException {
    long first = first().orElse(Long.MAX_VALUE);
    for (int i = 0; i < segments.size(); i++) {
      if (segments.get(i).firstIndex() >= first && isShortened(segments.get(i))) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  private static boolean isShortened(SegmentFile segment) throws IOException {
    if (segment.lastIndex().isEmpty()) {
      return false;
    }
    SegmentScanner scanner = SegmentScanner.open(segment);
    long next = segment.firstIndex();
    while (scanner.next().isPresent()) {
      next++;
    }
    return next <= segment.lastIndex().get() && scanner.state() != SegmentScanner.State.DAMAGED;
  }

  /** A power loss can bring back a deleted marker, so there may be several. */
  private OptionalLong first() throws IOException {
    return markers().stream().mapToLong(Long::longValue).min();
  }

  private List<Long> markers() throws IOException {
    if (!Files.isDirectory(directory())) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory())) {
      return files
          .map(file -> NAME.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(name -> Long.parseLong(name.group(1)))
          .toList();
    }
  }

  private Path directory() {
    return home.resolve("current");
  }

  private Path file(long index) {
    return directory().resolve(PREFIX + index);
  }
}
