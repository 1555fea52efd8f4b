package io.rvi.bench.baseline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file to which a baseline's node writes. It is unlinked once it is open, so that no crash
 * leaves it behind.
 *
 * <p>With fsync, it is a ring of blocks that were written in advance. An fsync then has no metadata
 * to store, so a backend that preallocates its segments cannot sync faster.
 *
 * <p>Without fsync, it is truncated whenever it reaches a fixed size, like a log with retention.
 * Otherwise, the page cache would keep growing into memory that was never used. A fast baseline
 * would then measure the allocation of that memory, which is slow on a virtual machine.
 */
final class BaselineFile implements BaselineStorage, AutoCloseable {
  private static final long RING_BYTES = 16L << 20;
  private static final long UNSYNCED_BYTES_MAX = 512L << 20;

  /** Larger writes would let the kernel cache, and then sync, the ring in larger units. */
  private static final int PAGE_BYTES = 4096;

  private final FileChannel channel;
  private final boolean syncs;
  private long position;

  private BaselineFile(FileChannel channel, boolean syncs) {
    this.channel = channel;
    this.syncs = syncs;
  }

  /** Creates the file, which must not exist. */
  static BaselineFile open(Path path, boolean syncs) throws IOException {
    FileChannel channel =
        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    Files.delete(path);
    BaselineFile file = new BaselineFile(channel, syncs);
    if (syncs) {
      ByteBuffer page = ByteBuffer.allocateDirect(PAGE_BYTES);
      for (long filled = 0; filled < RING_BYTES; filled += PAGE_BYTES) {
        file.write(page.clear());
      }
      file.sync();
    }
    return file;
  }

  @Override
  public boolean syncs() {
    return syncs;
  }

  @Override
  public void write(ByteBuffer payload) throws IOException {
    if (syncs && position + payload.remaining() > RING_BYTES) {
      position = 0; // A write beyond the end would cost the next fsync a second flush.
    }
    while (payload.hasRemaining()) {
      position += channel.write(payload, position);
    }
    if (position >= UNSYNCED_BYTES_MAX) {
      position = 0;
      channel.truncate(0);
    }
  }

  @Override
  public void sync() throws IOException {
    if (syncs) {
      channel.force(false);
    }
  }

  long size() throws IOException {
    return channel.size();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
