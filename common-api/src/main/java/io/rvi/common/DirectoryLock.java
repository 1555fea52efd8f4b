package io.rvi.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Locks a data directory against other processes and against other nodes in this process. The
 * operating system releases the lock when the process exits.
 *
 * <p>POSIX releases all of a process's locks on a file when the process closes any descriptor of
 * that file. A lock file that this process holds must therefore never be opened a second time, even
 * to read its holder's name.
 */
public final class DirectoryLock implements AutoCloseable {
  /** The name of the lock file. */
  public static final String FILE = "lock";

  private static final int NAME_BYTES_MAX = 256;
  private static final String UNSIGNED = "another node";

  /** The locks of this process, by the real path of the directory. Guarded by the class. */
  private static final Map<Path, DirectoryLock> HELD = new HashMap<>();

  private final Path directory;
  private final FileChannel file;
  private volatile String holder = UNSIGNED;

  /** Another node holds the lock. */
  public static final class InUse extends IOException {
    private static final long serialVersionUID = 1;

    private InUse(Path directory, String holder) {
      super("data directory " + directory + " is in use by " + holder);
    }
  }

  private DirectoryLock(Path directory, FileChannel file) {
    this.directory = directory;
    this.file = file;
  }

  /**
   * Locks an existing directory, and creates its lock file if needed.
   *
   * @throws InUse if the directory is locked; the message names it and its holder
   */
  public static synchronized DirectoryLock take(Path directory) throws IOException {
    Path real = directory.toRealPath();
    DirectoryLock held = HELD.get(real);
    if (held != null) {
      throw new InUse(directory, held.holder);
    }
    FileChannel file =
        FileChannel.open(
            real.resolve(FILE),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      if (!tryLock(file)) {
        throw new InUse(directory, signature(file));
      }
    } catch (IOException e) {
      file.close();
      throw e;
    }
    DirectoryLock lock = new DirectoryLock(real, file);
    HELD.put(real, lock);
    return lock;
  }

  /**
   * Checks that no node holds a directory, without changing it.
   *
   * @throws InUse if one does
   */
  public static synchronized void requireFree(Path directory) throws IOException {
    if (Files.exists(directory.resolve(FILE))) {
      take(directory).close();
    }
  }

  private static boolean tryLock(FileChannel file) throws IOException {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // Locked by other code in this process that bypasses this class.
    }
  }

  private static String signature(FileChannel file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(NAME_BYTES_MAX);
    file.read(bytes, 0);
    String name = StandardCharsets.UTF_8.decode(bytes.flip()).toString().strip();
    return name.isEmpty() ? UNSIGNED : name;
  }

  /**
   * Writes the holder's name to the lock file. This is a separate step so that the file stays
   * unchanged if the directory turns out to belong to someone else.
   */
  public void sign(String name) throws IOException {
    holder = name;
    file.truncate(0);
    file.write(ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8)), 0);
  }

  @Override
  public void close() {
    synchronized (DirectoryLock.class) {
      try {
        file.close();
      } catch (IOException e) {
        // Even a failed close releases the descriptor, and therefore the lock.
      }
      // After an earlier close, the entry may belong to another node.
      HELD.remove(directory, this);
    }
  }
}
