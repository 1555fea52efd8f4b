package io.rvi.raft.node.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.Fakes;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

/** Tests that only the entries that a log retains count against the heap. */
final class LogHeapTest {
  @Test
  void shouldNameRetentionAndTakeAppendsAgainOnceItHasPurgedTheLog() {
    LogHeap heap = new LogHeap(new NodeId(1), 512 << 20);
    try {
      heap.update(List.of(replica(-1, 1_000_000)));
      assertThat(heap.refusalAsLeader().orElseThrow()).contains("-Xmx", "log.retention.bytes");

      heap.update(List.of(replica(900_000, 1_000_000)));
      assertThat(heap.refusalAsLeader()).isEmpty();
    } finally {
      heap.update(List.of());
    }
  }

  private static RaftServer.Division replica(long snapshotIndex, long flushIndex) {
    RaftLog log =
        Fakes.answering(
            RaftLog.class, Map.of("getSnapshotIndex", snapshotIndex, "getFlushIndex", flushIndex));
    return Fakes.answering(RaftServer.Division.class, Map.of("getRaftLog", log));
  }
}
