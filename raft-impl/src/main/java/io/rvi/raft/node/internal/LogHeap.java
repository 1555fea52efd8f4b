package io.rvi.raft.node.internal;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node's logs from filling the heap, where every retained entry stays indexed.
 *
 * <p>It counts entries instead of asking the garbage collector, whose figures include garbage. The
 * limit is therefore the same in every run and after a restart. Thread-safe.
 */
public final class LogHeap {
  /** The upper end of what the indexes of Ratis and of the state machine were measured to take. */
  public static final int BYTES_PER_ENTRY = 440;

  private static final Logger LOG = LoggerFactory.getLogger(LogHeap.class);

  /** What a node with empty logs needs. */
  private static final long RESERVED_BYTES = 16 << 20;

  /**
   * A follower must accept all that a leader with the same heap has logged, or reads would stop.
   */
  private static final double FOLLOWER_MARGIN = 1.1;

  /** Embedded nodes share one heap. */
  private static final AtomicLong ENTRIES_IN_JVM = new AtomicLong();

  private final long entriesMax;
  private final String reason;
  private long ownEntries;
  private boolean wasFull;

  /** The logs may take the old generation's usual share of the heap, which is two thirds. */
  public LogHeap(NodeId node, long heapBytes) {
    this.entriesMax =
        Math.max(heapBytes / 8, (heapBytes - RESERVED_BYTES) / 3 * 2) / BYTES_PER_ENTRY;
    this.reason =
        String.format(
            Locale.ROOT,
            "%s refuses appends, because its heap of %d MiB has room for only %,d log entries;"
                + " restart it with a larger heap (-Xmx, or nodeHeap in a run), or with a"
                + " log.retention.bytes or log.retention.ms that keeps fewer",
            node,
            heapBytes >> 20,
            entriesMax);
  }

  /** Counts the entries of the node's open replicas; a node that stops passes none. */
  public synchronized void update(List<RaftServer.Division> open) {
    long entries =
        open.stream()
            .map(RaftServer.Division::getRaftLog)
            .mapToLong(log -> log.getFlushIndex() - log.getSnapshotIndex())
            .sum();
    boolean isFull = ENTRIES_IN_JVM.addAndGet(entries - ownEntries) >= entriesMax;
    if (isFull && !wasFull) {
      LOG.warn(reason);
    }
    ownEntries = entries;
    wasFull = isFull;
  }

  /** Why the node takes no records from clients, with the remedy; empty if it does. */
  public Optional<String> refusalAsLeader() {
    return ENTRIES_IN_JVM.get() >= entriesMax ? Optional.of(reason) : Optional.empty();
  }

  /** The same for records from a leader, which may have a larger heap or fewer replicas. */
  public Optional<String> refusalAsFollower() {
    return ENTRIES_IN_JVM.get() >= entriesMax * FOLLOWER_MARGIN
        ? Optional.of(reason)
        : Optional.empty();
  }
}
