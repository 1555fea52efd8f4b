package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.ratis.RoutineAppends;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which appends a real follower may handle on its network thread. */
final class RoutineAppendTest {
  @TempDir private Path root;

  @Test
  void shouldAdmitOnlyAppendsForWhichRatisNeedNotWait() throws Exception {
    Disk disk = new Disk();
    try (ScriptedGroup group = new ScriptedGroup(root)) {
      RaftServer.Division follower = group.start(1, disk, 1, 2, 3);
      assertThat(isRoutine(follower, 0, 0, 1)).as("the leader's first message").isFalse();
      assertThat(group.send(1, entries(1, 0, 0, 2)).get()).isEqualTo(1);

      assertThat(isRoutine(follower, 1, 2, 3)).as("the next entry").isTrue();
      assertThat(isRoutine(follower, 1, 2, 2)).as("a heartbeat").isTrue();
      assertThat(isRoutine(follower, 2, 2, 3)).as("a later term").isFalse();
      assertThat(isRoutine(follower, 1, 1, 3)).as("an overlap").isFalse();
      assertThat(routine(follower).test(follower, entries(1, 0, 2, 2).build()))
          .as("a conflict")
          .isFalse();
      assertThat(isRoutine(follower, 1, 2, 1_000)).as("many entries").isFalse();
      assertThat(routine(follower).test(follower, RaftClientRequestProto.getDefaultInstance()))
          .as("a client's append")
          .isFalse();

      disk.flush = new CompletableFuture<>();
      try {
        var unused = group.send(1, entries(1, 1, 2, 3));
        Waits.await("one unwritten entry", () -> follower.getRaftLog().getNextIndex() == 3);
        unused = group.send(1, entries(1, 1, 3, 50));
        Waits.await("a backlog", () -> follower.getRaftLog().getNextIndex() == 50);
        assertThat(isRoutine(follower, 1, 50, 51)).as("behind a stalled disk").isFalse();
      } finally {
        disk.flush.complete(null);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"raft.server.log.queue.byte-limit, 4MiB", "raft.server.log.queue.element-limit, 6"})
  void shouldAdmitNoMoreEntriesThanAreSureToFitInTheQueue(String key, String limit)
      throws Exception {
    try (ScriptedGroup group = new ScriptedGroup(root)) {
      group.set(key, limit);
      RaftServer.Division follower = group.start(1, 1, 2, 3);
      assertThat(group.send(1, entries(1, 0, 0, 1)).get()).isZero();

      assertThat(isRoutine(follower, 1, 1, 2)).isTrue();
      assertThat(isRoutine(follower, 1, 1, 4)).isFalse();
    }
  }

  private static RoutineAppends routine(RaftServer.Division replica) {
    return new RoutineAppends(replica.getRaftServer().getProperties());
  }

  private static boolean isRoutine(RaftServer.Division follower, long term, long first, long end) {
    return routine(follower).test(follower, entries(term, 1, first, end).build());
  }
}
