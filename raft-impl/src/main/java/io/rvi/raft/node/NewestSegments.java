package io.rvi.raft.node;

import io.rvi.raft.storage.LogDamage;
import io.rvi.raft.storage.SegmentFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * Records the first index of each group's newest log segment in a small marker file. If that
 * segment is lost, Ratis sees a valid, shorter log, and the replica would vote as if it had never
 * held the lost entries. The marker reveals the loss.
 *
 * <p>The marker is updated at most once a second, so it can lag behind the log. It never names a
 * segment without committed entries, because a new leader may legitimately truncate such a segment
 * away.
 */
final class NewestSegments {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long NONE = -1;

  private final Path marks;

  /** The result of the last check of each group; guarded by this. */
  private final Map<RaftGroupId, Check> lastChecks = new HashMap<>();

  /** The commit index and the time at a check, and the index in the marker file after it. */
  private record Check(long logIndex, long nanos, long noted) {}

  /** Keeps the marker files in the directory {@code marks}. */
  NewestSegments(Path marks) {
    this.marks = marks;
  }

  /**
   * Updates a running group's marker, unless nothing was committed since the last check or that
   * check was less than a second ago. May block on the disk.
   *
   * @param home the group's directory
   * @param nowNanos the monotonic time
   */
  synchronized void look(RaftServer.Division division, Path home, long nowNanos)
      throws IOException {
    RaftGroupId id = division.getMemberId().getGroupId();
    long index = division.getRaftLog().getLastCommittedIndex();
    Check before = lastChecks.get(id);
    if (before != null
        && (before.logIndex() == index || nowNanos - before.nanos() < PERIOD_NANOS)) {
      return;
    }
    long newest = newest(home, index);
    long noted = before == null ? NONE : before.noted();
    if (newest != NONE && newest != noted) {
      MetadataFile.replace(file(id), newest + "\n");
      noted = newest;
    }
    lastChecks.put(id, new Check(index, nowNanos, noted));
  }

  /**
   * Reports damage if a closed group's log ends before the segment that its marker names.
   *
   * @param home the group's directory
   */
  Optional<LogDamage> missing(RaftGroupId id, Path home) throws IOException {
    Path file = file(id);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    long noted = Long.parseLong(MetadataFile.MARK.read(file).strip());
    return newest(home, Long.MAX_VALUE) >= noted
        ? Optional.empty()
        : Optional.of(
            new LogDamage(
                home.resolve("current").resolve("log_inprogress_" + noted),
                noted,
                "the newest segment of the log is missing"));
  }

  /**
   * Removes a deleted group's marker. A later check cannot recreate the marker, because the group
   * has no segments left.
   */
  synchronized void forget(RaftGroupId id) throws IOException {
    lastChecks.remove(id);
    if (Files.deleteIfExists(file(id))) {
      try (FileChannel directory = FileChannel.open(marks)) {
        directory.force(true);
      }
    }
  }

  private Path file(RaftGroupId id) {
    return marks.resolve(id.getUuid().toString());
  }

  private static long newest(Path home, long upToIndex) throws IOException {
    return SegmentFile.of(home).stream()
        .mapToLong(SegmentFile::firstIndex)
        .filter(first -> first <= upToIndex)
        .max()
        .orElse(NONE);
  }
}
