package io.rvi.bench.run;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * A file of JSON lines to which only one process at a time appends. A line is durable when {@link
 * #append} returns. A last line without a line feed was cut off by a crash, and is ignored.
 */
final class JournalFile implements AutoCloseable {
  private final FileChannel channel;

  private JournalFile(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Opens or creates the file and locks it. Returns empty if a live process already holds the lock.
   */
  static Optional<JournalFile> lock(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    boolean isOurs = false;
    try {
      isOurs = channel.tryLock() != null;
      return isOurs ? Optional.of(new JournalFile(channel)) : Optional.empty();
    } catch (OverlappingFileLockException e) {
      return Optional.empty();
    } finally {
      if (!isOurs) {
        channel.close();
      }
    }
  }

  /**
   * Returns the complete lines. A partial last line is discarded, so that the next line is appended
   * after the complete ones.
   */
  List<String> read() throws IOException {
    // Read through the same descriptor, because closing a second one would release the lock.
    byte[] bytes = Channels.newInputStream(channel.position(0)).readAllBytes();
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] != '\n') {
      end--;
    }
    channel.truncate(end);
    return new String(bytes, 0, end, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.isBlank())
        .toList();
  }

  void append(Record entry) throws IOException {
    ByteBuffer line = StandardCharsets.UTF_8.encode(Json.parse(RunFiles.write(entry)) + "\n");
    while (line.hasRemaining()) {
      channel.write(line);
    }
    channel.force(true);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
