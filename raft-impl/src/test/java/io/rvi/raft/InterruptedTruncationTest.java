package io.rvi.raft;

import static io.rvi.raft.DroppedMessages.drop;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.StoredGroups;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a deposed leader that crashes while it removes its uncommitted entries. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "other watch services miss short-lived files")
final class InterruptedTruncationTest {
  private static final NodeId DEPOSED = new NodeId(1);
  private static final int RECORD_BYTES = 30_000;
  private static final int TAIL = 8;

  @AfterEach
  void restoreMessages() {
    DroppedMessages.dropNone();
  }

  @Test
  void shouldStartAfterACrashAtAnyStepOfATruncation(@TempDir Path copies) throws Exception {
    try (ContractCluster cluster =
        EmbeddedClusters.of(new RaftBackend())
            .create(
                3,
                Map.of("request.deadline", "30s", "raft.server.log.segment.size.max", "64KiB"))) {
      // given an uncommitted tail of several segments, and the name of the marker file that
      // exists while a real truncation of that tail is in progress
      LogClient client = cluster.connect("client", Map.of());
      crashWithATail(cluster, client);
      Path home = StoredGroups.home(cluster.dataDir(DEPOSED), "t");
      DataDirs.copyTree(home, copies.resolve("before"));
      assertThat(client.open("t", 0).append(new byte[1]).get().offset()).isEqualTo(1);
      Path marker = truncateAndFindTheMarker(cluster, client, home);
      List<SegmentFile> before = SegmentFile.of(copies.resolve("before"));
      int shortened = 0;
      while (Files.exists(
          home.resolve("current").resolve(before.get(shortened).path().getFileName()))) {
        shortened++;
      }
      Path renamed = SegmentFile.of(home).get(shortened).path();
      byte[] kept = Files.readAllBytes(renamed);

      for (int steps = 0; steps <= 4; steps++) {
        // when the node has crashed partway through Ratis's truncation
        cluster.kill(DEPOSED);
        DataDirs.deleteTree(home);
        DataDirs.copyTree(copies.resolve("before"), home);
        Files.deleteIfExists(cluster.dataDir(DEPOSED).resolve("marks").resolve(home.getFileName()));
        Files.createFile(marker);
        List<SegmentFile> files = SegmentFile.of(home);
        int deleted = steps < 2 ? steps : files.size() - shortened - 1;
        for (SegmentFile file : files.subList(shortened + 1, shortened + 1 + deleted)) {
          Files.delete(file.path());
        }
        if (steps == 3) {
          Files.write(files.get(shortened).path(), kept);
        } else if (steps == 4) {
          // A power loss has kept the new name, but not the new length.
          Files.move(files.get(shortened).path(), renamed);
        }
        cluster.start(DEPOSED);

        // then
        awaitCaughtUp(client);
        assertThat(marker).doesNotExist();
      }
    }
  }

  private static void crashWithATail(ContractCluster cluster, LogClient client) throws Exception {
    client.createTopic("t", 1, 3).get();
    client.transferLeadership("t", 0, DEPOSED).get();
    try (LogClient abandoned =
        cluster.connect(
            "abandoned", Map.of("batchBytes", "1B", "inFlight", String.valueOf(TAIL)))) {
      abandoned.open("t", 0).append(new byte[1]).get();
      drop((from, to) -> true);
      for (int i = 0; i < TAIL; i++) {
        var unused = abandoned.open("t", 0).append(new byte[RECORD_BYTES]);
      }
      await(
          "the tail to be logged",
          () -> describe(client).replicaStates().stream().anyMatch(state -> state.logEnd() > TAIL));
    }
    cluster.kill(DEPOSED);
    DroppedMessages.dropNone();
  }

  private static Path truncateAndFindTheMarker(ContractCluster cluster, LogClient client, Path home)
      throws Exception {
    Path current = home.resolve("current");
    List<String> markers = new ArrayList<>();
    try (WatchService watcher = current.getFileSystem().newWatchService()) {
      WatchKey key = current.register(watcher, StandardWatchEventKinds.ENTRY_DELETE);
      cluster.start(DEPOSED);
      awaitCaughtUp(client);
      await(
          "a marker to have come and gone",
          () ->
              markers.addAll(
                  key.pollEvents().stream()
                      .map(event -> String.valueOf(event.context()))
                      .filter(name -> name.startsWith("truncating"))
                      .toList()));
    }
    return current.resolve(markers.get(0));
  }

  private static void awaitCaughtUp(LogClient client) {
    await(
        "the deposed leader to catch up",
        () ->
            describe(client).replicaStates().stream()
                .anyMatch(state -> state.node().equals(DEPOSED) && state.highWatermark() == 2));
  }

  private static TopicDescription.Partition describe(LogClient client) {
    return client.describe("t").join().partitions().get(0);
  }
}
