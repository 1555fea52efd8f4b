package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.ratis.ReplicaCaches;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node's logs from filling the heap. Every retained log entry has an index entry on the
 * heap, and takes much more while its segment is open or cached.
 *
 * <p>This class counts entries instead of asking the garbage collector, whose figures include
 * garbage. The limit is therefore the same in every run and after a restart. Thread-safe.
 */
public final class LogHeap {
  /**
   * The heap bytes of an entry in the packed index and the state machine's index together. This and
   * {@link #CACHED_BYTES} are {@code LogIndexBench}'s figures, rounded up.
   */
  static final int INDEXED_BYTES = 40;

  /** The heap bytes of an entry of an open or cached segment, beyond its size on the disk. */
  public static final int CACHED_BYTES = 440;

  /** The least that a segment holds for an entry beside its record: two headers and a checksum. */
  private static final int STORED_OVERHEAD_BYTES = 64;

  private static final Logger LOG = LoggerFactory.getLogger(LogHeap.class);

  /** The heap that a node with empty logs needs. */
  private static final long RESERVED_BYTES = 16 << 20;

  /**
   * The ratio of a follower's limit to a leader's limit. A follower tells its leader when it
   * reaches the lower one, and the margin takes the entries that the leader has logged by then.
   * Otherwise their appends would have an unknown outcome.
   */
  private static final double FOLLOWER_MARGIN = 1.1;

  /**
   * The number of log entries on all nodes in this JVM. They are counted together because embedded
   * nodes share one heap.
   */
  private static final AtomicLong ENTRIES_IN_JVM = new AtomicLong();

  /** The heap bytes that those entries can take. */
  private static final AtomicLong BYTES_IN_JVM = new AtomicLong();

  private final NodeId node;
  private final long heapBytes;
  private final long bytesMax;
  private long ownEntries;
  private long ownBytes;
  private boolean wasFull;

  /**
   * Derives the limit from the heap size. The logs may use two thirds of the heap beyond {@code
   * RESERVED_BYTES}. Two thirds is the old generation's usual share.
   */
  public LogHeap(NodeId node, long heapBytes) {
    this.node = node;
    this.heapBytes = heapBytes;
    this.bytesMax = Math.max(heapBytes / 8, (heapBytes - RESERVED_BYTES) / 3 * 2);
  }

  /** Returns the most that {@link #update} will count for the logs of a planned load. */
  public static long plannedBytes(
      Settings settings, long heapBytes, int partitions, long entries, int recordBytes) {
    // Partitions are opened one by one, and each keeps the segment size of that time.
    long segmentBytes =
        IntStream.rangeClosed(1, partitions)
            .mapToLong(open -> RatisProperties.segmentBytes(settings, heapBytes, open))
            .sum();
    long segmentEntries = partitions + segmentBytes / (recordBytes + STORED_OVERHEAD_BYTES);
    long segments = ReplicaCaches.segmentsInMemory(settings.get(RaftSettings.CACHED_SEGMENTS));
    return bytes(entries, Math.min(entries, segments * segmentEntries));
  }

  private static long bytes(long entries, long cached) {
    return cached * CACHED_BYTES + (entries - cached) * INDEXED_BYTES;
  }

  /**
   * Counts the entries of the node's open replicas. A node that is stopping passes an empty list.
   */
  public synchronized void update(List<RaftServer.Division> open) {
    long entries = 0;
    long bytes = 0;
    for (RaftServer.Division replica : open) {
      RaftLog log = replica.getRaftLog();
      long retained = log.getFlushIndex() - log.getSnapshotIndex();
      long cached = ReplicaCaches.cachedEntriesMax(replica, retained);
      entries += retained;
      bytes += bytes(retained, cached);
    }
    ENTRIES_IN_JVM.addAndGet(entries - ownEntries);
    BYTES_IN_JVM.addAndGet(bytes - ownBytes);
    ownEntries = entries;
    ownBytes = bytes;
    Optional<String> refusal = refusalAsLeader();
    if (!wasFull) {
      refusal.ifPresent(LOG::warn);
    }
    wasFull = refusal.isPresent();
  }

  /**
   * Returns why the node refuses records from clients, with the remedy, or empty if it accepts
   * them.
   */
  public Optional<String> refusalAsLeader() {
    return refusalFrom(bytesMax);
  }

  /**
   * Returns why the node refuses records from a leader, or empty if it accepts them. A follower
   * needs this check because its leader goes on for as long as a majority has room.
   */
  public Optional<String> refusalAsFollower() {
    return refusalFrom((long) (bytesMax * FOLLOWER_MARGIN));
  }

  private Optional<String> refusalFrom(long limitBytes) {
    long bytes = BYTES_IN_JVM.get();
    if (bytes < limitBytes) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%s refuses appends, because its heap of %d MiB has room for only %,d log entries;"
                + " restart it with a larger heap (-Xmx, or nodeHeap in a run), or with a"
                + " log.retention.bytes or log.retention.ms that keeps fewer",
            node,
            heapBytes >> 20,
            Math.round((double) ENTRIES_IN_JVM.get() * bytesMax / bytes)));
  }
}
