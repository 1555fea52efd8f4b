package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static io.rvi.isr.node.ReportedFaultsTest.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.testkit.Eventually;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests real nodes that all crash and then restart with logs that have lost acknowledged records.
 */
@Tag("slow")
class LostTailTest {
  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);
  private static final NodeId N3 = new NodeId(3);
  private static final List<String> RECORDS =
      IntStream.range(100, 160).mapToObj(String::valueOf).toList();

  private final Map<String, String> given =
      new HashMap<>(Map.of("failureDetection", "2s", "request.deadline", "2s"));
  private UUID topic = new UUID(0, 0);
  private byte[] firstCheckpoint = {};
  private final List<Long> positions = new ArrayList<>();

  @ParameterizedTest(name = "min.insync.replicas {0}, {1} bytes into record 50")
  @CsvSource({"2, 7", "2, 0", "1, 0"})
  void shouldKeepIntactCopiesWhenTheDamagedLeaderStartsFirst(String minInsync, int bytes)
      throws Exception {
    given.put("min.insync.replicas", minInsync);
    given.put("replica.recovery.wait.max", "1min");
    try (TestCluster cluster = cluster();
        LoggedMessages logged = new LoggedMessages()) {
      fillAndCrash(cluster);
      truncate(cluster, N1, 50, bytes);

      startUntilElected(cluster, N1);
      cluster.start(N2);
      cluster.start(N3);

      assertContinuesAt(cluster, 60, 3);
      logged.await("n1=50@");
    }
  }

  @Test
  void shouldStillCompareAfterAGracefulRestartAndAControllerChange() throws Exception {
    given.put("min.insync.replicas", "2");
    try (TestCluster cluster = cluster()) {
      fillAndCrash(cluster);
      truncate(cluster, N1, 50, 0);

      startUntilElected(cluster, N1);
      cluster.stop(N1);
      startUntilElected(cluster, N1);
      awaitDetail(cluster, N1, "t-0 is waiting to compare logs");
      cluster.expireController();
      cluster.start(N3);

      assertContinuesAt(cluster, 60, 2);
      Eventually.until(() -> "no problem", () -> cluster.status(N1).detail().isEmpty());
    }
  }

  @Test
  void shouldResumeWritesOnOneReplicaAfterTheRecoveryWait() throws Exception {
    given.put("replica.recovery.wait.max", "300ms");
    try (TestCluster cluster = cluster();
        LoggedMessages logged = new LoggedMessages()) {
      fillAndCrash(cluster);

      cluster.start(N2);

      assertContinuesAt(cluster, 60, 1);
      logged.await("n2 leads with an unconfirmed log");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0B", "1GiB"})
  void shouldRecoverTheMostCompleteLogAfterAPowerLossIfAllowed(
      String retention, @TempDir Path machine) throws Exception {
    Path token = Files.writeString(machine.resolve("boot"), "first");
    given.putAll(
        Map.of(
            "flush",
            "none",
            "min.insync.replicas",
            "2",
            "log.retention.bytes",
            retention,
            "storage.boot.token",
            token.toString()));
    try (TestCluster cluster = cluster();
        LoggedMessages logged = new LoggedMessages()) {
      fillAndCrash(cluster);
      Files.writeString(token, "second");
      truncate(cluster, N1, 20, 7);
      truncate(cluster, N2, 40, 0);
      truncate(cluster, N3, 55, 0);

      restartAll(cluster, "true");
      cluster.awaitInSync(topic, 0, 3);
      restartAll(cluster, "false");

      assertContinuesAt(cluster, 55, 3);
      logged.await("acknowledged records past its log end may be lost");
      logged.await("n3 leads with the most complete one");
    }
  }

  /**
   * The point at which N1 comes back. It was down while the other nodes recovered from a power loss
   * by an unclean election, so it still has the committed records that they lost.
   */
  enum Return {
    BEFORE_THE_OTHERS_RESTART,
    AFTER_THE_OTHERS_RESTART
  }

  @ParameterizedTest
  @EnumSource(Return.class)
  void shouldNeverWaitForRecordsThatARecoveryGaveUp(Return when, @TempDir Path machine)
      throws Exception {
    Path token = Files.writeString(machine.resolve("boot"), "first");
    given.putAll(Map.of("flush", "none", "min.insync.replicas", "2"));
    given.put("replica.recovery.wait.max", "1s");
    given.put("storage.boot.token", token.toString());
    try (TestCluster cluster = cluster()) {
      fill(cluster);
      Path checkpoint = segment(cluster, N1).resolveSibling("checkpoint");
      Eventually.until(
          () -> "a checkpoint", () -> contentOf(checkpoint.toFile()).contains("high-watermark 60"));
      cluster.killAll();
      Files.writeString(token, "second");
      truncate(cluster, N2, 11, 0);
      truncate(cluster, N3, 11, 0);
      allowUncleanElections(cluster, "true");
      cluster.start(N2);
      cluster.start(N3);
      cluster.awaitInSync(topic, 0, 2);

      allowUncleanElections(cluster, "false");
      if (when == Return.BEFORE_THE_OTHERS_RESTART) {
        cluster.killAll();
        cluster.start(N1);
        Eventually.until(() -> "a report", () -> cluster.reportedCommits(N1).contains(60L));
        cluster.start(N2);
        cluster.start(N3);
      } else {
        restartInTurn(cluster);
        cluster.start(N1);
      }
      awaitDetail(cluster, N1, "committed records would be lost");
      Eventually.until(() -> "a report", () -> cluster.reportedCommits(N1).contains(60L));
      restartInTurn(cluster);

      assertContinuesAt(cluster, 11, 2);
    }
  }

  private void restartInTurn(TestCluster cluster) throws StartException {
    for (NodeId node : List.of(N2, N3)) {
      cluster.stop(node);
      cluster.start(node);
      cluster.awaitInSync(topic, 0, 2);
    }
  }

  @Test
  void shouldNameTheRemedyWhileAPowerLossKeepsThePartitionOffline(@TempDir Path machine)
      throws Exception {
    given.putAll(
        Map.of("flush", "none", "storage.boot.token", machine.resolve("absent").toString()));
    try (TestCluster cluster = cluster()) {
      fillAndCrash(cluster);

      restartAll(cluster, "false");

      awaitDetail(cluster, N1, "t-0 has no leader");
      assertThat(cluster.status(N1).detail()).contains("unclean.leader.election.enable");
    }
  }

  @Test
  void shouldWithdrawItsReportOfRecordsThatAPowerLossDestroyed(@TempDir Path machine)
      throws Exception {
    Path token = Files.writeString(machine.resolve("boot"), "first");
    given.putAll(Map.of("flush", "none", "storage.boot.token", token.toString()));
    try (TestCluster cluster = cluster()) {
      fillAndCrash(cluster);
      restartAll(cluster, "false");
      assertContinuesAt(cluster, 60, 3);
      cluster.stop(N3);
      Eventually.until(
          () -> "a report", () -> cluster.reportedCommits(N1).stream().anyMatch(end -> end >= 60));
      cluster.killAll();
      Files.writeString(token, "second");
      truncate(cluster, N1, 20, 0);

      cluster.start(N1);

      Eventually.until(
          () -> "a lower report",
          () -> cluster.reportedCommits(N1).stream().allMatch(end -> end <= 20));
    }
  }

  private TestCluster cluster() throws StartException {
    return new TestCluster(3, ResolvedSettings.of(given));
  }

  private void restartAll(TestCluster cluster, String unclean) throws StartException {
    List.copyOf(cluster.running.keySet()).forEach(cluster::stop);
    allowUncleanElections(cluster, unclean);
    for (NodeId node : List.of(N1, N2, N3)) {
      cluster.start(node);
    }
  }

  private void allowUncleanElections(TestCluster cluster, String allowed) {
    given.put("unclean.leader.election.enable", allowed);
    cluster.configure(ResolvedSettings.of(given));
  }

  private void fillAndCrash(TestCluster cluster) throws Exception {
    fill(cluster);
    cluster.killAll();
  }

  private void fill(TestCluster cluster) throws Exception {
    topic = cluster.client.createTopic("t", 1, 3);
    NodeId leader = cluster.awaitLeader(topic, 0);
    firstCheckpoint = Files.readAllBytes(segment(cluster, leader).resolveSibling("checkpoint"));
    try (LogClient client = cluster.connect("before", "30s")) {
      ReplicatedLog log = client.open("t", 0);
      for (String record : RECORDS) {
        positions.add(Files.size(segment(cluster, leader)));
        append(log, record);
      }
    }
    cluster.awaitInSync(topic, 0, 3);
  }

  /**
   * Truncates a node's log {@code bytes} bytes into the given record. Also rolls the checkpoint
   * back, as if the node had crashed before its next periodic checkpoint.
   */
  private void truncate(TestCluster cluster, NodeId node, int record, int bytes)
      throws IOException {
    Path segment = segment(cluster, node);
    Files.write(segment.resolveSibling("checkpoint"), firstCheckpoint);
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.truncate(positions.get(record) + bytes);
    }
  }

  private Path segment(TestCluster cluster, NodeId node) {
    return cluster.directory(node).resolve("logs/t-0-" + topic).resolve("0".repeat(20) + ".log");
  }

  private void startUntilElected(TestCluster cluster, NodeId node) throws StartException {
    cluster.start(node);
    Eventually.until(
        () -> "an election",
        () -> cluster.reports(node, topic).stream().anyMatch(report -> report.epoch() > 0));
  }

  private static void awaitDetail(TestCluster cluster, NodeId node, String text) {
    Eventually.until(
        () -> text + " in " + cluster.status(node),
        () -> cluster.status(node).detail().contains(text));
  }

  private void assertContinuesAt(TestCluster cluster, int offset, int inSync)
      throws StartException {
    try (LogClient client = cluster.connect("after", "30s")) {
      ReplicatedLog log = client.open("t", 0);
      assertThat(append(log, "after").offset()).isEqualTo(offset);
      cluster.awaitInSync(topic, 0, inSync);
      assertThat(readAll(log).subList(0, offset)).isEqualTo(RECORDS.subList(0, offset));
    }
  }
}
