package io.rvi.bench.host;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations on a local directory that a server may be changing concurrently. */
public final class DataFiles {
  private static final int BLOCK_BYTES = 4096;
  private static final int SCAN_BYTES = 64 << 10;
  private static final byte[] ZEROS = new byte[SCAN_BYTES];

  /**
   * The minimum size of a file that is flushed to disk. The limit excludes lock files, because
   * closing one in an embedded node's JVM would release its lock.
   */
  private static final long FILE_BYTES_MIN = 1 << 20;

  private DataFiles() {}

  /** Lists the files below a directory, omitting any that are deleted during the listing. */
  public static List<Host.StoredFile> list(Path directory) throws IOException {
    List<Host.StoredFile> files = new ArrayList<>();
    if (!Files.isDirectory(directory)) {
      return files;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            long size = attributes.size();
            // Do not open small files: closing a lock file releases an embedded node's lock.
            long written = size < BLOCK_BYTES ? size : bytesWritten(file);
            files.add(new Host.StoredFile(directory.relativize(file).toString(), size, written));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }

  /**
   * Returns the file's length without trailing zeros. This approximates the bytes written, because
   * preallocated space contains zeros and payloads are random.
   */
  private static long bytesWritten(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      ByteBuffer block = ByteBuffer.allocate(SCAN_BYTES);
      for (long at = channel.size() / SCAN_BYTES * SCAN_BYTES; at >= 0; at -= SCAN_BYTES) {
        int read = Math.max(0, channel.read(block.clear(), at));
        if (Arrays.equals(block.array(), 0, read, ZEROS, 0, read)) {
          continue;
        }
        for (int end = read; end > 0; end--) {
          if (block.get(end - 1) != 0) {
            return at + end;
          }
        }
      }
      return 0;
    } catch (NoSuchFileException deleted) {
      return 0;
    }
  }

  static void writeBack(File file) throws IOException {
    File[] children = file.listFiles();
    if (children != null) {
      for (File child : children) {
        writeBack(child);
      }
    } else if (file.length() >= FILE_BYTES_MIN) {
      try (FileChannel channel = FileChannel.open(file.toPath())) {
        channel.force(false);
      } catch (NoSuchFileException gone) {
        // The node has rolled or deleted this segment in the meantime.
      }
    }
  }

  /** Deletes a directory recursively, and tolerates files that are deleted concurrently. */
  public static void deleteTree(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
              throws IOException {
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
