package io.rvi.raft.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Locks a data directory against other processes and against other nodes in this process.
 *
 * <p>POSIX releases all of a process's locks on a file when the process closes any descriptor of
 * that file. A lock file that this process holds must therefore never be opened a second time. This
 * class checks a static set of the held directories before it opens a lock file.
 */
final class DirectoryLock implements AutoCloseable {
  private static final String NAME = "lock";

  /** The real paths of the directories that this process holds or is about to lock. */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path held;
  private final FileChannel file;

  private DirectoryLock(Path held, FileChannel file) {
    this.held = held;
    this.file = file;
  }

  static Path fileOf(Path root) {
    return root.resolve(NAME);
  }

  /**
   * Locks an existing directory, and creates its lock file if needed. Returns empty if the
   * directory is already locked.
   */
  static Optional<DirectoryLock> take(Path root) throws IOException {
    return take(root, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Like {@link #take(Path)}, but requires the lock file to exist and modifies nothing. */
  static Optional<DirectoryLock> takeExisting(Path root) throws IOException {
    return take(root, StandardOpenOption.WRITE);
  }

  private static Optional<DirectoryLock> take(Path root, OpenOption... options) throws IOException {
    Path real = root.toRealPath();
    if (!HELD.add(real)) {
      return Optional.empty();
    }
    boolean locked = false;
    try {
      FileChannel file = FileChannel.open(fileOf(real), options);
      locked = lock(file);
      return locked ? Optional.of(new DirectoryLock(real, file)) : Optional.empty();
    } finally {
      if (!locked) {
        HELD.remove(real);
      }
    }
  }

  /** Tries to lock a file, and closes it if that fails. */
  private static boolean lock(FileChannel file) throws IOException {
    FileLock lock = null;
    try {
      lock = file.tryLock();
    } catch (OverlappingFileLockException e) {
      // Locked by other code in this process that bypasses this class.
    } finally {
      if (lock == null) {
        file.close();
      }
    }
    return lock != null;
  }

  @Override
  public void close() {
    if (!file.isOpen()) {
      return; // Already released, and the entry in HELD may now belong to another node.
    }
    try {
      file.close();
    } catch (IOException e) {
      // Even a failed close releases the descriptor, and therefore the lock.
    } finally {
      HELD.remove(held);
    }
  }
}
