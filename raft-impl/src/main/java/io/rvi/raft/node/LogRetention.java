package io.rvi.raft.node;

import io.rvi.common.RetentionLimits;
import io.rvi.raft.election.UnreadableLogs;
import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Deletes the oldest segments of a node's partitions once they are past retention. Each replica
 * decides for itself, so a leader does not wait for its followers. If no retention limit is set,
 * this class starts no thread.
 */
final class LogRetention {
  private static final long PERIOD_MS = 500;

  /**
   * The maximum number of segments that one round deletes from a partition, so that one long log
   * delays neither the other partitions nor a shutdown.
   */
  private static final int SEGMENTS_MAX = 16;

  private static final long CLOSE_MAX_S = 1;

  private final Optional<RetentionLimits> limits;
  private final LocalReplicas localReplicas;
  private final UnreadableLogs unreadable;
  private final Repairs repairs;
  private final ScheduledThreadPoolExecutor thread;

  /** The deletions that failed in the last round. Used only on the retention thread. */
  private Set<String> blocked = Set.of();

  /**
   * A segment as retention sees it.
   *
   * @param bytes its size, without any preallocated space
   * @param ageMs the time since its file was last written
   */
  record Segment(SegmentFile file, long bytes, long ageMs) {}

  LogRetention(
      NodeSpec spec, LocalReplicas localReplicas, UnreadableLogs unreadable, Repairs repairs) {
    this.limits = RetentionLimits.of(spec.settings());
    this.localReplicas = localReplicas;
    this.unreadable = unreadable;
    this.repairs = repairs;
    this.thread = Timers.create(spec.id(), "retention");
  }

  void start() {
    if (limits.isPresent()) {
      var unused =
          thread.scheduleWithFixedDelay(this::poll, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Stops the retention thread without interrupting it, because Ratis closes a replica whose purge
   * is interrupted.
   */
  void close() {
    thread.shutdown();
    try {
      var unused = thread.awaitTermination(CLOSE_MAX_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the oldest segments that are past retention and whose entries are all applied, and
   * therefore committed. The result ends at the first gap, because a directory listing can miss a
   * file that is being renamed.
   *
   * @param segments the segments in index order; the last one is always kept
   * @param firstIndex the first index after the snapshot
   */
  static List<SegmentFile> expired(
      RetentionLimits limits, List<Segment> segments, long firstIndex, long appliedIndex) {
    long bytesLeft = segments.stream().mapToLong(Segment::bytes).sum();
    long next = firstIndex;
    List<SegmentFile> expired = new ArrayList<>();
    for (int i = 0; i < Math.min(SEGMENTS_MAX, segments.size() - 1); i++) {
      Segment oldest = segments.get(i);
      long last = oldest.file().lastIndex().orElse(Long.MAX_VALUE);
      bytesLeft -= oldest.bytes();
      if (oldest.file().firstIndex() != next
          || last > appliedIndex
          || !limits.isExpired(oldest.ageMs(), bytesLeft)) {
        break;
      }
      expired.add(oldest.file());
      next = last + 1;
    }
    return expired;
  }

  /**
   * Runs a round of deletions, and repeats it at once while a partition has a backlog, so that
   * deletion keeps up with any append rate.
   */
  private void poll() {
    boolean hasBacklog = true;
    while (hasBacklog && !thread.isShutdown()) {
      Set<String> stillBlocked = new HashSet<>();
      hasBacklog = false;
      try {
        for (RaftServer.Division replica : localReplicas.open()) {
          hasBacklog |= tryToPurge(replica, stillBlocked);
        }
      } catch (RuntimeException | OutOfMemoryError e) {
        // An uncaught exception would cancel all later rounds.
        block("deleting old records", e, stillBlocked);
      }
      blocked.stream().filter(repair -> !stillBlocked.contains(repair)).forEach(repairs::clear);
      blocked = stillBlocked;
    }
  }

  /**
   * Deletes a replica's expired segments. Returns true if the per-round limit was reached, in which
   * case more expired segments may remain.
   */
  private boolean tryToPurge(RaftServer.Division replica, Set<String> stillBlocked) {
    RaftGroupId group = replica.getMemberId().getGroupId();
    try {
      return !thread.isShutdown()
          && replica.getStateMachine() instanceof PartitionMachine machine
          && !unreadable.contains(group)
          && purge(replica, machine);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      block("deleting old records of " + localReplicas.name(group), e, stillBlocked);
      return false;
    }
  }

  private void block(String repair, Throwable cause, Set<String> stillBlocked) {
    repairs.blocked(repair, cause + "; check the disk and its free space", System.nanoTime());
    stillBlocked.add(repair);
  }

  private boolean purge(RaftServer.Division replica, PartitionMachine machine) throws IOException {
    long first = SnapshotStore.of(replica).index() + 1;
    // Read the applied index before listing the files, because only applied entries are safe from
    // truncation.
    long applied = replica.getInfo().getLastAppliedIndex();
    List<SegmentFile> expired =
        expired(limits.orElseThrow(), segments(replica, first), first, applied);
    if (!expired.isEmpty()) {
      machine.purge(expired, replica);
    }
    return expired.size() == SEGMENTS_MAX && SnapshotStore.of(replica).index() >= first;
  }

  private List<Segment> segments(RaftServer.Division replica, long firstIndex) throws IOException {
    long preallocated =
        RaftServerConfigKeys.Log.preallocatedSize(replica.getRaftServer().getProperties())
            .getSize();
    List<Segment> segments = new ArrayList<>();
    for (SegmentFile file : SegmentFile.of(localReplicas.home(replica.getGroup().getGroupId()))) {
      if (file.firstIndex() < firstIndex) {
        continue;
      }
      try {
        BasicFileAttributes stat = Files.readAttributes(file.path(), BasicFileAttributes.class);
        long bytes = file.lastIndex().isPresent() ? stat.size() : stat.size() - preallocated;
        long ageMs = System.currentTimeMillis() - stat.lastModifiedTime().toMillis();
        segments.add(new Segment(file, Math.max(0, bytes), ageMs));
      } catch (NoSuchFileException renamed) {
        break; // Omitting the remaining segments only delays a deletion.
      }
    }
    return segments;
  }
}
