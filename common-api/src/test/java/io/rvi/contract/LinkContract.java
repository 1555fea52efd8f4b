package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Appended;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.hooks.LinkedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a slow, overloaded or interrupted link delays no more than it must. */
@Tag("links")
abstract class LinkContract extends FaultPart {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /** Keeps a leader whose links are slow from giving way to one whose links are not. */
  private static final Map<String, String> NO_FAILOVER = Map.of("failureDetection", "30s");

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

  @Test
  void shouldLeaveNoMoreWorkAfterAnOverloadThanTheClientMayHavePending() throws Exception {
    // given six times the load that the links can carry, whichever node leads
    Group group = start(Map.of("failureDetection", "1200ms"));
    LinkedCluster cluster = group.cluster();
    int recordBytes = 256 * KIB;
    int pendingRecords = 128;
    for (NodeId from : cluster.nodes()) {
      cluster.nodes().forEach(to -> cluster.limit(from, to, 2 * MIB));
    }
    Map<String, String> hasty =
        Map.of("request.deadline", "2s", "pendingBytes", pendingRecords * recordBytes + "B");
    ReplicatedLog flooded = cluster.connect("flood", hasty).open(TOPIC, 0);
    for (int i = 0; i < 4 * pendingRecords; i++) {
      var unused = flooded.append(new byte[recordBytes]);
      let(Duration.ofMillis(20));
    }

    // when
    long storedAtEnd = partition(group.client()).highWatermark();
    Await.until("an append succeeds", () -> succeeds(flooded.append(new byte[1])));

    // then
    assertThat(partition(group.client()).highWatermark() - storedAtEnd)
        .isLessThan(pendingRecords + pendingRecords / 4);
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
