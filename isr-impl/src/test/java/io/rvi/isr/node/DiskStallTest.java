package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static io.rvi.isr.node.ReportedFaultsTest.await;
import static io.rvi.isr.node.ReportedFaultsTest.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.testkit.Eventually;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a leader whose disk hangs while its network and ZooKeeper session stay healthy. This
 * failure has been reported for many systems.
 */
@Tag("slow")
class DiskStallTest {
  /** A session timeout long enough that no session expires merely because the machine is busy. */
  private static final int SESSION_MS = 30_000;

  private static final Duration STALL_MAX = Duration.ofSeconds(1);

  /** A stall limit that is longer than any test, so that the disk never counts as hung. */
  private static final Duration NEVER = Duration.ofMinutes(10);

  private static final String PATIENT = "30s";

  private final Map<NodeId, StallingDisk> disks = new ConcurrentHashMap<>();

  private static NodeSettings settings(Flush flush, Duration stallMax, LogSettings log) {
    return new NodeSettings(
        ReplicaConfig.withDefaults(2, flush, SESSION_MS),
        ControllerConfig.withDefaults(2),
        log,
        Duration.ofMillis(SESSION_MS),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        stallMax,
        1 << 20,
        Optional.empty());
  }

  private TestCluster cluster(Flush flush, Duration stallMax) throws StartException {
    return cluster(settings(flush, stallMax, LogSettings.DEFAULT));
  }

  private TestCluster cluster(NodeSettings settings) throws StartException {
    return new TestCluster(
        3, settings, node -> disks.computeIfAbsent(node, any -> new StallingDisk()));
  }

  private StallingDisk disk(NodeId node) {
    return Objects.requireNonNull(disks.get(node));
  }

  /**
   * Blocks the disk operation that an append waits for. That is the write with flush=none, and the
   * fsync in the other flush modes.
   */
  private static void stall(StallingDisk disk, Flush flush) {
    if (flush == Flush.NONE) {
      disk.stall();
    } else {
      disk.stallFsyncs();
    }
  }

  private static CompletableFuture<Appended> begin(ReplicatedLog log, String payload) {
    return log.append(payload.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isLed(TestCluster cluster, UUID topic, NodeId butNotBy) {
    return cluster.running.keySet().stream()
        .filter(node -> !node.equals(butNotBy))
        .flatMap(node -> cluster.reports(node, topic).stream())
        .anyMatch(report -> report.leads());
  }

  private static boolean starts(TestCluster cluster, NodeId node) {
    try {
      cluster.start(node);
      return true;
    } catch (StartException e) {
      return false;
    }
  }

  @AfterEach
  void heal() {
    disks.values().forEach(StallingDisk::heal);
  }

  @ParameterizedTest
  @EnumSource
  void shouldLetAnotherLeadWhenTheDiskOfTheLeaderHangs(Flush flush) throws Exception {
    try (TestCluster cluster = cluster(flush, STALL_MAX);
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      List<String> acknowledged = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        append(log, "before" + i);
        acknowledged.add("before" + i);
      }
      cluster.awaitInSync(topic, 0, 3);
      NodeId old = cluster.awaitLeader(topic, 0);

      // when
      stall(disk(old), flush);
      begin(log, "during").get();
      acknowledged.add("during");

      // then the old leader is out of service, and reports why
      assertThat(isLed(cluster, topic, old)).isTrue();
      assertThat(disk(old).hanging()).isPositive();
      assertThat(cluster.status(old).state()).isEqualTo(NodeStatus.State.FAILED);
      assertThat(cluster.status(old).detail())
          .contains("the disk hangs", cluster.directory(old).toString(), "storage.stall.max");

      // and rejoins when its disk responds again
      disk(old).heal();
      append(log, "after");
      acknowledged.add("after");
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).isEqualTo(acknowledged);
    }
  }

