package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.replica.TestGroups;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the close of a log that still has Ratis's eviction thread, as one that is opening does. */
@Tag("slow")
final class LogCloseTest {
  private static final int ENTRIES = 3;

  @Test
  void shouldEndTheEvictionThreadBeforeTakingTheLockOfTheLog(@TempDir Path root) throws Exception {
    Set<Thread> earlier = evictionThreads();
    try (var group = new ScriptedGroup(root)) {
      group.set("flush", "none");
      RaftServer.Division replica = group.start(1, 1, 2, 3);
      assertThat(group.send(1, entries(1, 1, 0, ENTRIES)).join()).isEqualTo(ENTRIES - 1);
      Set<Thread> evicting = evictionThreads();
      evicting.removeAll(earlier);
      assertThat(evicting).hasSize(1);

      // A close that waited for the thread under this lock could deadlock with it.
      CompletableFuture<Void> closed;
      AutoCloseableLock lock = ((RaftLogBase) replica.getRaftLog()).writeLock();
      try (lock) {
        closed = CompletableFuture.runAsync(() -> TestGroups.close(List.of(replica)));
        await("the eviction thread to end", () -> evicting.stream().noneMatch(Thread::isAlive));
      }
      closed.join();

      assertThat(group.start(1, 1, 2, 3).getRaftLog().getNextIndex()).isEqualTo(ENTRIES);
    }
  }

  private static Set<Thread> evictionThreads() {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeIf(thread -> !thread.getName().contains("-cacheEviction"));
    return threads;
  }
}
