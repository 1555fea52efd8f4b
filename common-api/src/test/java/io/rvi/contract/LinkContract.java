package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.hooks.LinkedCluster;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a slow, overloaded or interrupted link delays no more than it must. */
@Tag("links")
@Tag("slow")
abstract class LinkContract extends FaultPart {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /** Keeps a leader whose links are slow from giving way to one whose links are not. */
  private static final Map<String, String> NO_FAILOVER = Map.of("failureDetection", "30s");

  private static final Map<String, String> HASTY = Map.of("request.deadline", "2s");
  private static final int DEFAULT_DETECTION_MS = 600;

  /** The detection time that Kafka's default session and heartbeat give. */
  private static final int KAFKA_DETECTION_MS = 8_563;

  /** A cluster with one record in its log, and the roles of its nodes. */
  private record Group(
      LinkedCluster cluster, LogClient client, NodeId leader, List<NodeId> followers) {
    ReplicatedLog log() {
      return client.open(TOPIC, 0);
    }

    void limitReplication(long bytesPerSecond) {
      followers.forEach(follower -> cluster.limit(leader, follower, bytesPerSecond));
    }

    long carriedTo(NodeId follower) {
      return cluster.carried(leader, follower);
    }

    boolean hasStored(NodeId node, long end) {
      return partition(client).replicaStates().stream()
          .anyMatch(replica -> replica.node().equals(node) && replica.logEnd() == end);
    }
  }

  private Group start(Map<String, String> settings) throws Exception {
    assumeTrue(clusters() instanceof LinkedCluster.Factory, "these clusters have no proxies");
    LinkedCluster cluster = own(((LinkedCluster.Factory) clusters()).createLinked(3, settings));
    LogClient client = clientWithTopic(cluster);
    Outcomes.append(client.open(TOPIC, 0), "first");
    NodeId leader = leader(cluster, client);
    List<NodeId> followers = cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
    return new Group(cluster, client, leader, followers);
  }

  @ParameterizedTest
  @ValueSource(ints = {DEFAULT_DETECTION_MS, KAFKA_DETECTION_MS})
  void shouldAcknowledgeMostOfAnOverloadAndLeaveLittleWorkBehind(int detectionMs) throws Exception {
    Group group = start(Map.of("failureDetection", detectionMs + "ms"));
    LinkedCluster cluster = group.cluster();
    SoftAssertions softly = new SoftAssertions();

    ReplicatedLog far = cluster.connect("far", HASTY).open(TOPIC, 0);
    cluster.nodes().forEach(to -> cluster.limit("far", to, 2 * MIB));
    overload(group, far, "the client's link", softly);

    for (NodeId from : cluster.nodes()) {
      cluster.nodes().forEach(to -> cluster.limit(from, to, 2 * MIB));
    }
    overload(group, cluster.connect("near", HASTY).open(TOPIC, 0), "the nodes' links", softly);

    softly.assertAll();
  }

  /** Offers four times the load that a link can carry, for three deadlines. */
  private static void overload(Group group, ReplicatedLog log, String link, SoftAssertions softly) {
    Await.until("an append succeeds", () -> succeeds(log.append(new byte[1])));
    long storedBefore = partition(group.client()).highWatermark();

    List<CompletableFuture<Appended>> appends = offer(log, 200, 256 * KIB, Duration.ofMillis(30));
    long acknowledged = appends.stream().filter(LinkContract::succeeds).count();
    long storedAtEnd = partition(group.client()).highWatermark();
    Await.until("an append succeeds", () -> succeeds(log.append(new byte[1])));
    long stored = partition(group.client()).highWatermark();

    softly
        .assertThat(acknowledged)
        .as("acknowledged in an overload of " + link)
        .isGreaterThan((stored - storedBefore) / 2);
    softly
        .assertThat(stored - storedAtEnd)
        .as("stored after an overload of " + link)
        .isLessThanOrEqualTo(2 * Settings.defaults().get(CommonSettings.IN_FLIGHT));
  }

  @ParameterizedTest
  @ValueSource(ints = {DEFAULT_DETECTION_MS, KAFKA_DETECTION_MS})
  void shouldReplaceAClientsConnectionOnlyIfItIsDead(int detectionMs) throws Exception {
    // given a deadline of two detection times, and a margin for a busy machine
    Group group = start(Map.of("failureDetection", detectionMs + "ms"));
    LinkedCluster cluster = group.cluster();
    Map<String, String> given =
        Map.of("linger", "1ms", "request.deadline", 2 * detectionMs + 2_000 + "ms");
    ReplicatedLog log = cluster.connect("writer", given).open(TOPIC, 0);
    Await.until("an append succeeds", () -> succeeds(log.append(new byte[1])));
    long opened = cluster.connectionsOpened("writer", group.leader());
    SoftAssertions softly = new SoftAssertions();

    // when the connection is healthy, and then slow
    offer(log, 4_000, 100, Duration.ofNanos(700_000)).forEach(Outcomes::result);
    cluster.limit("writer", group.leader(), 700 * KIB);
    Outcomes.result(log.append(new byte[MIB]));

    // then it is kept
    softly.assertThat(cluster.connectionsOpened("writer", group.leader())).isEqualTo(opened);

    // and when it is dead, then it is replaced in time
    cluster.loseConnections("writer");
    softly.assertThat(log.append(new byte[1])).succeedsWithin(Outcomes.PATIENCE);
    softly.assertAll();
  }

