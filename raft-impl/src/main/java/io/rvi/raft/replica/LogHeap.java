package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node's logs from filling the heap. Every retained log entry has an index entry on the
 * heap.
 *
 * <p>This class counts entries instead of asking the garbage collector, whose figures include
 * garbage. The limit is therefore the same in every run and after a restart. Thread-safe.
 */
public final class LogHeap {
  /**
   * The heap bytes of an entry in the packed index and the state machine's index together. This is
   * {@code LogIndexBench}'s figure, rounded up.
   */
  public static final int INDEXED_BYTES = 40;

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

  private final NodeId node;
  private final long heapBytes;
  private final long bytesMax;
  private long ownEntries;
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

  /**
   * Counts the entries of the node's open replicas. A node that is stopping passes an empty list.
   */
  public synchronized void update(List<RaftServer.Division> open) {
    long entries = 0;
    for (RaftServer.Division replica : open) {
      RaftLog log = replica.getRaftLog();
      entries += log.getFlushIndex() - log.getSnapshotIndex();
    }
    ENTRIES_IN_JVM.addAndGet(entries - ownEntries);
    ownEntries = entries;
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
    if (ENTRIES_IN_JVM.get() * INDEXED_BYTES < limitBytes) {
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
            bytesMax / INDEXED_BYTES));
  }
}