  /**
   * A single I/O error must move leadership even if the disk recovers at once, because the disk may
   * have lost any write.
   */
  @ParameterizedTest
  @EnumSource
  void shouldLetAnotherLeadWhenTheDiskOfTheLeaderFailsOnce(Flush flush) throws Exception {
    try (TestCluster cluster = cluster(flush, NEVER);
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId old = cluster.awaitLeader(topic, 0);

      // when
      if (flush == Flush.NONE) {
        disk(old).failNextWrite();
      } else {
        disk(old).failNextFsync();
      }
      begin(log, "during").get();

      // then
      assertThat(isLed(cluster, topic, old)).isTrue();
      assertThat(cluster.status(old).state()).isEqualTo(NodeStatus.State.FAILED);
      assertThat(cluster.status(old).detail())
          .contains("Input/output error", cluster.directory(old).toString());
      append(log, "after");

      // and the old leader catches up after a restart, and no record is lost
      cluster.stop(old);
      Eventually.until(() -> "it starts", () -> starts(cluster, old));
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).containsExactly("before", "during", "after");
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldNotMindAStallThatIsShorterThanItMayBe(Flush flush) throws Exception {
    try (TestCluster cluster = cluster(flush, NEVER);
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId leader = cluster.awaitLeader(topic, 0);
      long epoch = cluster.reports(leader, topic).get(0).epoch();

      // when
      stall(disk(leader), flush);
      CompletableFuture<Appended> during = begin(log, "during");
      Eventually.until(() -> "it hangs", () -> disk(leader).hanging() > 0);
      await(700);
      assertThat(during).isNotDone();
      disk(leader).heal();
      during.join();

      // then
      append(log, "after");
      assertThat(cluster.awaitLeader(topic, 0)).isEqualTo(leader);
      assertThat(cluster.reports(leader, topic).get(0).epoch()).isEqualTo(epoch);
      assertThat(cluster.status(leader)).isEqualTo(new NodeStatus(NodeStatus.State.RUNNING, ""));
      assertThat(readAll(log)).containsExactly("before", "during", "after");
    }
  }

  @Test
  void shouldNotMindASlowFlushThatNoAppendWaitsFor() throws Exception {
    LogSettings smallSegments = new LogSettings(1 << 10, 256);
    try (TestCluster cluster = cluster(settings(Flush.NONE, STALL_MAX, smallSegments));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      NodeId leader = cluster.awaitLeader(topic, 0);

      // when the flush of a full segment takes longer than storage.stall.max
      disk(leader).stallFsyncs();
      String large = "x".repeat(900);
      append(log, large);
      append(log, large);
      Eventually.until(() -> "it hangs", () -> disk(leader).hanging() > 0);
      await(2 * STALL_MAX.toMillis());

      // then
      append(log, "meanwhile");
      assertThat(cluster.status(leader).state()).isEqualTo(NodeStatus.State.RUNNING);
      assertThat(cluster.awaitLeader(topic, 0)).isEqualTo(leader);
      disk(leader).heal();
      assertThat(readAll(log)).containsExactly(large, large, "meanwhile");
    }
  }

  /**
   * Creating logs must not block the node's other partitions, because each new log takes several
   * fsyncs and a topic may have many partitions.
   */
  @Test
  void shouldServeOthersWhileTheLogOfANewReplicaIsMade() throws Exception {
    try (TestCluster cluster = cluster(Flush.NONE, NEVER);
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId leader = cluster.awaitLeader(topic, 0);

      // when
      disk(leader).stallFsyncs();
      CompletableFuture<Void> created = client.createTopic("new", 1, 3);
      Eventually.until(() -> "a directory for it", () -> replicas(cluster, leader) == 2);
      Eventually.until(() -> "it hangs", () -> disk(leader).hanging() > 0);

      // then
      append(log, "meanwhile");
      assertThat(cluster.awaitLeader(topic, 0)).isEqualTo(leader);
      disk(leader).heal();
      created.join();
      append(client.open("new", 0), "first");
      assertThat(readAll(log)).containsExactly("before", "meanwhile");
    }
  }

  /** Counts the replica directories on a node. */
  private static long replicas(TestCluster cluster, NodeId node) {
    try (Stream<Path> entries = Files.list(cluster.directory(node).resolve(NodeStorage.LOGS))) {
      return entries.filter(Files::isDirectory).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"NONE, true", "GROUP, true", "NONE, false", "GROUP, false"})
  void shouldStopAndHoldItsDirectoryWhileItsDiskHangs(Flush flush, boolean isOrderly)
      throws Exception {
    try (TestCluster cluster = cluster(flush, STALL_MAX);
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId old = cluster.awaitLeader(topic, 0);
      stall(disk(old), flush);
      begin(log, "during").get();
      assertThat(cluster.status(old).state()).isEqualTo(NodeStatus.State.FAILED);

      // when
      if (isOrderly) {
        cluster.stop(old);
      } else {
        cluster.kill(old);
      }

      // then the directory cannot be reused, because the blocked write may still change it
      assertThat(disk(old).hanging()).isPositive();
      assertThatThrownBy(() -> cluster.start(old))
          .isInstanceOf(StartException.class)
          .hasMessageMatching(".*(in use by node [1-3] of|cannot listen at).*");
      disk(old).heal();
      Eventually.until(() -> "it starts", () -> starts(cluster, old));
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).containsExactly("before", "during");
    }
  }

  /** This test is slow because an orderly stop waits for a disk that may merely be slow. */
  @ParameterizedTest
  @EnumSource(names = {"NONE", "GROUP"})
  @Tag("clusters")
  void shouldStopBeforeItsDiskCountsAsHung(Flush flush) throws Exception {
    try (TestCluster cluster = cluster(flush, NEVER);
        LogClient client = cluster.connect("client", "60s")) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId old = cluster.awaitLeader(topic, 0);
      stall(disk(old), flush);
      CompletableFuture<Appended> during = begin(log, "during");
      Eventually.until(() -> "it hangs", () -> disk(old).hanging() > 0);

      // when
      cluster.stop(old);

      // then the other nodes continue to serve
      during.get();
      disk(old).heal();
      Eventually.until(() -> "it starts", () -> starts(cluster, old));
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).containsExactly("before", "during");
    }
  }
}
