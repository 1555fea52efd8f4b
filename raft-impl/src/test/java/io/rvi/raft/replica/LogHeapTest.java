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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(strings = {"16KiB", "16MiB"})
  void shouldCountEveryEntryAlikeAndGiveAFollowerItsMargin(String segment) throws IOException {
    int entries = ROOM_BYTES / LogHeap.INDEXED_BYTES;
    try (var partition = new ScriptedPartition(root, Map.of(SEGMENT, segment))) {
      // The log starts with one entry.
      assertThat(isFullAfter(partition, entries - 1)).isFalse();
      assertThat(isFullAfter(partition, 1)).isTrue();
      assertThat(heap.refusalAsFollower()).isEmpty();

      assertThat(isFullAfter(partition, entries / 10)).isTrue();
      assertThat(heap.refusalAsFollower()).isPresent();
    }
  }

  private boolean isFullAfter(ScriptedPartition partition, int entries) throws IOException {
    partition.appendSmallest(entries);
    heap.update(List.of(partition.replica()));
    return heap.refusalAsLeader().isPresent();
  }
}
