package io.rvi.bench.load.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file that a node of a floor writes each payload to. It has no name on disk once it is open:
 * nothing is left of it, however the process ends.
 *
 * <p>It is emptied whenever it has reached the size of a few log files, as a log with retention
 * deletes its oldest. Else a fast floor would soon measure how fast the machine finds memory that
 * was not used before: on a virtual machine several times slower than the memory itself.
 */
final class FloorFile implements AutoCloseable {
  private static final long BYTES_MAX = 512L << 20;

  private final FileChannel channel;
  private final boolean sync;
  private long written;

  private FloorFile(FileChannel channel, boolean sync) {
    this.channel = channel;
    this.sync = sync;
  }

  /**
   * Creates the file.
   *
   * @param path a name that is free
   * @param sync whether each write is followed by an fsync
   */
  static FloorFile open(Path path, boolean sync) throws IOException {
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    Files.delete(path);
    return new FloorFile(channel, sync);
  }

  /** Appends what remains of a buffer. */
  void append(ByteBuffer payload) throws IOException {
    write(payload);
    sync();
  }

  void write(ByteBuffer payload) throws IOException {
    while (payload.hasRemaining()) {
      written += channel.write(payload);
    }
    if (written >= BYTES_MAX) {
      channel.truncate(0);
      written = 0;
    }
  }

  /** Does nothing unless the file was opened with {@code sync}. */
  void sync() throws IOException {
    if (sync) {
      channel.force(false);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
