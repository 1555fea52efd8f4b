package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.contract.FreePorts;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reproduces faults reported for similar systems, with real nodes and a real ZooKeeper. */
@Tag("slow")
class ReportedFaultsTest {
  /**
   * A short session timeout, because most tests wait for an expiry. A busy machine may cause extra
   * expiries.
   */
  private static final int SESSION_MS = 2_000;

  /** A session timeout long enough that no session expires merely because the machine is busy. */
  private static final int STEADY_SESSION_MS = 30_000;

  private static final String PATIENT = "30s";

  static NodeSettings settings(int minInsync) {
    return settings(minInsync, LogSettings.DEFAULT);
  }

  static NodeSettings settings(int minInsync, LogSettings log) {
    return settings(minInsync, log, SESSION_MS);
  }

  /** Settings for tests that are valid only if no session expires. */
  static NodeSettings steady(int minInsync) {
    return settings(minInsync, LogSettings.DEFAULT, STEADY_SESSION_MS);
  }

  private static NodeSettings settings(int minInsync, LogSettings log, int sessionMs) {
    return new NodeSettings(
        ReplicaConfig.withDefaults(minInsync, Flush.NONE, SESSION_MS),
        ControllerConfig.withDefaults(minInsync),
        log,
        Duration.ofMillis(sessionMs),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        Duration.ofSeconds(30),
        1 << 20,
        Optional.empty());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static Appended append(ReplicatedLog log, String payload) {
    return log.append(bytes(payload)).join();
  }

  static List<String> readAll(ReplicatedLog log) {
    List<String> all = new ArrayList<>();
    long end = log.highWatermark(Consistency.LINEARIZABLE).join();
    while (all.size() < end) {
      for (LogRecord record :
          log.read(all.size(), 1 << 20, Consistency.LINEARIZABLE).join().records()) {
        all.add(new String(record.payload(), StandardCharsets.UTF_8));
      }
    }
    return all;
  }

  static boolean isAcknowledged(WireClient.Answer answer) {
    return answer.message() instanceof ClientMessage.ProduceReply;
  }

  static NodeId another(TestCluster cluster, NodeId than) {
    return cluster.running.keySet().stream()
        .filter(node -> !node.equals(than))
        .findFirst()
        .orElseThrow();
  }

  static void await(long ms) {
    long begin = System.nanoTime();
    Eventually.until(() -> ms + " ms", () -> System.nanoTime() - begin > ms * 1_000_000);
  }

  @Test
  void shouldNotAcknowledgeAtALeaderThatIsCutOffFromZooKeeperOnceAnotherLeads() throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);
      NodeId old = cluster.awaitLeader(topic, 0);

      // when only the leader loses its link to ZooKeeper, while its links to clients and followers
      // stay up
      cluster.zooKeeperLink(old).cut();
      Eventually.until(
          () -> "another leader",
          () ->
              cluster.running.keySet().stream()
                  .filter(node -> !node.equals(old))
                  .flatMap(node -> cluster.reports(node, topic).stream())
                  .anyMatch(report -> report.leads()));
      append(log, "under the new leader");
      WireClient.Answer atOld = cluster.client.append(old, topic, 0, "zombie").join();

