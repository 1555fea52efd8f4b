package io.rvi.raft.ratis;

import io.rvi.raft.storage.DurableFiles;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SnapshotStore;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Stores a replica's term and vote in Ratis's format, in place of Ratis's own writer.
 *
 * <p>Ratis's writer renames its temporary file over the valid file even after the write has failed,
 * so a full disk can erase the vote. Ratis also continues in a term that it could not store. In
 * this class, a failed write leaves the previous file intact and is reported. Thread-safe.
 */
public final class VoteFile implements RaftStorageMetadataFile {
  private final Path file;
  private final Consumer<IOException> onFailure;
  private volatile RaftStorageMetadata stored;
  private volatile boolean failed;

  VoteFile(Path file, RaftStorageMetadata stored, Consumer<IOException> onFailure) {
    this.file = file;
    this.stored = stored;
    this.onFailure = onFailure;
  }

  /** The vote file of the group whose directory is {@code home}. */
  public static Path in(Path home) {
    return home.resolve("current").resolve("raft-meta");
  }

  /**
   * Writes the first vote file of a new group, so that Ratis does not create it with its own
   * writer.
   */
  public static void createIfNew(Path home) throws IOException {
    Path file = in(home);
    if (Files.notExists(file)
        && SegmentFile.of(home).isEmpty()
        && Files.notExists(SnapshotStore.fileIn(home))) {
      Files.createDirectories(home.resolve("current"));
      // A later start takes the vote file to mean that the directories are durable.
      DurableFiles.force(home);
      DurableFiles.force(home.resolveSibling("."));
      write(file, RaftStorageMetadata.getDefault());
    }
  }

  /**
   * Replaces Ratis's writer. Must be called while the replica's state machine initializes.
   *
   * @param onFailure may be called under the replica's lock, so it must not block
   */
  public static void install(RaftStorage storage, Consumer<IOException> onFailure)
      throws IOException {
    Path file = in(storage.getStorageDir().getRoot().toPath());
    Members ratis = Members.get();
    @SuppressWarnings("unchecked") // Ratis uses the value only through its interface.
    var writer = (AtomicReference<Object>) ratis.voteWriter.get(ratis.voteHolder.get(storage));
    writer.set(new VoteFile(file, storage.getMetadataFile().getMetadata(), onFailure));
  }

  /**
   * Whether a write of the replica's vote file has failed. If so, the replica may be in a term that
   * it would forget at its next start.
   */
  public static boolean hasFailed(RaftServer.Division replica) {
    return replica.getRaftStorage().getMetadataFile() instanceof VoteFile votes && votes.failed;
  }

  @Override
  public RaftStorageMetadata getMetadata() {
    return stored;
  }

  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    if (next.equals(stored) || isStale(next)) {
      return;
    }
    try {
      // Ratis interrupts a thread whose role has ended, and an interrupt would abort the write.
      writeUninterruptibly(next);
      stored = next;
    } catch (IOException e) {
      failed = true;
      // Do not set the exception's cause, because a node's status shows only the innermost message.
      IOException failure =
          new IOException("can't store term " + next.getTerm() + " in " + file + ": " + e);
      failure.addSuppressed(e);
      onFailure.accept(failure);
      throw failure;
    }
  }

  /**
   * A candidate stores its term without the replica's lock (RATIS-2761), and may have read it
   * before a vote that is stored by now. Without that vote, a restarted replica could vote again.
   */
  private boolean isStale(RaftStorageMetadata next) {
    return next.getTerm() < stored.getTerm()
        || (next.getTerm() == stored.getTerm() && next.getVotedFor().toString().isEmpty());
  }

  private void writeUninterruptibly(RaftStorageMetadata next) throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        interrupted |= Thread.interrupted();
        try {
          write(file, next);
          return;
        } catch (ClosedByInterruptException e) {
          interrupted = true; // The loop is bounded by the number of interrupts.
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void write(Path file, RaftStorageMetadata vote) throws IOException {
    String text = "term=" + vote.getTerm() + "\nvotedFor=" + vote.getVotedFor() + "\n";
    DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
