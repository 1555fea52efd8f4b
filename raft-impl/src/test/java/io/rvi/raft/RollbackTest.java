package io.rvi.raft;

import static io.rvi.raft.DroppedMessages.drop;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.node.ObservedNodes;
import io.rvi.raft.storage.StoredGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node whose data directory is replaced by an older copy of itself. */
@Tag("slow")
final class RollbackTest {
  private static final NodeId INTACT = new NodeId(1);
  private static final NodeId RESTORED = new NodeId(2);
  private static final NodeId LAGGING = new NodeId(3);

  @TempDir Path backups;
  private final ObservedNodes nodes = new ObservedNodes();
  private ContractCluster cluster;
  private LogClient client;

  @BeforeEach
  void startCluster() throws Exception {
    cluster =
        EmbeddedClusters.of(nodes.of(new RaftBackend()))
            .create(3, Map.of("request.deadline", "30s"));
    client = cluster.connect("client", Map.of());
  }

  @AfterEach
  void stopCluster() {
    DroppedMessages.dropNone();
    cluster.close();
  }

  /**
   * The lagging node must not help to elect a leader that lacks the intact node's commits, even
   * though the lagging node never restarts.
   */
  @Test
  void shouldStayOfflineAndSayWhyUntilTheIntactReplicaLeads() throws Exception {
    // given records and a topic that only two nodes have
    client.createTopic("old", 1, 3).get();
    assertThat(append("old")).isZero();
    awaitOnAll("old", 1);
    cluster.stop(RESTORED);
    backUp(RESTORED);
    cluster.start(RESTORED);
    awaitOnAll("old", 1);
    // Wait for the restarted node to catch up. Until then it suspects that its log was rolled back,
    // and votes only for the candidate with the newest log. That could be the lagging node, if it
    // leads when it is cut off below and then logs the next request.
    await("the restarted node to catch up in all groups", () -> !nodes.isInDoubt(RESTORED));
    drop((from, to) -> from.equals(LAGGING) || to.equals(LAGGING));
    assertThat(append("old")).isEqualTo(1);
    client.createTopic("new", 1, 3).get();
    assertThat(append("new")).isZero();

    // when one of those nodes is rolled back, and the other responds but cannot win an election
    rollBackAndMuteTheIntactNode();

    // then
    assertOffline();
    LogClient hasty = cluster.connect("hasty", Map.of("request.deadline", "3s"));
    await(
        "a client's error to give every node's explanation",
        () ->
            hasty
                .createTopic("unsent", 1, 3)
                .handle((created, failure) -> String.valueOf(failure))
                .thenApply(
                    error ->
                        error.contains("n1: a majority responds but elects nobody")
                            && error.contains("n2, n3: n1 has a newer log and must lead"))
                .join());
    drop((from, to) -> false);
    assertThat(append("old")).isEqualTo(2);
    assertThat(append("new")).isEqualTo(1);
    awaitOnAll("old", 3);
    awaitOnAll("new", 2);
  }

  /**
   * The restored node must not campaign. If it did, the lagging node would vote for it, because the
   * restored log is ahead of the lagging node's log.
   */
  @Test
  void shouldNotCampaignWhileAPeerHasANewerLog() throws Exception {
    // given a backup that is newer than the lagging node's logs and older than the intact node's
    // logs
    client.createTopic("old", 1, 3).get();
    assertThat(append("old")).isZero();
    awaitOnAll("old", 1);
    drop((from, to) -> from.equals(LAGGING) || to.equals(LAGGING));
    assertThat(append("old")).isEqualTo(1);
    client.createTopic("copied", 1, 3).get();
    assertThat(append("copied")).isZero();
    cluster.stop(RESTORED);
    backUp(RESTORED);
    cluster.start(RESTORED);
    assertThat(append("old")).isEqualTo(2);
    client.createTopic("new", 1, 3).get();

    // when
    rollBackAndMuteTheIntactNode();

    // then
    assertOffline();
    drop((from, to) -> false);
    assertThat(append("old")).isEqualTo(3);
    awaitOnAll("old", 4);
  }

  /**
   * A node restarts while the messages from one of its peers are dropped, as in the rollback tests.
   * Here, however, nothing was rolled back.
   */
  @Test
  void shouldElectALeaderBesideAMutedPeerWithAnUncommittedTail() throws Exception {
    // given an entry that only the leader has
    client.createTopic("t", 1, 3).get();
    client.transferLeadership("t", 0, INTACT).get();
    assertThat(append("t")).isZero();
    awaitOnAll("t", 1);
    cluster.kill(RESTORED);
    try (LogClient abandoned = cluster.connect("abandoned", Map.of())) {
      abandoned.open("t", 0).append(new byte[1]).get();
      drop((from, to) -> from.equals(INTACT));
      var unused = abandoned.open("t", 0).append(new byte[1]);
      await(
          "the entry to be logged",
          () -> describe("t").replicaStates().stream().anyMatch(state -> state.logEnd() == 3));
    }

    // when
    cluster.start(RESTORED);

    // then
    assertThat(append("t")).isEqualTo(2);
    assertThat(cluster.status(RESTORED).detail())
        .contains("gave up the newest entries of t/0 on " + INTACT);
  }

