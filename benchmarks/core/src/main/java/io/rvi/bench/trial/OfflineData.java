package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.bench.host.DataFiles;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NodeHosts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Gives local access to the data directory of a stopped node, through a temporary copy if the node
 * is on another host.
 */
public final class OfflineData implements AutoCloseable {
  private static final int CHUNK_BYTES = 1 << 20;

  private final boolean isCopy;
  private final Path directory;

  /** Copies the directory if the node is on another host. */
  public OfflineData(Cluster cluster, NodeId node) throws IOException {
    Host host = NodeHosts.of(cluster, node);
    isCopy = !(host instanceof LocalHost);
    directory = isCopy ? Files.createTempDirectory("rvi-offline") : cluster.dataDir(node);
    try {
      for (Host.StoredFile file :
          isCopy ? host.list(cluster.dataDir(node)) : List.<Host.StoredFile>of()) {
        fetch(host, cluster.dataDir(node), file);
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void fetch(Host host, Path source, Host.StoredFile file) throws IOException {
    Path copy = directory.resolve(file.name()).normalize();
    if (!copy.startsWith(directory)) {
      throw new IOException("a host listed a file outside its directory: " + file.name());
    }
    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
    try (RandomAccessFile out = new RandomAccessFile(copy.toFile(), "rw")) {
      for (long at = 0; at < file.written(); at += CHUNK_BYTES) {
        out.write(
            host.read(
                source.resolve(file.name()), at, (int) Math.min(CHUNK_BYTES, file.written() - at)));
      }
      out.setLength(file.size());
    }
  }

  /** Returns the local directory, which is valid until this object is closed. */
  public Path directory() {
    return directory;
  }

  @Override
  public void close() throws IOException {
    if (isCopy) {
      DataFiles.deleteTree(directory);
    }
  }
}
