package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.machine.CatalogMachine;
import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.machine.ReplicaHost;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which storage events are reported to a node by the partition and catalog state machines.
 */
@Tag("slow")
final class StorageHooksTest {
  private final List<Long> truncations = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();

  /** A host that leaves a failed replica open, unlike a real node. */
  private final ReplicaHost host =
      new ReplicaHost() {
        @Override
        public Executor readers() {
          return Runnable::run;
        }

        @Override
        public CompletableFuture<Boolean> stillLeads(RaftServer.Division division) {
          return CompletableFuture.completedFuture(false);
        }

        @Override
        public void topicChanged(Topic topic) {}

        @Override
        public void logFailed(RaftGroupId group, Throwable cause) {
          failures.add(cause);
        }

        @Override
        public void beforeTruncation(RaftGroupId group, long index) {
          truncations.add(index);
        }
      };

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAnnounceATruncation(boolean catalog, @TempDir Path root) throws Exception {
    try (ScriptedGroup group = new ScriptedGroup(root)) {
      start(group, catalog);
      assertThat(group.send(1, entries(1, 0, 0, 5)).get()).isEqualTo(4);

      assertThat(group.send(1, entries(2, 1, 3, 4)).get()).isEqualTo(3);

      assertThat(truncations).containsExactly(3L);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAcknowledgeNothingInATermThatWasNotStored(boolean catalog, @TempDir Path root)
      throws Exception {
    try (ScriptedGroup group = new ScriptedGroup(root)) {
      Path home = start(group, catalog).getRaftStorage().getStorageDir().getRoot().toPath();
      assertThat(group.send(1, entries(1, 0, 0, 1)).get()).isZero();
      Files.createDirectory(VoteFile.in(home).resolveSibling("raft-meta.new"));

      assertThat(group.send(1, entries(2, 1, 1, 2)).get()).isNegative();
      // Ratis has adopted the term by now, and does not try to store it again.
      assertThat(group.send(1, entries(2, 1, 1, 2)).get()).isNegative();

      assertThat(failures).singleElement().asString().contains("can't store term 2");
    }
  }

  private RaftServer.Division start(ScriptedGroup group, boolean catalog) throws IOException {
    return group.start(
        1, catalog ? new CatalogMachine(host, Set.of()) : new PartitionMachine(host), 1, 2, 3);
  }
}
