package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Gives one node at a time exclusive use of a directory. The lock is an operating system file lock,
 * so it is released when the process exits. The lock file contains the holder's name.
 *
 * <p>Taking the lock and writing the holder's name are separate steps, so that the file stays
 * unchanged if the directory turns out to belong to someone else.
 */
final class DirectoryLock {
  static final String FILE = "lock";

  private static final int TEXT_BYTES_MAX = 256;

  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Takes the lock. A lock file left by a dead process is reused.
   *
   * @param self a description of the caller, for the error message
   * @throws LogFailure if another node holds the lock; the message names both nodes
   */
  static DirectoryLock take(Path directory, String self) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(FILE),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    if (!tryLock(channel)) {
      String other = readText(channel);
      channel.close();
      throw new LogFailure(
          LogFailure.Kind.NOT_OURS,
          "the data directory "
              + directory
              + " is in use by "
              + other
              + "; "
              + self
              + " needs one of its own",
          null);
    }
    return new DirectoryLock(channel);
  }

  /**
   * Checks that no node holds the lock, without changing anything.
   *
   * @throws LogFailure if a node holds it; the message names that node
   */
  static void requireFree(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return;
    }
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (!tryLock(channel)) {
        throw new LogFailure(
            LogFailure.Kind.NOT_OURS,
            "the data directory "
                + directory
                + " is in use by "
                + readText(channel)
                + "; stop it first",
            null);
      }
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      @Nullable FileLock lock = channel.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  private static String readText(FileChannel channel) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(TEXT_BYTES_MAX);
    channel.read(text, 0);
    String words = StandardCharsets.UTF_8.decode(text.flip()).toString().strip();
    return words.isEmpty() ? "another node" : words;
  }

  /** Writes a description of the holder to the lock file. */
  void sign(String self) throws IOException {
    channel.truncate(0);
    channel.write(ByteBuffer.wrap(self.getBytes(StandardCharsets.UTF_8)), 0);
  }

  void release() throws IOException {
    channel.close();
  }
}