  @Test
  void shouldNotRepeatAppendsThatAreOnlySlowToReplicate() throws Exception {
    // given a client whose own timeouts are far shorter than the replication will take
    Group group = start(NO_FAILOVER);
    LinkedCluster cluster = group.cluster();
    ReplicatedLog log =
        cluster
            .connect("wary", Map.of("failureDetection", "600ms", "request.deadline", "50s"))
            .open(TOPIC, 0);
    group.limitReplication(512 * KIB);
    long before = group.carriedTo(group.followers().get(0));

    // when
    appendAll(log, 5, MIB);
    Outcomes.append(log, "last");

    // then
    awaitLevel(cluster, group.client());
    assertThat(group.carriedTo(group.followers().get(0)) - before).isLessThan(7 * MIB);
  }

  @Test
  void shouldServeAProducerWhileOthersUploadSlowly() throws Exception {
    // given
    Group group = start(NO_FAILOVER);
    LinkedCluster cluster = group.cluster();
    List<String> names = Stream.generate(this::freshName).limit(24).toList();
    List<ReplicatedLog> slowLogs = new ArrayList<>();
    for (String name : names) {
      ReplicatedLog slow = cluster.connect(name, PATIENT).open(TOPIC, 0);
      Outcomes.append(slow, name);
      cluster.limit(name, group.leader(), 40 * KIB);
      slowLogs.add(slow);
    }
    List<CompletableFuture<Appended>> uploads =
        slowLogs.stream().map(slow -> slow.append(new byte[MIB])).toList();
    for (String name : names) {
      Await.until(name + " is uploading", () -> cluster.carried(name, group.leader()) > 32 * KIB);
    }

    // when
    for (int recordBytes : List.of(1, 64 * KIB, MIB)) {
      appendAll(group.log(), 3, recordBytes);
    }

    // then
    assertThat(uploads).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void shouldCatchUpOverASlowLinkThatKeepsStalling() throws Exception {
    // given
    Group group = start(Map.of());
    LinkedCluster cluster = group.cluster();
    NodeId behind = group.followers().get(0);
    cluster.kill(behind);
    appendAll(group.log(), 80, 64 * KIB);
    long end = partition(group.client()).logEnd();
    long bytesPerSecond = 800 * KIB;
    cluster.limit(group.leader(), behind, bytesPerSecond);
    long before = group.carriedTo(behind);

    // when
    cluster.start(behind);
    while (!group.hasStored(behind, end)) {
      long stallAt = group.carriedTo(behind) + 5 * MIB / 4;
      Await.until(
          "the link carries the backlog",
          () -> group.carriedTo(behind) > stallAt || group.hasStored(behind, end));
      cluster.stall(group.leader(), behind);
      cluster.limit(group.leader(), behind, 1); // Otherwise the link would make up for the stall.
      let(Duration.ofSeconds(2));
      cluster.limit(group.leader(), behind, bytesPerSecond);
      cluster.repair(group.leader(), behind);

      // then
      assertThat(group.carriedTo(behind) - before).isLessThan(10 * MIB);
    }
  }

  /** A limit that doubled throughout the silence would outlast the append's deadline. */
  @Test
  void shouldUseARepairedLinkHoweverLongItWasSilent() throws Exception {
    // given
    Group group = start(Map.of());
    LinkedCluster cluster = group.cluster();
    NodeId repaired = group.followers().get(0);
    List<NodeId> others = List.of(group.leader(), group.followers().get(1));
    ReplicatedLog hasty =
        cluster.connect("hasty", Map.of("request.deadline", "10s")).open(TOPIC, 0);
    others.forEach(other -> cluster.stall(repaired, other));
    Outcomes.append(hasty, "during the silence");
    let(Duration.ofSeconds(21));

    // when
    others.forEach(other -> cluster.loseConnections(repaired, other));
    others.forEach(other -> cluster.repair(repaired, other));
    cluster.kill(group.followers().get(1));

    // then
    assertThat(Outcomes.append(hasty, "after the repair").offset()).isEqualTo(2);
  }

  private static void appendAll(ReplicatedLog log, int records, int recordBytes) {
    Stream.generate(() -> log.append(new byte[recordBytes]))
        .limit(records)
        .toList()
        .forEach(Outcomes::result);
  }

  private static List<CompletableFuture<Appended>> offer(
      ReplicatedLog log, int records, int recordBytes, Duration apart) {
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < records; i++) {
      appends.add(log.append(new byte[recordBytes]));
      let(apart);
    }
    return appends;
  }

  private static boolean succeeds(CompletableFuture<Appended> append) {
    return Outcomes.result(append.handle((appended, failure) -> failure == null));
  }

  /** Lets a fault or a load last for a time. No test waits for a result in this way. */
  private static void let(Duration pass) {
    long endNanos = System.nanoTime() + pass.toNanos();
    for (long left = pass.toNanos(); left > 0; left = endNanos - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
