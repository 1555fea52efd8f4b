package io.rvi.raft.replica;

import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.storage.DurableFiles;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.LogDamage;
import io.rvi.raft.storage.MetadataFile;
import io.rvi.raft.storage.Remedies;
import io.rvi.raft.storage.RetainedLog;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares a group's files for Ratis, and explains why a group cannot be opened. */
public final class GroupRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRecovery.class);

  /**
   * The minimum free disk space. If less is free, a group can fail to open even though its files
   * are intact.
   */
  private static final long FREE_BYTES_MIN = 1 << 20;

  private GroupRecovery() {}

  /**
   * Truncates a torn write before Ratis opens the log. Throws if the log has damage that Ratis
   * would mistake for a shorter log. With a shorter log, the replica could vote for a candidate
   * that lacks acknowledged entries.
   */
  static void repairLog(GroupEntry entry, Path home, long committedIndex) throws StartException {
    Optional<LogDamage> damage;
    Path vote = VoteFile.in(home);
    try {
      VoteFile.createIfNew(home);
      // Reject an incomplete vote file. A truncated term would parse as an earlier term, in which
      // this replica could vote again.
      if (Files.exists(vote) && !MetadataFile.text(vote).endsWith("\n")) {
        throw openFailure(entry, home, "vote file " + vote + " is incomplete", null);
      }
      damage = LogDamage.findUnnoticed(home);
      if (damage.isEmpty()) {
        finishSnapshot(home);
        LogDamage.Cut cut =
            LogDamage.cutTornTail(home, Math.max(committedIndex, CommitPoint.notedIndex(home)));
        damage = cut.damage();
        forceNewestSegment(home);
        if (cut.bytes() > 0) {
          LOG.warn(
              "group {}: truncated {} bytes of an incomplete write from its log",
              entry.name(),
              cut.bytes());
        }
      }
    } catch (IOException e) {
      throw openFailure(entry, home, e);
    }
    if (damage.isPresent()) {
      throw openFailure(entry, home, damage.get().toString(), null);
    }
  }

  /**
   * Deletes the segments that the snapshot replaces, and writes the snapshot's voters to Ratis's
   * configuration file. That file is Ratis's only source for these voters, and Ratis writes it late
   * and without an fsync. Ratis finds all later configurations in the log, but needs the snapshot's
   * voters if it truncates those entries.
   */
  private static void finishSnapshot(Path home) throws IOException {
    RetainedLog log = RetainedLog.read(home);
    if (log.snapshot().isEmpty()) {
      return;
    }
    // A killed process may have renamed the snapshot without syncing its directory.
    DurableFiles.force(home.resolve("current"));
    for (SegmentFile obsolete : log.obsolete()) {
      Files.delete(obsolete.path());
    }
    DurableFiles.replace(
        home.resolve("current").resolve("raft-meta.conf"),
        log.snapshot().get().configuration().toByteArray());
  }

  /**
   * Explains to the operator why a group cannot be opened, and what to do. A damaged metadata file
   * or snapshot is named as the cause even if the disk is also full.
   */
  public static StartException openFailure(GroupEntry entry, Path home, Exception cause) {
    if (cause instanceof MetadataFile.DamagedException damaged) {
      return damaged.refusal();
    }
    if (cause instanceof SnapshotStore.DamagedException) {
      return openFailure(entry, home, String.valueOf(cause.getMessage()), cause);
    }
    if (isDiskFull(home)) {
      return new StartException(
          StartException.Kind.MACHINE,
          "group "
              + entry.name()
              + " in "
              + home
              + " can't be opened: "
              + RootCause.of(cause)
              + "; its disk is full, so free some space and start the node again; "
              + Remedies.LIMIT_THE_LOGS,
          cause);
    }
    return openFailure(entry, home, reason(home, cause), cause);
  }

  private static boolean isDiskFull(Path home) {
    try {
      return Files.getFileStore(home.resolveSibling(".")).getUsableSpace() < FREE_BYTES_MIN;
    } catch (IOException unknown) {
      return false;
    }
  }

  private static StartException openFailure(
      GroupEntry entry, Path home, String reason, @Nullable Exception cause) {
    return new StartException(
        StartException.Kind.STORAGE,
        "group "
            + entry.name()
            + " in "
            + home
            + " can't be opened: "
            + reason
            + "; "
            + Remedies.RESTORE_OR_WIPE,
        cause);
  }

  /**
   * Explains why a group failed to open. Scans the log to locate any damage for the operator,
   * because Ratis does not say where a bad checksum is.
   */
  private static String reason(Path home, Exception cause) {
    try {
      Optional<LogDamage> damage = LogDamage.find(home);
      if (damage.isPresent()) {
        return damage.get().toString();
      }
    } catch (IOException e) {
      return e.toString();
    }
    Throwable root = RootCause.of(cause);
    return root.getMessage() != null && root.getMessage().startsWith("'term' not found")
        ? "vote file " + VoteFile.in(home) + " is empty or damaged"
        : root.toString();
  }

  /**
   * Fsyncs the newest segment and its name. Ratis treats every entry that it loads as flushed, but
   * a killed process may have left the last entries only in the page cache.
   */
  private static void forceNewestSegment(Path home) throws IOException {
    List<SegmentFile> files = SegmentFile.of(home);
    if (!files.isEmpty()) {
      DurableFiles.force(files.get(files.size() - 1).path());
      DurableFiles.force(home.resolve("current"));
    }
  }
}
