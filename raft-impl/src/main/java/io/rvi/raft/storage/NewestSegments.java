package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * Records the first index of each group's newest log segment in a small marker file. If that
 * segment is lost, Ratis sees a valid, shorter log, and the replica would vote as if it had never
 * held the lost entries. The marker reveals the loss.
 *
 * <p>The marker advances at most once a second, so it can lag behind the log. It only ever points
 * to a segment that has committed entries. Without fsync, a power loss can destroy even committed
 * entries, and Ratis deletes a segment that is left empty. The marker is moved back before that
 * deletion, so that <b>it never points to a segment that Ratis has deleted</b>, unless the snapshot
 * replaces that segment.
 */
public final class NewestSegments {
  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long NONE = -1;

  private final Path marks;

  /** The result of the last check of each group; guarded by this. */
  private final Map<RaftGroupId, Check> lastChecks = new HashMap<>();

  /** The index in each open group's marker file. Written under this object's lock. */
  private final Map<RaftGroupId, Long> marked = new ConcurrentHashMap<>();

  /** The commit index and the time at a check. */
  private record Check(long logIndex, long nanos) {}

  /** Creates an instance that keeps its marker files in the directory {@code marks}. */
  public NewestSegments(Path marks) {
    this.marks = marks;
  }

  /**
   * Updates a running group's marker, unless nothing was committed since the last check or that
   * check was less than a second ago. May block on the disk.
   *
   * @param home the group's directory
   * @param nowNanos the monotonic time
   */
  public synchronized void update(RaftServer.Division division, Path home, long nowNanos)
      throws IOException {
    RaftGroupId id = division.getMemberId().getGroupId();
    long index = division.getRaftLog().getLastCommittedIndex();
    Check before = lastChecks.get(id);
    if (before != null
        && (before.logIndex() == index || nowNanos - before.nanos() < PERIOD_NANOS)) {
      return;
    }
    long newest = newest(home, index);
    if (newest > marked.getOrDefault(id, NONE)) {
      // Make the segment's directory entry durable first.
      DurableFiles.force(home.resolve("current"));
      write(id, newest);
    }
    lastChecks.put(id, new Check(index, nowNanos));
  }

  private synchronized void write(RaftGroupId id, long firstIndex) throws IOException {
    MetadataFile.replace(file(id), firstIndex + "\n");
    marked.put(id, firstIndex);
  }

  /**
   * Reports damage if a closed group's log ends before the segment that its marker names.
   *
   * @param home the group's directory
   */
  public Optional<LogDamage> missing(RaftGroupId id, Path home) throws IOException {
    long noted = read(id);
    return newest(home, Long.MAX_VALUE) >= noted || RetainedLog.read(home).firstIndex() > noted
        ? Optional.empty()
        : Optional.of(
            new LogDamage(
                SegmentFile.inProgress(home, noted).path(),
                noted,
                "the newest segment of the log is missing"));
  }

  /** Moves a closed group's marker out of the files that a power loss has cut off from its log. */
  public synchronized void beforeRecovery(RaftGroupId id, Path home) throws IOException {
    List<SegmentFile> lost = RetainedLog.read(home).lost();
    if (!lost.isEmpty()) {
      marked.put(id, read(id));
      beforeTruncation(id, home, lost.get(0).firstIndex());
    }
  }

  /**
   * Loads a group's marker. If the marker points to the newest segment and that segment is empty,
   * moves the marker back. Must be called before the log is opened, because Ratis deletes such a
   * segment.
   */
  public synchronized void beforeOpening(RaftGroupId id, Path home) throws IOException {
    long noted = read(id);
    marked.put(id, noted);
    List<SegmentFile> files = SegmentFile.of(home);
    if (!files.isEmpty()) {
      SegmentFile newest = files.get(files.size() - 1);
      if (newest.firstIndex() == noted && SegmentScanner.open(newest).next().isEmpty()) {
        beforeTruncation(id, home, noted);
      }
    }
  }

  /**
   * Moves the marker back if its segment is about to be removed. Must be called before the entries
   * from {@code index} on are removed. Blocks on the disk only if committed entries are removed.
   */
  public void beforeTruncation(RaftGroupId id, Path home, long index) throws IOException {
    if (marked.getOrDefault(id, NONE) >= index) {
      forget(id); // Deleting the marker works even on a full disk.
      long remaining = newest(home, index - 1);
      if (remaining != NONE) {
        write(id, remaining);
      }
    }
  }

  /**
   * Removes a group's marker. If the group has no segments left, later checks do not recreate the
   * marker.
   */
  public synchronized void forget(RaftGroupId id) throws IOException {
    lastChecks.remove(id);
    marked.remove(id);
    if (Files.deleteIfExists(file(id))) {
      DurableFiles.force(marks);
    }
  }

  private long read(RaftGroupId id) throws IOException {
    Path file = file(id);
    return Files.exists(file) ? Long.parseLong(MetadataFile.MARK.read(file).strip()) : NONE;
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
