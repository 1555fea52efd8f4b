package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.wire.Names;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Disturbs many partitions under load, and then checks every record. */
@Tag("slow")
final class LoadedPartitionsTest {
  private static final int PARTITIONS = 48;
  private static final int RECORD_BYTES = 1_000;
  private static final int TRANSFERS = 144;

  /** Small segments make the logs roll often, and leave the node a small cache. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "request.deadline", "60s",
          "failureDetection", "2s",
          "storage.stall.max", "60s",
          "raft.server.log.segment.size.max", "64KiB");

  @ParameterizedTest
  @CsvSource({"1, none", "2, group"})
  @Tag("thorough")
  void shouldKeepEachRecordThroughLeadershipTransfers(long seed, String flush) throws Exception {
    Random random = new Random(seed);
    try (ContractCluster cluster = create(3, flush)) {
      LogClient client = cluster.connect("load", Map.of());
      client.createTopic("t", PARTITIONS, 3).get();
      CheckedLoad load = new CheckedLoad(client, PARTITIONS, RECORD_BYTES);
      List<CompletableFuture<Boolean>> transfers = new ArrayList<>();
      for (int i = 0; i < TRANSFERS; i++) {
        for (int record = 0; record < 200; record++) {
          load.append(random.nextInt(PARTITIONS));
        }
        NodeId target = cluster.nodes().get(random.nextInt(3));
        transfers.add(
            client
                .transferLeadership("t", i % PARTITIONS, target)
                .handle((done, failure) -> failure == null));
      }

      assertThat(transfers.stream().map(CompletableFuture::join).toList()).contains(true);
      load.check();
    }
  }

  /** With two replicas, each commit needs the node whose files hang. */
  @Test
  void shouldServeTheOtherGroupsWhileSomeWritersHang() throws Exception {
    Random random = new Random(3);
    try (ContractCluster cluster = create(2, "none")) {
      LogClient client = cluster.connect("load", Map.of());
      client.createTopic("t", PARTITIONS, 2).get();
      CheckedLoad load = new CheckedLoad(client, PARTITIONS, RECORD_BYTES);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        load.append(partition);
      }
      load.check();
      Map<Integer, Path> pipes = placePipes(cluster, client);
      try {
        for (int partition : pipes.keySet()) {
          for (int record = 0; record < 200; record++) {
            load.append(partition);
          }
        }
        await("the writers to hang", () -> hungWriters() >= pipes.size());

        int before = load.acknowledged();
        List<Integer> others =
            Stream.iterate(0, i -> i + 1)
                .limit(PARTITIONS)
                .filter(i -> !pipes.containsKey(i))
                .toList();
        for (int record = 0; record < 10_000; record++) {
          load.append(others.get(random.nextInt(others.size())));
        }
        await("the other groups' appends", () -> load.acknowledged() >= before + 10_000);
        for (int other : others) {
          assertThat(client.open("t", other).read(0, 1, Consistency.LINEARIZABLE).get().records())
              .hasSize(1);
        }
        assertThat(hungWriters()).isGreaterThanOrEqualTo(pipes.size());
      } finally {
        for (Path pipe : pipes.values()) {
          new RandomAccessFile(pipe.toFile(), "rw").close();
        }
      }
      load.check();
    }
  }

  /**
   * Puts a named pipe where a log's first roll creates its marker, for two leaders and two
   * followers. The writer then blocks in the kernel until the pipe has a reader.
   */
  private static Map<Integer, Path> placePipes(ContractCluster cluster, LogClient client)
      throws Exception {
    NodeId node = cluster.nodes().get(0);
    Path data = cluster.dataDir(node);
    String name = String.valueOf(data.getParent()).replaceAll(".*rvi-(contract-\\w+)-\\d+", "$1");
    var partitions = client.describe("t").get().partitions();
    Map<Integer, Path> pipes = new HashMap<>();
    for (int i = 0; i < PARTITIONS && pipes.size() < 4; i++) {
      Path home =
          data.resolve("groups").resolve(Names.partition(name, "t", i).getUuid().toString());
      boolean leads = partitions.get(i).leader().filter(node::equals).isPresent();
      if (leads == (pipes.size() % 2 == 0) && SegmentFile.of(home).size() == 1) {
        pipes.put(i, createPipe(home.resolve("current").resolve("unsynced-1-0")));
      }
    }
    assertThat(pipes).hasSizeGreaterThan(1);
    return pipes;
  }

  private static Path createPipe(Path path) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("mkfifo", path.toString()).start().waitFor()).isZero();
    return path;
  }

  /** Counts the threads that are opening a marker. */
  private static long hungWriters() {
    return Thread.getAllStackTraces().values().stream()
        .map(Arrays::toString)
        .filter(stack -> stack.matches(".*Files\\.write\\(.*UnsyncedSegments\\.begin\\(.*"))
        .count();
  }

  private static ContractCluster create(int nodes, String flush) throws Exception {
    return EmbeddedClusters.of(new RaftBackend())
        .withSetting("flush", flush)
        .create(nodes, SETTINGS);
  }
}
