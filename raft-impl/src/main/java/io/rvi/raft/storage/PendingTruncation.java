package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * An empty file that exists while Ratis truncates a log. Ratis deletes, shortens and renames
 * segments in several steps, and a crash between any two steps leaves what looks like a damaged
 * log.
 *
 * @param home the group's directory
 * @param index the first entry to remove
 */
public record PendingTruncation(Path home, long index) {
  /**
   * The prefix of the file's name. It includes the format version, and is followed by the index.
   */
  private static final String PREFIX = "truncating-1-";

  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})");

  /** Finishes the truncations that a crash has interrupted. The log must be closed. */
  public static void finishAll(Path home, long committedIndex) throws IOException {
    Path current = home.resolve("current");
    if (!Files.isDirectory(current)) {
      return;
    }
    List<Matcher> names;
    try (Stream<Path> files = Files.list(current)) {
      names =
          files
              .map(file -> NAME.matcher(file.getFileName().toString()))
              .filter(Matcher::matches)
              .toList();
    }
    for (Matcher name : names) {
      PendingTruncation pending = new PendingTruncation(home, Long.parseLong(name.group(1)));
      // Never truncate committed entries. The file can outlive a failed truncation, because Ratis
      // ignores the failure and goes on writing. The normal damage checks handle such a log.
      if (pending.index > committedIndex) {
        LoggerFactory.getLogger(PendingTruncation.class)
            .warn("finishing the interrupted truncation of {} at index {}", home, pending.index);
        pending.removeEntries();
      }
      pending.end();
    }
  }

  /** Creates the file. Must be called before the truncation changes any segment. */
  public void begin() throws IOException {
    Files.write(file(), new byte[0]);
    DurableFiles.force(directory());
  }

  /**
   * Deletes the file. Must be called before the next write to the log, or a restart would truncate
   * the new entries.
   */
  public void end() throws IOException {
    // Ratis does not sync the segment that it has shortened, which is now the last.
    List<SegmentFile> segments = SegmentFile.of(home);
    if (!segments.isEmpty()) {
      DurableFiles.force(segments.get(segments.size() - 1).path());
    }
    DurableFiles.force(directory());
    Files.deleteIfExists(file());
    DurableFiles.force(directory());
  }

  private void removeEntries() throws IOException {
    for (SegmentFile segment : SegmentFile.of(home)) {
      if (segment.firstIndex() >= index) {
        Files.delete(segment.path());
      } else if (segment.lastIndex().orElse(Long.MAX_VALUE) >= index - 1) {
        // A power loss can keep the new name of a segment, but not its new length.
        shorten(segment);
      }
    }
  }

  private void shorten(SegmentFile segment) throws IOException {
    SegmentScanner scanner = SegmentScanner.open(segment);
    for (long next = segment.firstIndex(); next < index; next++) {
      if (scanner.next().isEmpty()) {
        return; // Unrelated damage; the damage checks handle it.
      }
    }
    try (FileChannel channel = FileChannel.open(segment.path(), StandardOpenOption.WRITE)) {
      channel.truncate(scanner.position()).force(true);
    }
    Files.move(
        segment.path(), directory().resolve("log_" + segment.firstIndex() + "-" + (index - 1)));
  }

  private Path directory() {
    return home.resolve("current");
  }

  private Path file() {
    return directory().resolve(PREFIX + index);
  }
}
