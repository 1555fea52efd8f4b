package io.rvi.bench.bundle;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the names of files durable. Syncing a file stores only its content. Its creation, renaming
 * or deletion survives a power loss only once its directory has been synced as well.
 */
public final class Directories {
  private static final Logger LOG = LoggerFactory.getLogger(Directories.class);
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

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
   * Syncs a directory, and fails if it is missing. Any other failure only causes one warning,
   * because some file systems cannot sync directories, and Java does not tell that from an error.
   */
  public static void sync(Path directory) throws IOException {
    // A pending interrupt would close the channel before the sync.
    boolean wasInterrupted = Thread.interrupted();
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (NoSuchFileException missing) {
      throw missing;
    } catch (IOException e) {
      if (!HAS_WARNED.getAndSet(true)) {
        LOG.warn(
            "cannot sync the directory {}, so a power loss may remove its new files: {}",
            directory,
            e.toString());
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
