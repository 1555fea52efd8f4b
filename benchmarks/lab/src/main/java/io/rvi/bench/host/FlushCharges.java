package io.rvi.bench.host;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the flushes that a sync would cost on ext4 with a journal, on a device with a volatile
 * write cache and without FUA. Every sync flushes that cache, even if the file is clean. One that
 * commits the journal flushes both before and after the commit record.
 *
 * <p>A sync commits if the file is new or has another size. If it includes metadata, it also
 * commits a time of modification that no commit has covered yet. Each directory counts as a file
 * system of its own, because one JVM may hold the files of many nodes.
 *
 * <p>Java cannot see that a write filled a hole of a sparse file, so that counts as overwriting.
 */
final class FlushCharges {
  static final int PLAIN = 1;
  static final int COMMIT = 2;

  /** Deleted files are never reported. Forgetting all files costs each one additional flush. */
  static final int FILES_MAX = 1 << 16;

  /** A file at its latest sync. The channel is a hash, so that it can be collected. */
  record Synced(long bytes, int channel) {}

  private final Map<String, Synced> files = new ConcurrentHashMap<>();
  private final Map<String, Instant> commitsByDirectory = new ConcurrentHashMap<>();

  /** Records a sync of the channel, which was opened at the path, and returns its flushes. */
  int charge(FileChannel channel, String path, boolean includesMetadata) throws IOException {
    if (files.size() >= FILES_MAX) {
      files.clear();
      commitsByDirectory.clear();
    }
    Synced now = new Synced(channel.size(), System.identityHashCode(channel));
    Synced before = files.put(path, now);
    if (before == null
        || before.bytes() != now.bytes()
        // Another channel may lead to a new file of the same name and size, as with a checkpoint.
        || ((includesMetadata || before.channel() != now.channel()) && isModified(path))) {
      commitsByDirectory.put(directory(path), Instant.now());
      return COMMIT;
    }
    return PLAIN;
  }

  private boolean isModified(String path) {
    try {
      return Files.getLastModifiedTime(Path.of(path))
          .toInstant()
          .isAfter(commitsByDirectory.getOrDefault(directory(path), Instant.MIN));
    } catch (IOException renamedOrDeleted) {
      return true;
    }
  }

  private static String directory(String path) {
    return Objects.requireNonNullElse(new File(path).getParent(), "");
  }
}
