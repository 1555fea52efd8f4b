package io.rvi.raft.replica;

import io.rvi.raft.storage.LogHistory;
import io.rvi.raft.storage.RefillMarker;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.raft.storage.StoredLog;
import io.rvi.raft.wire.Standing;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last entry that a replica holds and knows to be committed. It is kept when the replica closes
 * or the node restarts. Ratis keeps its own commit index only with {@code log-metadata.enabled},
 * which this backend disables by default.
 *
 * <p>Its file holds the term, the index and a CRC-32C of both. The file is overwritten in place,
 * which also works on a full disk, and is never fsynced. After a power loss it can therefore be
 * behind the log, ahead of it or empty, so it is checked against the log when read. Thread-safe.
 */
public final class CommitPoint {
  private static final Logger LOG = LoggerFactory.getLogger(CommitPoint.class);
  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private final Path file;
  private final AtomicReference<TermIndex> known;
  private volatile RaftServer.@Nullable Division replica;

  /** Guarded by this. */
  private TermIndex stored;

  private CommitPoint(Path file, TermIndex stored) {
    this.file = file;
    this.known = new AtomicReference<>(stored);
    this.stored = stored;
  }

  /** Returns the path of the commit point's file. Its name includes the format version. */
  public static Path fileIn(Path home) {
    return home.resolve("current").resolve("committed-1");
  }

  /** Reads the commit point of the closed replica whose directory is {@code home}. */
  public static CommitPoint read(Path home) throws IOException {
    // A log that a joining replica has only partly copied is about to be discarded, so it has no
    // commit point.
    if (new RefillMarker(home).exists()) {
      return new CommitPoint(fileIn(home), Standing.NO_ENTRY);
    }
    TermIndex deleted = SnapshotStore.read(home).map(Snapshot::last).orElse(Standing.NO_ENTRY);
    return new CommitPoint(fileIn(home), later(deleted, verifiedEntry(home)));
  }

  /** Returns the index in a closed replica's file, whether or not the log can be read that far. */
  static long notedIndex(Path home) throws IOException {
    return notedEntry(home).getIndex();
  }

  private static TermIndex notedEntry(Path home) throws IOException {
    Path file = fileIn(home);
    if (!Files.exists(file)) {
      return Standing.NO_ENTRY;
    }
    byte[] bytes = Files.readAllBytes(file);
    ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(bytes, ENTRY_BYTES));
    TermIndex noted = TermIndex.valueOf(in.getLong(), in.getLong());
    if (!Arrays.equals(bytes, encode(noted))) {
      LOG.warn("{} is incomplete or damaged; the next leader will say what is committed", file);
      return Standing.NO_ENTRY;
    }
    return noted;
  }

  private static TermIndex verifiedEntry(Path home) throws IOException {
    TermIndex noted = notedEntry(home);
    if (noted.equals(Standing.NO_ENTRY)) {
      return noted;
    }
    // If the log ends before the recorded entry, an earlier entry of the same term is committed
    // too, because it is in the same leader's log.
    TermIndex held =
        new StoredLog(home)
            .lastEntryUpTo(noted.getIndex())
            .map(TermIndex::valueOf)
            .filter(entry -> entry.getTerm() == noted.getTerm())
            .orElse(Standing.NO_ENTRY);
    if (!held.equals(noted)) {
      LOG.warn("the log in {} has lost committed entries up to index {}", home, noted.getIndex());
    }
    return held;
  }

  private static TermIndex later(TermIndex a, TermIndex b) {
    return a.getIndex() >= b.getIndex() ? a : b;
  }

  /** Tracks the commits of a replica that has just been opened. */
  void follow(RaftServer.Division opened) {
    var unused = get(); // Keeps what an earlier instance of the replica has learned.
    replica = opened;
  }

  /**
   * Lowers the commit point to below {@code index}, because the entries from there on are about to
   * be truncated. {@code CommittedPrefix} says when committed entries may be truncated.
   */
  void withdrawFrom(long index) {
    RaftServer.Division current = replica;
    if (get().getIndex() >= index) {
      TermIndex before = current == null ? null : LogHistory.entryAt(current, index - 1);
      known.set(Objects.requireNonNullElse(before, Standing.NO_ENTRY));
      store(); // A file that named a truncated entry would fail the check against the log.
    }
  }

  /**
   * Returns the current commit point, and never blocks on the disk. The local log has already
   * written that entry, because Ratis commits no entry before then.
   */
  public TermIndex get() {
    RaftServer.Division current = replica;
    TermIndex latest = current == null ? null : lastCommitted(current);
    return latest == null
        ? Objects.requireNonNull(known.get())
        : known.accumulateAndGet(latest, CommitPoint::later);
  }

  private static @Nullable TermIndex lastCommitted(RaftServer.Division replica) {
    try {
      return LogHistory.entryAt(replica, replica.getRaftLog().getLastCommittedIndex());
    } catch (IllegalStateException | IllegalArgumentException closed) {
      return replica.getStateMachine().getLastAppliedTermIndex();
    }
  }

  /** Writes the file if the point has changed. May block on the disk. */
  synchronized void store() {
    TermIndex entry = get();
    if (entry.equals(stored)) {
      return;
    }
    // Unlike a FileChannel, a RandomAccessFile finishes its write if a shutdown interrupts the
    // thread.
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.write(encode(entry));
      stored = entry;
    } catch (IOException e) {
      // Reporting a failed disk is left to the log's writer.
      LOG.debug("storing {}: {}", file, e.toString());
    }
  }

  private static byte[] encode(TermIndex entry) {
    ByteBuffer out = ByteBuffer.allocate(ENTRY_BYTES + Integer.BYTES);
    out.putLong(entry.getTerm()).putLong(entry.getIndex());
    CRC32C checksum = new CRC32C();
    checksum.update(out.array(), 0, ENTRY_BYTES);
    return out.putInt((int) checksum.getValue()).array();
  }
}
