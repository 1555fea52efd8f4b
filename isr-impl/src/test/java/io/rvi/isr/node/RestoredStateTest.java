package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static io.rvi.isr.node.ReportedFaultsTest.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.contentOf;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.testkit.Backup;
import io.rvi.isr.testkit.Eventually;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests real nodes after one node's disk or ZooKeeper's data has been restored from an older
 * backup.
 */
@Tag("slow")
final class RestoredStateTest {
  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);
  private static final NodeId N3 = new NodeId(3);
  private static final NodeId N4 = new NodeId(4);
  private static final String UNACKNOWLEDGED = "unacknowledged";

  private final Map<String, String> given =
      new HashMap<>(
          Map.of(
              "failureDetection",
              "2s",
              "request.deadline",
              "1s",
              "replica.recovery.wait.max",
              "1min"));
  private final List<String> acknowledged = new ArrayList<>();
  private final Path backups;
  private UUID topic = new UUID(0, 0);

  RestoredStateTest(@TempDir Path backups) {
    this.backups = backups;
  }

  @ParameterizedTest(name = "min.insync.replicas {0}")
  @ValueSource(strings = {"1", "2"})
  void shouldNotLeadWithACopyFromBeforeTheTopic(String minInsync) throws Exception {
    given.put("min.insync.replicas", minInsync);
    try (TestCluster cluster = cluster(3)) {
      Backup empty = Backup.of(cluster.directory(N1), backups);
      create(cluster, 3);
      write(cluster, 60);
      cluster.killAll();
      empty.restore();

      cluster.start(N1);
      awaitDetail(cluster, N1, "t-0 is waiting to compare logs");
      start(cluster, N2, N3);

      assertNothingLost(cluster, 3);
    }
  }

  @Test
  void shouldKeepAnOldCopyOfTheLastNodeToStopOfflineUntilAnotherReturns() throws Exception {
    given.put("replica.recovery.wait.max", "100ms");
    try (TestCluster cluster = cluster(3)) {
      create(cluster, 3);
      write(cluster, 50);
      cluster.stop(N3);
      Backup old = Backup.of(cluster.directory(N3), backups);
      cluster.start(N3);
      with(cluster, client -> client.transferLeadership("t", 0, N2).join());
      write(cluster, 10);
      cluster.awaitInSync(topic, 0, 3);
      cluster.stop(N1);
      cluster.awaitInSync(topic, 0, 2);
      cluster.stop(N2);
      cluster.awaitInSync(topic, 0, 1);
      cluster.stop(N3);
      old.restore();

      cluster.start(N3);
      awaitDetail(cluster, N3, "lacks committed records");
      assertRefused(
          cluster, "lacks committed records, as an old copy does: start and connect [n1, n2]");
      start(cluster, N1, N2);

      assertNothingLost(cluster, 3);
    }
  }

  @ParameterizedTest(name = "the node that noticed loses its disk: {0}")
  @ValueSource(booleans = {false, true})
  void shouldRecoverFromARestoredZooKeeperOnceAllNodesRun(boolean claimantWiped) throws Exception {
    try (TestCluster cluster = cluster(3)) {
      create(cluster, 3);
      write(cluster, 20);
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      cluster.kill(N3);
      moveLeadership(cluster);
      restore(cluster, zooKeeper);

      start(cluster, N3, N2);
      awaitDetail(cluster, N3, "ZooKeeper was restored");
      assertRefused(cluster, "start and connect [n1]");
      if (claimantWiped) {
        cluster.stop(N2);
        Backup.deleteTree(cluster.directory(N2));
        cluster.start(N2);
      }
      cluster.start(N1);

      assertNothingLost(cluster, 3);
    }
  }

  @Test
  void shouldFindRecordsThatWereReassignedAfterTheBackup() throws Exception {
    try (TestCluster cluster = cluster(4)) {
      create(cluster, 2);
      write(cluster, 5);
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      with(cluster, client -> client.reassign("t", 0, List.of(N3, N4)).join());
      write(cluster, 5);
      restore(cluster, zooKeeper);

      start(cluster, N1, N2, N3, N4);

      assertNothingLost(cluster, 2);
    }
  }

  @Test
  void shouldRecoverFromAZooKeeperThatWasRestoredUnderRunningNodes() throws Exception {
    try (TestCluster cluster = cluster(3);
        LoggedMessages logged = new LoggedMessages()) {
      create(cluster, 3);
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      // Advance ZooKeeper's transaction id far beyond the backup, so that the restored server
      // refuses the nodes for having seen later ids. If the gap were small, the nodes could close
      // it by writing their committed offsets to ZooKeeper.
      cluster.zooKeeper.write(100);
      moveLeadership(cluster);

      cluster.zooKeeper.stop();
      zooKeeper.restore();
      cluster.zooKeeper.restart();
      awaitDetail(cluster, N1, "restart this node if ZooKeeper was restored");
      cluster.zooKeeper.write(200);

      for (NodeId node : List.of(N1, N2, N3)) {
        logged.await("node " + node + " is back in service");
      }
      assertNothingLost(cluster, 3);
    }
  }

  @Test
  void shouldStayOfflineIfAStaleNodeStoredRecordsAfterTheRestore() throws Exception {
    given.put("replica.recovery.wait.max", "100ms");
    try (TestCluster cluster = cluster(3)) {
      create(cluster, 3);
      write(cluster, 5);
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      cluster.kill(N3);
      moveLeadership(cluster);
      restore(cluster, zooKeeper);
      cluster.start(N3);
      write(cluster, 1);

      start(cluster, N1, N2);

      awaitDetail(cluster, N3, "stored new records after ZooKeeper was restored");
      assertRefused(cluster, "ZooKeeper was restored");

      // Delete the logs of n1 and n2, as an operator would do to keep the records that n3 stored
      // after the restore.
      acknowledged.subList(5, acknowledged.size() - 1).clear();
      List.of(N1, N2, N3).forEach(cluster::kill);
      for (NodeId node : List.of(N1, N2)) {
        Backup.deleteTree(cluster.directory(node).resolve("logs/t-0-" + topic));
      }
      start(cluster, N1, N2, N3);
      assertNothingLost(cluster, 3);
    }
  }

  @Test
  void shouldNotHideATopicThatWasCreatedAfterTheBackup() throws Exception {
    try (TestCluster cluster = cluster(3)) {
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      create(cluster, 3);
      write(cluster, 1);
      restore(cluster, zooKeeper);

      start(cluster, N1, N2, N3);
      cluster.client.createTopic("t", 1, 3);

      awaitDetail(cluster, N1, "logs/t-0-" + topic + ", but ZooKeeper does not have that topic");
      assertRefused(cluster, "restore a ZooKeeper backup made after its creation");
    }
  }

  /** What distinguishes the restored cluster from the one that the client remembers. */
  enum Restored {
    OTHER_LEADER,
    SAME_LEADER,
    ONE_NODE_DOWN,
    NO_TOPIC
  }

  @ParameterizedTest
  @EnumSource(Restored.class)
  void shouldTellAClientThatOutlivedARestoreOfTheWholeClusterToReopen(Restored restored)
      throws Exception {
    try (TestCluster cluster = cluster(3);
        LogClient old = cluster.connect("old", "20s")) {
      if (restored != Restored.NO_TOPIC) {
        create(cluster, 3);
        write(cluster, 5);
      }
      List<Backup> all = new ArrayList<>();
      cluster.killAll();
      all.add(Backup.of(cluster.zooKeeper.directory(), backups));
      for (NodeId node : List.of(N1, N2, N3)) {
        all.add(Backup.of(cluster.directory(node), backups));
      }
      start(cluster, N1, N2, N3);
      if (restored == Restored.NO_TOPIC) {
        create(cluster, 3);
      }
      ReplicatedLog log = old.open("t", 0);
      for (NodeId leader : List.of(N1, N2, N1, N2, N1, N2, N1, N2, N1, N3)) {
        append(log, "lost");
        cluster.awaitInSync(topic, 0, 3);
        old.transferLeadership("t", 0, leader).join();
      }
      append(log, "lost");

      cluster.killAll();
      cluster.zooKeeper.stop();
      for (Backup backup : all) {
        backup.restore();
      }
      cluster.zooKeeper.restart();
      start(cluster, N1, N2);
      if (restored != Restored.ONE_NODE_DOWN) {
        cluster.start(N3);
      }
      if (restored != Restored.NO_TOPIC) {
        write(cluster, 1);
      }
      if (restored == Restored.SAME_LEADER) {
        cluster.awaitInSync(topic, 0, 3);
        with(cluster, client -> client.transferLeadership("t", 0, N3).join());
        // This leader may commit an append before the client has detected the restore.
        Eventually.until(() -> "an error", () -> catchThrowable(() -> append(log, "x")) != null);
      }

      List<Runnable> requests =
          List.of(
              () -> append(log, "x"),
              () -> readAll(log),
              () -> old.describe("t").join(),
              () -> old.transferLeadership("t", 0, N1).join());
      for (Runnable request : requests) {
        assertThat(catchThrowable(request::run))
            .hasMessageEndingWith(
                "the cluster has gone back in time, as after a restore from a backup;"
                    + " close this client and open a new one");
      }
    }
  }

  @Test
  void shouldKeepAClientWorkingAcrossARestoreOfZooKeeperAlone() throws Exception {
    try (TestCluster cluster = cluster(3);
        LogClient old = cluster.connect("old", "30s")) {
      create(cluster, 3);
      Backup zooKeeper = Backup.of(cluster.zooKeeper.directory(), backups);
      moveLeadership(cluster);
      write(old.open("t", 0), 1);
      restore(cluster, zooKeeper);

      var pending = old.open("t", 0).append(new byte[1]);
      start(cluster, N1, N2, N3);

      assertThat(pending.join().offset()).isEqualTo(acknowledged.size());
    }
  }

  @Test
  void shouldNotTakeAMissingOldestSegmentForRetention() throws Exception {
    given.put("log.segment.bytes", "4KiB");
    try (TestCluster cluster = cluster(3)) {
      create(cluster, 3);
      write(cluster, 60);
      cluster.killAll();
      Path log = cluster.directory(N1).resolve("logs/t-0-" + topic);
      Files.delete(log.resolve("0".repeat(20) + ".log"));
      Files.delete(log.resolve("checkpoint"));

      start(cluster, N1, N2, N3);
      cluster.awaitInSync(topic, 0, 3);
      with(cluster, client -> client.transferLeadership("t", 0, N1).join());

      assertNothingLost(cluster, 3);
    }
  }

  /** The fault that keeps a node from supplying committed records of which it has the only copy. */
  enum Hindrance {
    NO_INBOUND,
    NO_PEERS,
    NO_ZOOKEEPER,
    FULL_DISK
  }

  @ParameterizedTest
  @EnumSource(Hindrance.class)
  void shouldNotGiveUpRecordsThatARunningNodeKnowsToBeCommitted(Hindrance hindrance)
      throws Exception {
    StallingDisk disk = new StallingDisk();
    try (TestCluster cluster = impatientCluster(disk)) {
      rollBackTheOnlyFollower(cluster);
      hinder(cluster, hindrance, disk);
      start(cluster, N3, N2);

      switch (hindrance) {
        // Leadership moves back and forth, and each move is a chance for n2 to wrongly give up the
        // records.
        case NO_INBOUND -> assertYields(cluster, 5);
        case NO_PEERS -> assertYields(cluster, 3);
        case NO_ZOOKEEPER, FULL_DISK -> {
          try (LogClient client = cluster.connect("refused", "3s")) {
            assertThat(catchThrowable(() -> append(client.open("t", 0), UNACKNOWLEDGED)))
                .as("an append fails for longer than the recovery wait")
                .isNotNull();
          }
          awaitDetail(cluster, N2, "lacks committed records that [n1] reported");
        }
      }

      cluster.kill(N1);
      disk.freeSpace();
      cluster.heal(N1);
      cluster.zooKeeperLink(N1).heal();
      cluster.start(N1);
      write(cluster, 1);
      cluster.awaitInSync(topic, 0, 3);
      with(
          cluster,
          client ->
              assertThat(readAll(client.open("t", 0)))
                  .filteredOn(record -> !record.equals(UNACKNOWLEDGED))
                  .isEqualTo(acknowledged));
    }
  }

  @Test
  void shouldHearFromANodeThatIsStillWaitingForZooKeeperAtItsStart() throws Exception {
    try (TestCluster cluster = impatientCluster(new StallingDisk())) {
      rollBackTheOnlyFollower(cluster);
      awaitCheckpoint(cluster);
      cluster.kill(N1);
      // This start may time out, because n1 cannot reach ZooKeeper. If n1 has reported its
      // committed offset to n2 by then, that report remains valid.
      Thread starting =
          new Thread(
              () -> {
                var unused = catchThrowable(() -> cluster.start(N1));
              });
      starting.start();
      try {
        start(cluster, N3, N2);

        awaitDetail(cluster, N2, "lacks committed records that [n1] reported");
      } finally {
        cluster.zooKeeperLink(N1).heal();
        starting.join();
      }
    }
  }

  @Test
  void shouldSayWhatItGaveUpWhileNoNodeKnewAndThenNotBeBlockedByALateReport() throws Exception {
    try (TestCluster cluster = impatientCluster(new StallingDisk())) {
      rollBackTheOnlyFollower(cluster);
      awaitCheckpoint(cluster);
      cluster.kill(N1);
      cluster.zooKeeperLink(N1).heal();

      start(cluster, N3, N2);
      awaitDetail(cluster, N2, "t-0 resumed at offset 10 without the logs of [n1]");
      acknowledged.subList(10, acknowledged.size()).clear();
      write(cluster, 1);
      cluster.start(N1);
      awaitDetail(cluster, N1, "committed records would be lost");
      List.of(N2, N3).forEach(cluster::kill);
      start(cluster, N2, N3);

      assertNothingLost(cluster, 2);
    }
  }

  @Test
  void shouldGiveUpReportedRecordsForGoodIfUncleanElectionsAreEnabled() throws Exception {
    try (TestCluster cluster = impatientCluster(new StallingDisk())) {
      rollBackTheOnlyFollower(cluster);
      cluster.stop(N1);
      cluster.zooKeeperLink(N1).heal();
      cluster.start(N1);
      Eventually.until(() -> "a report", () -> cluster.reportedCommits(N1).contains(60L));
      cluster.kill(N1);
      start(cluster, N3, N2);
      awaitDetail(cluster, N2, "lacks committed records that [n1] reported");

      for (String unclean : List.of("true", "false")) {
        List.of(N2, N3).forEach(cluster::kill);
        given.put("unclean.leader.election.enable", unclean);
        cluster.configure(ResolvedSettings.of(given));
        start(cluster, N2, N3);
        cluster.awaitInSync(topic, 0, 2);
        Eventually.until(() -> "no report", () -> cluster.reportedCommits(N1).isEmpty());
      }

      acknowledged.subList(10, acknowledged.size()).clear();
      assertNothingLost(cluster, 2);
    }
  }

  private void hinder(TestCluster cluster, Hindrance hindrance, StallingDisk disk)
      throws StartException {
    switch (hindrance) {
      case NO_INBOUND -> {
        List.of(N2, N3).forEach(node -> cluster.linkBetween(node, N1).cut());
        awaitCheckpoint(cluster);
        cluster.kill(N1);
        cluster.zooKeeperLink(N1).heal();
        cluster.start(N1);
      }
      case NO_PEERS -> {
        cluster.isolate(N1);
        cluster.zooKeeperLink(N1).heal();
        Eventually.until(
            () -> "n1 is elected again", () -> cluster.reports(N1, topic).get(0).epoch() > 0);
      }
      case NO_ZOOKEEPER -> {
        // Force a new epoch first, because n1 would still serve its records in the old one.
        List.of(N2, N3).forEach(node -> cluster.linkBetween(node, N1).cut());
        cluster.start(N2);
        awaitDetail(cluster, N2, "t-0 is waiting to compare logs");
        cluster.kill(N2);
        cluster.heal(N1);
      }
      case FULL_DISK -> {
        cluster.isolate(N1);
        disk.fillUpAfter(0);
        sendUntil(cluster, () -> cluster.status(N1).detail().contains("No space left"));
        cluster.zooKeeperLink(N1).heal();
      }
    }
  }

  private TestCluster impatientCluster(StallingDisk firstDisk) throws StartException {
    given.put("replica.lag.time.max", "1s");
    given.putAll(Map.of("min.insync.replicas", "2", "replica.recovery.wait.max", "1500ms"));
    return new TestCluster(
        3, ResolvedSettings.of(given), node -> node.equals(N1) ? firstDisk : new StallingDisk());
  }

  /**
   * Leaves only n1 running. Its log has 60 committed records and an uncommitted one, while the log
   * of n2 is rolled back to 10 records. n1 stays cut off from ZooKeeper, which therefore knows
   * nothing of the last 50 committed records.
   */
  private void rollBackTheOnlyFollower(TestCluster cluster) throws Exception {
    create(cluster, 3);
    cluster.stop(N3);
    write(cluster, 10);
    cluster.stop(N2);
    Backup old = Backup.of(cluster.directory(N2), backups);
    cluster.start(N2);
    cluster.awaitInSync(topic, 0, 2);
    // Without ZooKeeper, n2 cannot take over when the session of n1 expires.
    List.of(N1, N2).forEach(node -> cluster.zooKeeperLink(node).cut());
    write(cluster, 50);
    cluster.kill(N2);
    cluster.zooKeeperLink(N2).heal();
    sendUntil(cluster, () -> cluster.reports(N1, topic).get(0).logEnd() > acknowledged.size());
    old.restore();
    Eventually.until(() -> "n1 loses its session", () -> cluster.registration(N1) == null);
  }

  private static void sendUntil(TestCluster cluster, BooleanSupplier arrived)
      throws StartException {
    try (LogClient client = cluster.connect("c-" + UUID.randomUUID(), "300ms")) {
      Eventually.until(
          () -> "an append arrives",
          () ->
              catchThrowable(() -> append(client.open("t", 0), UNACKNOWLEDGED)) != null
                  && arrived.getAsBoolean());
    }
  }

  private void assertYields(TestCluster cluster, long untilEpoch) {
    Eventually.until(
        () -> "epoch " + untilEpoch,
        () -> {
          var replica = cluster.reports(N2, topic).get(0);
          assertThat(replica.leads()).as("n2 leads without committed records").isFalse();
          return replica.epoch() >= untilEpoch;
        });
  }

  private void awaitCheckpoint(TestCluster cluster) {
    Path file = cluster.directory(N1).resolve("logs/t-0-" + topic + "/checkpoint");
    Eventually.until(
        () -> "a checkpoint",
        () -> contentOf(file.toFile()).contains("high-watermark " + acknowledged.size()));
  }

  private TestCluster cluster(int nodes) throws StartException {
    return new TestCluster(nodes, ResolvedSettings.of(given));
  }

  private void create(TestCluster cluster, int replicas) {
    topic = cluster.client.createTopic("t", 1, replicas);
    assertThat(cluster.awaitLeader(topic, 0)).isEqualTo(N1);
  }

  private static void start(TestCluster cluster, NodeId... nodes) throws StartException {
    for (NodeId node : nodes) {
      cluster.start(node);
    }
  }

  private static void with(TestCluster cluster, Consumer<LogClient> work) throws StartException {
    try (LogClient client = cluster.connect("c-" + UUID.randomUUID(), "30s")) {
      work.accept(client);
    }
  }

  private void write(TestCluster cluster, int records) throws StartException {
    with(cluster, client -> write(client.open("t", 0), records));
  }

  private void write(ReplicatedLog log, int records) {
    for (int i = 0; i < records; i++) {
      String record = acknowledged.size() + "-".repeat(200);
      append(log, record);
      acknowledged.add(record);
    }
  }

  private void moveLeadership(TestCluster cluster) throws StartException {
    with(
        cluster,
        client -> {
          for (NodeId leader : List.of(N2, N1, N2, N1, N2, N1)) {
            client.transferLeadership("t", 0, leader).join();
            write(client.open("t", 0), 5);
          }
        });
  }

  private static void restore(TestCluster cluster, Backup zooKeeper) throws IOException {
    List.copyOf(cluster.running.keySet()).forEach(cluster::kill);
    cluster.zooKeeper.stop();
    zooKeeper.restore();
    cluster.zooKeeper.restart();
  }

  private static void awaitDetail(TestCluster cluster, NodeId node, String text) {
    Eventually.until(
        () -> text + " in " + cluster.status(node),
        () -> cluster.status(node).detail().contains(text));
  }

  /**
   * Asserts that appends and reads fail with the given cause. A short deadline may expire before
   * any node has responded, so each request is retried until a node does respond.
   */
  private static void assertRefused(TestCluster cluster, String cause) throws StartException {
    try (LogClient client = cluster.connect("refused", "500ms")) {
      ReplicatedLog log = client.open("t", 0);
      for (Runnable request : List.<Runnable>of(() -> append(log, "x"), () -> readAll(log))) {
        List<String> errors = new ArrayList<>();
        Eventually.until(
            () -> cause + " in " + errors,
            () -> {
              Throwable error = catchThrowable(request::run);
              assertThat(error).as("the request fails").isNotNull();
              errors.add(error.toString());
              return error.toString().contains(cause);
            });
      }
    }
  }

  private void assertNothingLost(TestCluster cluster, int inSync) throws StartException {
    write(cluster, 1);
    cluster.awaitInSync(topic, 0, inSync);
    with(cluster, client -> assertThat(readAll(client.open("t", 0))).isEqualTo(acknowledged));
  }
}
