package io.rvi.raft.ratis;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Bounds the written entries that all logs of a node keep in memory. The oldest leave first,
 * whoever still needs them, so neither the number of partitions nor a lagging follower adds to the
 * heap. Thread-safe.
 */
final class EntryCache {
  /** The heap that a cached entry takes beyond its size on the disk, rounded up. */
  private static final int OVERHEAD_BYTES = 440;

  private static final Map<RaftServer, EntryCache> OF_NODES = new WeakHashMap<>();

  private final long bytesMax;
  private final Queue<Slot> oldestFirst = new ArrayDeque<>();
  private long bytes;

  /** An entry's place in its segment's map. */
  record Slot(Map<TermIndex, ?> entries, TermIndex key, int storedBytes) {
    long heapBytes() {
      return (long) storedBytes + OVERHEAD_BYTES;
    }
  }

  private EntryCache(RaftProperties properties) {
    long segments =
        RaftServerConfigKeys.Log.segmentCacheNumMax(properties)
            * RaftServerConfigKeys.Log.segmentSizeMax(properties).getSize();
    this.bytesMax =
        Math.min(segments, RaftServerConfigKeys.Log.segmentCacheSizeMax(properties).getSize());
  }

  static synchronized EntryCache of(RaftServer node) {
    return OF_NODES.computeIfAbsent(node, first -> new EntryCache(first.getProperties()));
  }

  /** Takes charge of an entry that can be read from its file. */
  synchronized void add(Slot written) {
    oldestFirst.add(written);
    bytes += written.heapBytes();
    while (bytes > bytesMax) {
      Slot oldest = oldestFirst.remove();
      bytes -= oldest.heapBytes();
      oldest.entries().remove(oldest.key());
    }
  }
}
