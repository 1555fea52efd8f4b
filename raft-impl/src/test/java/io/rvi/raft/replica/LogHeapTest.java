package io.rvi.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.ScriptedPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the entries of a real log count against the heap. */
@Tag("slow")
final class LogHeapTest {
  private static final String SEGMENT = "raft.server.log.segment.size.max";

  /** The logs may take an eighth of so small a heap. */
  private static final int ROOM_BYTES = 1 << 20;

  /** A segment of 16 KiB holds about 200 entries. */
  private static final Map<String, String> SMALL_SEGMENTS = Map.of(SEGMENT, "16KiB");

  private final LogHeap heap = new LogHeap(new NodeId(1), 8 * ROOM_BYTES);

  @TempDir private Path root;

  @AfterEach
  void stopCounting() {
    heap.update(List.of());
  }

  @Test
  void shouldNameRetentionAndTakeAppendsAgainOnceItHasPurgedTheLog() throws IOException {
    try (var partition = new ScriptedPartition(root, SMALL_SEGMENTS)) {
      assertThat(isFullAfter(partition, ROOM_BYTES / LogHeap.INDEXED_BYTES / 2)).isFalse();
      assertThat(isFullAfter(partition, ROOM_BYTES / LogHeap.INDEXED_BYTES / 2)).isTrue();
      String refusal = heap.refusalAsLeader().orElseThrow();
      assertThat(refusal).contains("-Xmx", "log.retention.bytes");

      partition.restart();
      assertThat(isFullAfter(partition, 0)).isTrue();
      assertThat(heap.refusalAsLeader()).contains(refusal);

      partition.commitInNewTerm();
      partition.retain(10);
      assertThat(isFullAfter(partition, 0)).isFalse();
    }
  }

  @Test
  void shouldCountAnOpenSegmentAsCachedAndGiveAFollowerItsMargin() throws IOException {
    try (var partition = new ScriptedPartition(root, Map.of(SEGMENT, "16MiB"))) {
      assertOnlyCachedEntriesFit(partition);
      assertThat(heap.refusalAsFollower()).isEmpty();

      assertThat(isFullAfter(partition, ROOM_BYTES / LogHeap.CACHED_BYTES / 10)).isTrue();
      assertThat(heap.refusalAsFollower()).isPresent();
    }
  }

  @Test
  void shouldCountAnEvictedSegmentThatAReplayWouldLoadAgain() throws IOException {
    try (var partition = new ScriptedPartition(root, Map.of(SEGMENT, "16MiB"))) {
      assertOnlyCachedEntriesFit(partition);
      for (int rolls = 0; rolls < 5; rolls++) {
        partition.commitInNewTerm();
      }

      assertThat(isFullAfter(partition, 0)).isTrue();
    }
  }

  @Test
  void shouldCountAsManySegmentsAsTheCacheMayHold() throws IOException {
    var settings = Map.of(SEGMENT, "16KiB", "raft.server.log.segment.cache.num.max", "20");
    try (var partition = new ScriptedPartition(root, settings)) {
      assertOnlyCachedEntriesFit(partition);
    }
  }

  private void assertOnlyCachedEntriesFit(ScriptedPartition partition) throws IOException {
    // The log starts with one entry.
    assertThat(isFullAfter(partition, ROOM_BYTES / LogHeap.CACHED_BYTES - 1)).isFalse();
    assertThat(isFullAfter(partition, 1)).isTrue();
  }

  private boolean isFullAfter(ScriptedPartition partition, int entries) throws IOException {
    partition.appendSmallest(entries);
    heap.update(List.of(partition.replica()));
    return heap.refusalAsLeader().isPresent();
  }
}
