package io.rvi.bench.overlap;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Takes crash-consistent copies of data directories and restores them.
 *
 * <p>A copy includes the lock file, which is harmless because a lock is released when its process
 * exits. The boot token, by which an ISR node detects a reboot, is stored outside the directory and
 * is not changed, so a node cannot use it to tell a restore from a process crash.
 */
final class Backups {
  private final Cluster cluster;
  private final Path directory;
  private final Journal journal;

  Backups(Cluster cluster, Path directory, Journal journal) {
    this.cluster = cluster;
    this.directory = directory;
    this.journal = journal;
  }

  /**
   * Backs up a node's data directory. The node may be running, paused or down, but not starting.
   */
  void take(NodeId node) throws Exception {
    boolean running = cluster.pid(node).isPresent() && !cluster.isPaused(node);
    if (running) {
      cluster.pause(node);
    }
    Waits.until("a consistent copy of " + node, () -> copy(node));
    if (running) {
      cluster.resume(node);
    }
    journal.note("backed up " + node + (running ? " in a pause of its own" : " during its outage"));
  }

  /**
   * Copies a node's data directory, and returns false if a file changed during the copy. That can
   * happen if a system call was in flight when the node was paused.
   */
  private boolean copy(NodeId node) throws IOException {
    if (Files.exists(backup(node))) {
      Directories.delete(backup(node));
    }
    try {
      Directories.copy(cluster.dataDir(node), backup(node));
      return changedFiles(node) == 0;
    } catch (NoSuchFileException | UncheckedIOException e) {
      journal.note("copying " + node + " again after " + e);
      return false;
    }
  }

  /**
   * Restores the backup of a node, which must be down, and returns whether any file changed. The
   * backup is kept as evidence.
   */
  boolean restore(NodeId node) throws IOException {
    long changed = changedFiles(node);
    Directories.delete(cluster.dataDir(node));
    Directories.copy(backup(node), cluster.dataDir(node));
    // Sync the restored files. The originals were durable, so a later power loss must not empty the
    // copies.
    cluster.volume(node).ifPresent(LoopVolume::writeBack);
    journal.note("restored " + node + ", undoing changes to " + changed + " files");
    return changed > 0;
  }

  private long changedFiles(NodeId node) throws IOException {
    Map<Path, ByteBuffer> then = Directories.contents(backup(node));
    Map<Path, ByteBuffer> now = Directories.contents(cluster.dataDir(node));
    return Stream.concat(then.keySet().stream(), now.keySet().stream())
        .distinct()
        .filter(file -> !Objects.equals(then.get(file), now.get(file)))
        .count();
  }

  private Path backup(NodeId node) {
    return directory.resolve(node + ".backup");
  }
}
