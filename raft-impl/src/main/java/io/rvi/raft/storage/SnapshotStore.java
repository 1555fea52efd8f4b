package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Stores the single snapshot of an open replica. There is no snapshot until a prefix of the
 * replica's log is deleted.
 *
 * <p>The snapshot file is in the same directory as the segments, and is replaced atomically.
 * Ratis's snapshot directory is not used, because Ratis replaces it with two renames and no fsync,
 * so a crash could leave a purged log with no snapshot. Thread-safe.
 */
public final class SnapshotStore implements StateMachineStorage {
  private volatile @Nullable Snapshot latest;

  /**
   * The snapshot's file, or null unless the replica is open. This field and {@link #received} are
   * guarded by this.
   */
  private @Nullable Path file;

  private @Nullable Snapshot received;

  /** A snapshot file that cannot be trusted. The message names it. */
  public static final class DamagedException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedException(Path file, IOException cause) {
      super("snapshot file " + file + " is damaged: " + cause.getMessage(), cause);
    }
  }

  /**
   * Returns a replica's snapshot store. The catalog (the group that holds the topic metadata) keeps
   * its whole log, so its store is always empty.
   */
  public static SnapshotStore of(RaftServer.Division replica) {
    return replica.getStateMachine().getStateMachineStorage() instanceof SnapshotStore store
        ? store
        : new SnapshotStore();
  }

  /** Returns the path of the snapshot's file. The name is the same for every format version. */
  public static Path fileIn(Path home) {
    return home.resolve("current").resolve("snapshot-1");
  }

  /** Reads the snapshot of the group whose directory is {@code home}, if it has one. */
  public static Optional<Snapshot> read(Path home) throws IOException {
    Path file = fileIn(home);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(file);
    try {
      return Optional.of(Snapshot.parse(bytes));
    } catch (IOException e) {
      throw new DamagedException(file, e);
    }
  }

  @Override
  public synchronized void init(RaftStorage storage) throws IOException {
    Path home = storage.getStorageDir().getRoot().toPath();
    latest = read(home).orElse(null);
    file = fileIn(home);
  }

  /** Returns the current snapshot, if there is one. Never blocks. */
  public Optional<Snapshot> latest() {
    return Optional.ofNullable(latest);
  }

  /**
   * Returns the index of the last entry that the snapshot replaces, or -1 if there is no snapshot.
   * The index advances before Ratis purges that entry.
   */
  public long index() {
    Snapshot snapshot = latest;
    return snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.index();
  }

  /** Durably replaces the snapshot, unless the present one is at least as new. */
  public synchronized void advance(Snapshot snapshot) throws IOException {
    if (file == null) {
      throw new IOException("the replica is closed, or keeps its whole log");
    }
    if (snapshot.index() > index()) {
      DurableFiles.replace(file, snapshot.encode());
      latest = snapshot;
    }
  }

  /** Holds a leader's snapshot until Ratis has accepted or refused it. */
  public synchronized void receive(Snapshot snapshot) {
    received = snapshot;
  }

  /** Stores the snapshot that was received last. */
  public synchronized void acceptReceived() throws IOException {
    advance(Objects.requireNonNull(received));
    received = null;
  }

  /**
   * Closes the store. Waits for any write in progress and refuses later writes, which could
   * otherwise end up in a new replica's directory.
   */
  public synchronized void close() {
    file = null;
  }

  /**
   * Describes the snapshot to Ratis. The result lists no files, because the appenders send the
   * snapshot from memory.
   */
  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    Snapshot snapshot = latest;
    return snapshot == null
        ? null
        : new FileListSnapshotInfo(List.of(), snapshot.last().getTerm(), snapshot.index());
  }

  @Override
  public void format() {}

  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
}
