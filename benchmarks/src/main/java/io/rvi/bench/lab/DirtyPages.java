package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;

/** Log data of a cluster that the kernel has not yet written to disk. */
public final class DirtyPages {
  /** Excludes lock files: closing one in an embedded node's JVM would release its lock. */
  private static final long FILE_BYTES_MIN = 1 << 20;

  private DirtyPages() {}

  /** Writes it now, so that a measurement is not throttled for the data of earlier loads. */
  public static void writeBack(Cluster cluster) throws IOException {
    for (NodeId node : cluster.nodes()) {
      writeBack(cluster.dataDir(node).toFile());
    }
  }

  private static void writeBack(File file) throws IOException {
    File[] children = file.listFiles();
    if (children != null) {
      for (File child : children) {
        writeBack(child);
      }
    } else if (file.length() >= FILE_BYTES_MIN) {
      try (FileChannel channel = FileChannel.open(file.toPath())) {
        channel.force(false);
      } catch (NoSuchFileException gone) {
        // The node has rolled or deleted this segment meanwhile.
      }
    }
  }
}