      // then the old leader acknowledges nothing, and becomes a follower when it reconnects
      assertThat(isAcknowledged(atOld)).isFalse();
      cluster.zooKeeperLink(old).heal();
      cluster.awaitInSync(topic, 0, 3);
      append(log, "after");
      assertThat(readAll(log)).containsExactly("before", "under the new leader", "after");
    }
  }

  @Test
  void shouldRefuseAReplacementUnderTheIdOfALiveNode() throws Exception {
    try (TestCluster cluster = new TestCluster(1, steady(1))) {
      // given
      NodeId taken = new NodeId(1);
      NodeSpec spec = cluster.spec(taken);
      Endpoint elsewhere = FreePorts.next();
      NodeSpec impostor =
          new NodeSpec(
              spec.cluster(),
              taken,
              elsewhere,
              spec.peers(),
              cluster.directory(new NodeId(9)),
              spec.services(),
              spec.settings());

      // when, then
      assertThatThrownBy(() -> IsrNode.start(impostor, steady(1)))
          .isInstanceOf(StartException.class)
          .hasMessageContaining("node id n1 is in use");
      assertThat(cluster.status(taken).detail()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1_900, 2_100, 4_000})
  void shouldHaveOneLeaderAfterZooKeeperWasDown(int downMs) throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");

      // when
      cluster.zooKeeper.stop();
      await(downMs);
      cluster.zooKeeper.restart();

      // then
      append(log, "after");
      cluster.awaitLeader(topic, 0);
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).containsExactly("before", "after");
    }
  }

  @Test
  void shouldComeBackAloneWhenItsSessionExpired() throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      for (int round = 0; round < 4; round++) {
        // given
        NodeId leader = cluster.awaitLeader(topic, 0);
        NodeId follower = another(cluster, leader);
        Member before = Objects.requireNonNull(cluster.registration(follower));
        append(log, "a" + round);

        // when the follower's session expires, either by force or during a long loss of its
        // ZooKeeper link
        if (round % 2 == 0) {
          cluster.expireSession(follower);
        } else {
          cluster.zooKeeperLink(follower).cut();
          await(2 * SESSION_MS);
          cluster.zooKeeperLink(follower).heal();
        }

        // then
        append(log, "b" + round);
        Eventually.until(() -> "a new life", () -> isSucceeded(before, cluster));
        cluster.awaitInSync(topic, 0, 3);
      }
      NodeId leader = cluster.awaitLeader(topic, 0);
      cluster.kill(leader);
      append(log, "last");
      assertThat(readAll(log)).hasSize(9).endsWith("last");
    }
  }

  private static boolean isSucceeded(Member life, TestCluster cluster) {
    Member now = cluster.registration(life.node());
    return now != null && now.incarnation() > life.incarnation();
  }

  @Test
  void shouldRewriteTheInSyncSetAfterALongZooKeeperOutage() throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      List<Member> before =
          cluster.running.keySet().stream()
              .map(node -> Objects.requireNonNull(cluster.registration(node)))
              .toList();

      // when all nodes are cut off from ZooKeeper for several session timeouts, and then a follower
      // dies
      cluster.running.keySet().forEach(node -> cluster.zooKeeperLink(node).cut());
      await(3 * SESSION_MS);
      cluster.running.keySet().forEach(node -> cluster.zooKeeperLink(node).heal());
      Eventually.until(
          () -> "new lives", () -> before.stream().allMatch(life -> isSucceeded(life, cluster)));
      cluster.awaitInSync(topic, 0, 3);
      NodeId leader = cluster.awaitLeader(topic, 0);
      cluster.kill(another(cluster, leader));

      // then appends continue without any restart
      append(log, "after");
      cluster.awaitInSync(topic, 0, 2);
      assertThat(readAll(log)).containsExactly("before", "after");
    }
  }

  @Test
  void shouldTellRefusedFromUnknownWhenTooFewAreInSync() throws Exception {
    try (TestCluster cluster = new TestCluster(3, steady(2));
        LogClient client = cluster.connect("client", PATIENT);
        LogClient hasty = cluster.connect("hasty", "4s")) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      NodeId leader = cluster.awaitLeader(topic, 0);

      // when no two replicas are connected, and the leader has a record that the others lack
      cluster.running.keySet().forEach(cluster::isolate);
      LogException first = failure(hasty.open("t", 0).append(bytes("written")));
      LogException second = failure(hasty.open("t", 0).append(bytes("refused")));

      // then
      assertThat(first).isInstanceOf(UnknownOutcomeException.class);
      assertThat(second)
          .isInstanceOfAny(NotCommittedException.class, UnknownOutcomeException.class);
      WireClient.Answer atLeader = cluster.client.append(leader, topic, 0, "direct").join();
      assertThat(isAcknowledged(atLeader)).isFalse();
      cluster.running.keySet().forEach(cluster::heal);
      cluster.awaitInSync(topic, 0, 3);
      append(log, "after");
      assertThat(readAll(log)).doesNotHaveDuplicates().contains("before", "after");
    }
  }

  private static LogException failure(CompletableFuture<Appended> append) {
    try {
      throw new AssertionError("acknowledged: " + append.join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof LogException reason) {
        return reason;
      }
      throw e;
    }
  }

  @Test
  void shouldReadNothingBetweenHighWatermarkAndLogEnd() throws Exception {
    try (TestCluster cluster = new TestCluster(3, steady(2));
        LogClient client = cluster.connect("client", PATIENT);
        LogClient hasty = cluster.connect("hasty", "4s")) {
      // given a record that only the leader has
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "committed");
      NodeId leader = cluster.awaitLeader(topic, 0);
      cluster.isolate(leader);
      failure(hasty.open("t", 0).append(bytes("not committed")));

      // when, then
      assertThat(cluster.client.readAll(leader, topic, 0)).containsExactly("committed");
      var read = log.read(2, 1_000, Consistency.COMMITTED);
      assertThatThrownBy(read::join)
          .cause()
          .isInstanceOfSatisfying(
              LogException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE))
          .hasMessageContaining("[0, 1");
      cluster.heal(leader);
    }
  }

  @Test
  void shouldReconcileWhenTheSameLeaderReturnsInANewerEpoch() throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      List<String> acknowledged = new ArrayList<>();
      for (int round = 0; round < 2; round++) {
        // given a leader with records that no other replica has
        NodeId leader = cluster.awaitLeader(topic, 0);
        cluster.awaitInSync(topic, 0, 3);
        acknowledged.add("a" + round);
        append(log, "a" + round);
        cluster.isolate(leader);
        var orphan = cluster.client.append(leader, topic, 0, "orphan" + round);

        // when the leader is cut off from ZooKeeper, another node takes over, and the old leader is
        // killed and restarted
        cluster.zooKeeperLink(leader).cut();
        acknowledged.add("b" + round);
        append(log, "b" + round);
        cluster.kill(leader);
        assertThat(isAcknowledged(orphan.join())).isFalse();
        cluster.heal(leader);
        cluster.zooKeeperLink(leader).heal();
        cluster.start(leader);

        // then the old leader's log matches the other logs
        cluster.awaitInSync(topic, 0, 3);
        assertThat(readAll(log)).isEqualTo(acknowledged);
      }
    }
  }

  @Test
  void shouldRefillAWipedFollowerOfAnIdleCluster() throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      List<String> acknowledged = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        acknowledged.add("r" + i);
        append(log, "r" + i);
      }
      NodeId wiped = another(cluster, cluster.awaitLeader(topic, 0));

      // when
      cluster.kill(wiped);
      wipe(cluster.directory(wiped));
      cluster.start(wiped);

      // then
      cluster.awaitInSync(topic, 0, 3);
      cluster.kill(cluster.awaitLeader(topic, 0));
      assertThat(readAll(log)).isEqualTo(acknowledged);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"its replicas", "all that is in logs", "logs"})
  void shouldNotLeadWithoutTheLogThatItHad(String lost) throws Exception {
    try (TestCluster cluster = new TestCluster(3, settings(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given records that all replicas have
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      List<String> acknowledged = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        acknowledged.add("r" + i);
        append(log, "r" + i);
      }
      cluster.awaitInSync(topic, 0, 3);
      NodeId leader = cluster.awaitLeader(topic, 0);
      List<NodeId> followers = new ArrayList<>(cluster.running.keySet());
      followers.remove(leader);
      NodeId robbed = followers.get(0);

      // when a follower restarts first, with its identity but without its logs
      cluster.kill(leader);
      followers.forEach(cluster::kill);
      lose(cluster.directory(robbed).resolve(NodeStorage.LOGS), lost);
      cluster.start(robbed);
      await(3 * SESSION_MS);

      // then it does not lead, and nothing is lost when the others are back
      assertThat(cluster.reports(robbed, topic).stream().noneMatch(report -> report.leads()))
          .isTrue();
      cluster.start(leader);
      cluster.start(followers.get(1));
      cluster.awaitInSync(topic, 0, 3);
      assertThat(readAll(log)).isEqualTo(acknowledged);
    }
  }

  private static void lose(Path logs, String lost) throws IOException {
    if (lost.equals("its replicas")) {
      try (Stream<Path> entries = Files.list(logs)) {
        for (Path replica : entries.filter(Files::isDirectory).toList()) {
          wipe(replica);
        }
      }
    } else {
      wipe(logs);
      if (!lost.equals("logs")) {
        Files.createDirectory(logs);
      }
    }
  }

  static void wipe(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  @Test
  void shouldNotElectAnOutsider() throws Exception {
    try (TestCluster cluster = new TestCluster(3, steady(1));
        LogClient client = cluster.connect("client", PATIENT)) {
      // given a leader that is the only ISR member and has records that the others lack
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      NodeId leader = cluster.awaitLeader(topic, 0);
      cluster.isolate(leader);
      cluster.awaitInSync(topic, 0, 1);
      append(log, "alone");

      // when
      cluster.kill(leader);
      cluster.expireSession(leader);
      cluster.heal(leader);
      await(2 * SESSION_MS);

      // then there is no leader until the old leader returns, and no record is lost
      assertThat(
              cluster.running.keySet().stream()
                  .flatMap(node -> cluster.reports(node, topic).stream())
                  .noneMatch(report -> report.leads()))
          .isTrue();
      cluster.start(leader);
      assertThat(readAll(log)).containsExactly("before", "alone");
    }
  }
}
