package io.rvi.isr.log;

import io.rvi.common.DirectoryLock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines whether a data directory is empty, holds a node's storage, or holds foreign files. It
 * looks at the first bytes of files rather than only their names, because other programs also use
 * names such as {@code identity}, {@code lock} and {@code logs}. It never writes.
 */
final class DirectoryContents {
  /**
   * The entries that a directory may contain and still count as blank. The file system or an
   * interrupted start can leave them behind.
   */
  private static final Set<String> IGNORED_ENTRIES =
      Set.of(DirectoryLock.FILE, StorageIdentity.FILE + SideFile.TEMPORARY_SUFFIX, "lost+found");

  /** The maximum number of file names in an error message. */
  private static final int SHOWN_MAX = 8;

  private final Path path;
  private final List<String> names;

  private DirectoryContents(Path path, List<String> names) {
    this.path = path;
    this.names = names;
  }

  /** Lists a directory, which must exist. */
  static DirectoryContents of(Path path) throws IOException {
    List<String> names = entries(path).stream().map(DirectoryContents::name).toList();
    return new DirectoryContents(path, names);
  }

  private static String name(Path entry) {
    return String.valueOf(entry.getFileName());
  }

  /** Whether the directory has not been used by a node or by any other program. */
  boolean isBlank() {
    return IGNORED_ENTRIES.containsAll(names);
  }

  /**
   * Checks that the directory is blank or holds at least one file that a node wrote.
   *
   * @throws LogFailure if it is neither; the message names the directory and its contents
   */
  void requireOurs() throws IOException {
    if (isBlank() || isOurs()) {
      return;
    }
    throw new LogFailure(
        LogFailure.Kind.NOT_OURS,
        "the data directory "
            + path
            + " is not that of an ISR node: it holds "
            + names.subList(0, Math.min(names.size(), SHOWN_MAX))
            + (names.size() > SHOWN_MAX ? " and more" : "")
            + (names.contains(StorageIdentity.FILE)
                ? ", and its identity file is of another kind"
                : ", and no identity file")
            + "; nothing was changed: keep these files, and give this node an empty directory, or its own",
        null);
  }

  private boolean isOurs() throws IOException {
    return begins(path.resolve(StorageIdentity.FILE), StorageIdentity.KIND + " ")
        || begins(path.resolve(StorageDirectory.CLEAN_STOP), StorageDirectory.CLEAN_STOP_KIND + " ")
        || holdsDepartures()
        || holdsLogs();
  }

  private boolean holdsDepartures() throws IOException {
    for (Path file : entries(path.resolve(Departures.DIRECTORY))) {
      if (begins(file, Departures.KIND + " ")) {
        return true;
      }
    }
    return false;
  }

  private boolean holdsLogs() throws IOException {
    Path logs = path.resolve(StorageDirectory.LOGS);
    if (begins(logs.resolve(StorageDirectory.OWNER), StorageDirectory.OWNER_KIND + " ")) {
      return true;
    }
    for (Path log : entries(logs)) {
      for (Path file : entries(log)) {
        boolean ours =
            begins(file, Checkpoint.KIND + " ")
                || begins(file, Epochs.KIND + " ")
                || begins(file, SegmentHeader.FIRST_BYTES);
        if (ours) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the sorted entries of a directory, or an empty list if there is no such directory. */
  private static List<Path> entries(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  private static boolean begins(Path file, String words) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    byte[] expected = words.getBytes(StandardCharsets.US_ASCII);
    try (InputStream in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(expected.length), expected);
    }
  }
}
