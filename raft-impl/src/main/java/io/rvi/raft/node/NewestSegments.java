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
 * Notes, in a small file for each group, where the newest file of its log begins. Ratis takes a log
 * whose newest file is gone for a shorter one, and votes with it; here the note says that a file is
 * missing.
 *
 * <p>A file that is not a second old may not be noted yet. Nor is one without committed entries,
 * which a new leader may legitimately truncate away.
 */
final class NewestSegments {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long NONE = -1;

  private final Path marks;

  /** What became of the last look at each group; guarded by this. */
  private final Map<RaftGroupId, Looked> looked = new HashMap<>();

  /** The last look: at which log index, when, and what was noted. */
  private record Looked(long logIndex, long nanos, long noted) {}

  /**
   * Notes under a directory.
   *
   * @param marks which
   */
  NewestSegments(Path marks) {
    this.marks = marks;
  }

  /**
   * Looks at a group that is open, unless nothing was committed since or the last look was just
   * now. Writes to the disk, and takes as long as that does.
   *
   * @param division the group
   * @param home its directory
   * @param nowNanos the monotonic time
   */
  synchronized void look(RaftServer.Division division, Path home, long nowNanos)
      throws IOException {
    RaftGroupId id = division.getMemberId().getGroupId();
    long index = division.getRaftLog().getLastCommittedIndex();
    Looked before = looked.get(id);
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
    looked.put(id, new Looked(index, nowNanos, noted));
  }

  /**
   * What is missing of a group's log that is not open.
   *
   * @param id the group
   * @param home its directory
   * @return the newest file, if it is gone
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

  /** A group was deleted; a look that comes later finds no file of it, and notes none. */
  synchronized void forget(RaftGroupId id) throws IOException {
    looked.remove(id);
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