  private void rollBackAndMuteTheIntactNode() throws Exception {
    cluster.kill(RESTORED);
    restore(RESTORED);
    await(
        "the cut-off node to step down",
        () -> describe("old").leader().filter(LAGGING::equals).isEmpty());
    drop((from, to) -> from.equals(INTACT));
    cluster.start(RESTORED);
  }

  private void assertOffline() {
    String cause = " is overdue: " + INTACT + " has a newer log and must lead; check";
    await(
        "an explanation, or a leader that lacks the record",
        () ->
            Stream.of("catalog", "old/0")
                    .allMatch(group -> cluster.status(RESTORED).detail().contains(group + cause))
                || leaderThatLacksTheRecord().isPresent());
    assertThat(leaderThatLacksTheRecord()).isEmpty();
  }

  private Optional<NodeId> leaderThatLacksTheRecord() {
    return describe("old").leader().filter(leader -> !leader.equals(INTACT));
  }

  @Test
  void shouldReplaceAConflictingTailBelowTheLeadersMatchIndex() throws Exception {
    // given a backup that ends in an entry that was never committed
    client.createTopic("t", 1, 3).get();
    assertThat(append("t")).isZero();
    awaitOnAll("t", 1);
    NodeId deposed = Waits.awaitLeader(client, "t");
    LogClient abandoned = cluster.connect("abandoned", Map.of());
    abandoned.open("t", 0).append(new byte[1]).get();
    drop((from, to) -> from.equals(deposed));
    var unused = abandoned.open("t", 0).append(new byte[1]);
    await(
        "the entry to be logged",
        () -> describe("t").replicaStates().stream().anyMatch(state -> state.logEnd() == 3));
    abandoned.close();
    cluster.kill(deposed);
    backUp(deposed);
    drop((from, to) -> false);
    append("t");
    long end = append("t") + 1;
    cluster.start(deposed);
    awaitOnAll("t", end);

    // when the node returns from the backup, and the leader has already seen it acknowledge later
    // entries
    cluster.stop(deposed);
    restore(deposed);
    cluster.start(deposed);

    // then
    awaitOnAll("t", end);
  }

  @Test
  void shouldReplaceACopyFromWhenItWasTheOnlyVoter() throws Exception {
    NodeId first = growAfterBackingUpTheOnlyVoter(3);

    cluster.start(first);

    assertThat(append("t")).isEqualTo(2);
    awaitOnAll("t", 3);
    await("the status to clear", () -> cluster.status(first).detail().isEmpty());
  }

  @Test
  void shouldNotOpenACopyFromWhenItWasTheOnlyVoterAndNameARemedy() throws Exception {
    NodeId first = growAfterBackingUpTheOnlyVoter(2);
    NodeId second = cluster.nodes().get(first.value() % 3);

    cluster.start(first);

    assertThat(cluster.status(first).detail())
        .contains("t/0", "predates a reassignment", "a copy of the one on " + second);
    cluster.stop(first);
    cluster.stop(second);
    Path home = StoredGroups.home(cluster.dataDir(first), "t");
    DataDirs.deleteTree(home);
    DataDirs.copyTree(StoredGroups.home(cluster.dataDir(second), "t"), home);
    cluster.start(second);
    cluster.start(first);
    assertThat(append("t")).isEqualTo(2);
  }

  @Test
  void shouldReplaceACopyFromWhenTheOnlyVoterWasPlanned() throws Exception {
    NodeId first = growAfterBackingUpTheOnlyVoter(3);
    DataDirs.deleteTree(StoredGroups.home(cluster.dataDir(first), "t"));
    StoredGroups.markPlanned(cluster.dataDir(first), "t");

    cluster.start(first);

    awaitOnAll("t", 2);
    assertThat(append("t")).isEqualTo(2);
  }

  /**
   * Backs up a partition's only voter, adds replicas and appends a second record. Returns the
   * original voter, which is stopped and restored from the backup with only the first record.
   */
  private NodeId growAfterBackingUpTheOnlyVoter(int replicas) throws Exception {
    client.createTopic("t", 1, 1).get();
    assertThat(append("t")).isZero();
    NodeId first = describe("t").replicas().get(0);
    cluster.stop(first);
    backUp(first);
    cluster.start(first);
    List<NodeId> two = List.of(first, cluster.nodes().get(first.value() % 3));
    client.reassign("t", 0, replicas == 2 ? two : cluster.nodes()).get();
    assertThat(append("t")).isEqualTo(1);
    cluster.stop(first);
    restore(first);
    return first;
  }

  private void backUp(NodeId node) throws IOException {
    DataDirs.copyTree(cluster.dataDir(node), backups.resolve(node.toString()));
  }

  private void restore(NodeId node) throws IOException {
    DataDirs.deleteTree(cluster.dataDir(node));
    DataDirs.copyTree(backups.resolve(node.toString()), cluster.dataDir(node));
  }

  private long append(String topic) throws Exception {
    return client.open(topic, 0).append(new byte[1]).get().offset();
  }

  private TopicDescription.Partition describe(String topic) {
    return client.describe(topic).join().partitions().get(0);
  }

  private void awaitOnAll(String topic, long records) {
    await(
        "all replicas of " + topic + " to hold " + records,
        () ->
            describe(topic).replicaStates().stream()
                    .filter(state -> state.highWatermark() == records)
                    .count()
                == 3);
  }
}
