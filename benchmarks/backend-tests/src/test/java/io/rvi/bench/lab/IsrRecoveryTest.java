package io.rvi.bench.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the manual's recovery of an offline ISR partition on node processes. Every node is
 * restored from a copy that is older than ZooKeeper's state. The copies end in different epochs:
 * that of n1 is the oldest, and that of n3 the most complete.
 */
@Tag("clusters")
final class IsrRecoveryTest {
  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);
  private static final NodeId N3 = new NodeId(3);
  private static final int RECORDS_PER_EPOCH = 5;

  private final List<String> inNewestCopy = new ArrayList<>();

  @TempDir Path base;
  @TempDir Path copies;

  private Lab lab;
  private Cluster cluster;

  @BeforeEach
  void copyEachNodeInAnotherEpoch() throws Exception {
    lab = Lab.open(base);
    cluster =
        lab.start(
            ClusterSpec.of("isr", 3, Topology.PROCESSES)
                .startingOften()
                .withSettings(settings(false)));
    try (LogClient client = connect()) {
      client.createTopic("t", 1, 3).get();
      for (NodeId node : cluster.nodes()) {
        awaitInSync(3);
        client.transferLeadership("t", 0, node).get();
        for (int i = 0; i < RECORDS_PER_EPOCH; i++) {
          String record = node + "-" + i;
          client.open("t", 0).append(record.getBytes(UTF_8)).get();
          inNewestCopy.add(record);
        }
        cluster.stop(node);
        copy(cluster.dataDir(node), copies.resolve(node.toString()));
        cluster.start(node);
      }
      awaitInSync(3);
      // The next change of the ISR stores a prefix with this record, which no copy has.
      client.open("t", 0).append("lost".getBytes(UTF_8)).get();
    }
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @ParameterizedTest(name = "n{0}")
  @ValueSource(ints = {1, 2, 3})
  void shouldKeepTheMostCompleteLogWhicheverReplicaWasLastInSync(int id) throws Exception {
    NodeId last = new NodeId(id);
    cluster.nodes().stream().filter(node -> !node.equals(last)).forEach(cluster::stop);
    awaitInSync(1);
    cluster.kill(last);
    restoreCopies();

    assertRecoversTheNewestCopy();
  }

  /** While the partition is offline, each replica passes leadership on to the next one to start. */
  @Test
  void shouldGiveUpNothingWhileOfflineAndThenKeepTheMostCompleteLog() throws Exception {
    restoreCopiesWithAllInSync();

    start(N3, N2, N1);
    Waits.until("the last replica to check its log", this::asksForANewerCopy);
    for (NodeId node : cluster.nodes()) {
      assertThat(cluster.status(node).detail()).doesNotContain("gave up");
      assertThat(cluster.logTail(node).orElseThrow()).doesNotContain("resumed at offset");
    }
    cluster.nodes().forEach(cluster::stop);

    assertRecoversTheNewestCopy();
  }

  /** Two in-sync replicas have compared their logs by the time that the third one has started. */
  @Test
  void shouldAwaitTheMostCompleteLogAlthoughTwoInSyncReplicasArePresent() throws Exception {
    restoreCopiesWithAllInSync();

    assertRecoversTheNewestCopy();
  }

  private void restoreCopiesWithAllInSync() throws Exception {
    cluster.stop(N3);
    awaitInSync(2);
    cluster.start(N3);
    awaitInSync(3);
    cluster.nodes().forEach(cluster::kill);
    restoreCopies();
  }

  private void restoreCopies() throws IOException {
    for (NodeId node : cluster.nodes()) {
      Files.move(cluster.dataDir(node), copies.resolve(node + ".replaced"));
      Files.move(copies.resolve(node.toString()), cluster.dataDir(node));
    }
  }

  private boolean asksForANewerCopy() {
    return cluster.nodes().stream()
        .anyMatch(node -> cluster.status(node).detail().contains("restore a newer copy"));
  }

  private void assertRecoversTheNewestCopy() throws Exception {
    cluster.reconfigure(settings(true));
    start(N1, N2, N3);

    // The stored ISR may list all three from the start, so wait for an append instead.
    try (LogClient client = connect()) {
      long offset = client.open("t", 0).append("new".getBytes(UTF_8)).get().offset();
      assertThat(offset).as("the first offset after the recovery").isEqualTo(inNewestCopy.size());
      assertThat(client.open("t", 0).read(0, 1 << 20, Consistency.COMMITTED).get().records())
          .extracting(record -> new String(record.payload(), UTF_8))
          .startsWith(inNewestCopy.toArray(String[]::new));
    }
    awaitInSync(3);
  }

  /**
   * The wait outlasts the test, so that the outcome does not depend on how fast the nodes start.
   */
  private static Map<String, String> settings(boolean unclean) {
    return Map.of(
        "flush", "group",
        "failureDetection", "5s",
        "leader.imbalance.check.interval", "0ms",
        "replica.recovery.wait.max", "10min",
        "unclean.leader.election.enable", Boolean.toString(unclean));
  }

  private LogClient connect() throws Exception {
    return cluster.connect("c-" + UUID.randomUUID(), Map.of("request.deadline", "90s"));
  }

  private void start(NodeId... nodes) throws Exception {
    for (NodeId node : nodes) {
      cluster.start(node);
    }
  }

  private void awaitInSync(int replicas) throws Exception {
    Waits.until(
        replicas + " replicas in sync",
        () ->
            cluster.describe("t").stream()
                .map(TopicDescription::partitions)
                .flatMap(List::stream)
                .anyMatch(one -> one.leader().isPresent() && one.inSync().size() == replicas));
  }

  private static void copy(Path source, Path target) throws IOException {
    try (Stream<Path> tree = Files.walk(source)) {
      for (Path path : tree.toList()) {
        Files.copy(path, target.resolve(source.relativize(path)));
      }
    }
  }
}
