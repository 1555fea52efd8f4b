package io.rvi.bench.internal.stored;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes the names of files durable. Syncing a file stores only its content. Its creation, renaming
 * or deletion survives a power loss only once its directory has been synced as well.
 */
public final class Directories {
  /**
   * The messages of EINVAL and ENOTSUP, with which some network file systems reject the sync of a
   * directory. Java does not report the error's number.
   */
  private static final Set<String> UNSUPPORTED =
      Set.of("Invalid argument", "Operation not supported");

  private Directories() {}

  /** Creates a directory and its missing ancestors durably, and returns the directory. */
  public static Path create(Path directory) throws IOException {
    List<Path> missing = new ArrayList<>();
    for (Path at = directory.toAbsolutePath(); at != null && !Files.exists(at); ) {
      missing.add(at);
      at = at.getParent();
    }
    Files.createDirectories(directory);
    for (Path created : missing) {
      syncParent(created);
    }
    return directory;
  }

  /** Syncs the directory that contains a file or another directory. */
  public static void syncParent(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    if (parent != null) {
      sync(parent);
    }
  }

  /**
   * Syncs {@code root} and each directory between it and one of the files, once each.
   *
   * @param files paths relative to {@code root}
   */
  public static void syncAbove(Path root, Collection<String> files) throws IOException {
    Set<Path> directories = new TreeSet<>(Set.of(root));
    for (String file : files) {
      for (Path at = Path.of(file).getParent(); at != null; at = at.getParent()) {
        directories.add(root.resolve(at));
      }
    }
    for (Path directory : directories) {
      sync(directory);
    }
  }

  /**
   * Syncs a directory. One that may not be opened, or whose file system cannot sync directories, is
   * skipped, because it is still usable and no other call would make it durable.
   */
  public static void sync(Path directory) throws IOException {
    // A pending interrupt would close the channel before the sync.
    boolean wasInterrupted = Thread.interrupted();
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (IOException e) {
      if (!(e instanceof AccessDeniedException)
          && !UNSUPPORTED.contains(String.valueOf(e.getMessage()))) {
        throw e;
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
