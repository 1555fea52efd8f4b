package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.spi.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the log stays available while nodes stop and restart one at a time. */
@Tag("crashes")
abstract class CrashContract extends FaultPart {
  private static final String UNPAUSABLE = "nodes of this topology can't be paused";
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(5);

  /** How a node stops. */
  enum Stop {
    KILLED,
    IN_ORDER;

    void apply(ContractCluster cluster, NodeId node) {
      if (this == KILLED) {
        cluster.kill(node);
      } else {
        cluster.stop(node);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void shouldGoOnWithoutAFollowerAndBringItLevelAgain(Stop stop) throws Exception {
    // given
    assumeStops(stop);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Production production = Production.start(log, "p");
    production.awaitProgress();
    NodeId follower = follower(cluster, client);

    // when
    stop.apply(cluster, follower);
    production.awaitProgress();
    cluster.start(follower);
    production.awaitProgress();

    // then
    production.finish().checkAllCommitted();
    awaitLevel(cluster, client);
    production.check(everything(log));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void shouldGoOnUnderANewLeaderAndBringTheOldOneLevelAgain(Stop stop) throws Exception {
    // given
    assumeStops(stop);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Production production = Production.start(log, "p");
    production.awaitProgress();
    NodeId leader = leader(cluster, client);
    long epoch = partition(client).epoch();

    // when
    stop.apply(cluster, leader);
    production.awaitProgress();

    // then
    assertThat(leader(cluster, client)).isNotEqualTo(leader);
    assertThat(partition(client).epoch()).isGreaterThan(epoch);
    cluster.start(leader);
    production.awaitProgress();
    production.finish();
    awaitLevel(cluster, client);
    production.check(everything(log));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void shouldKeepEveryAcknowledgedRecordWhileEachReplicaRestartsInTurn(Stop stop) throws Exception {
    // given
    assumeStops(stop);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);

    // when
    List<String> acknowledged = new ArrayList<>();
    for (NodeId node : cluster.nodes()) {
      appendSome(log, acknowledged);
      awaitLevel(cluster, client);
      stop.apply(cluster, node);
      appendSome(log, acknowledged);
      cluster.start(node);
    }
    awaitLevel(cluster, client);

    // then
    assertThat(Outcomes.readTexts(log, acknowledged.size()))
        .containsExactlyElementsOf(acknowledged);
  }

  /**
   * Replication messages have size limits of their own, which must admit the largest record that a
   * client may append.
   */
  @Test
  @Tag("slow")
  void shouldBringAFollowerLevelThatMissedRecordsOfTheLargestSize() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    NodeId follower = follower(cluster, client);
    cluster.kill(follower);

    // when
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      appends.add(log.append(new byte[AppendContract.RECORD_BYTES_MAX]));
    }
    appends.add(log.append(Outcomes.bytes("small")));
    cluster.start(follower);

    // then
    assertThat(appends)
        .extracting(append -> Outcomes.result(append).offset())
        .containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
    awaitLevel(cluster, client);
  }

  @Test
  @Tag("slow")
  void shouldKeepOffsetsDenseAcrossChangesOfLeader() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    List<Long> offsets = new ArrayList<>();
    List<Long> epochs = new ArrayList<>();

    // when
    for (int change = 0; change < 3; change++) {
      for (int i = 0; i < 5; i++) {
        Appended appended = Outcomes.append(log, "r" + offsets.size());
        offsets.add(appended.offset());
        epochs.add(appended.epoch());
      }
      NodeId leader = leader(cluster, client);
      cluster.kill(leader);
      offsets.add(Outcomes.append(log, "r" + offsets.size()).offset());
      cluster.start(leader);
      awaitLevel(cluster, client);
    }

    // then
    assertThat(offsets)
        .containsExactlyElementsOf(IntStream.range(0, 18).mapToObj(Long::valueOf).toList());
    assertThat(epochs).isSorted();
    assertThat(Outcomes.result(log.highWatermark(Consistency.COMMITTED))).isEqualTo(18);
    assertThat(Outcomes.readTexts(log, 18))
        .containsExactlyElementsOf(IntStream.range(0, 18).mapToObj(i -> "r" + i).toList());
  }

  @Test
  @Tag("slow")
  void shouldReadWhatTheOldLeaderCommittedThoughNobodyWritesAgain() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Outcomes.append(log, "committed");

    // when
    cluster.kill(leader(cluster, client));

    // then
    LogClient other = cluster.connect("other", PATIENT);
    assertThat(Outcomes.readTexts(other.open(TOPIC, 0), 1)).containsExactly("committed");
  }

  @Test
  @Tag("slow")
  void shouldKeepEachClientsOrderAcrossALeaderCrash() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    List<Production> productions = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      LogClient own = cluster.connect("producer-" + i, PATIENT);
      productions.add(Production.start(own.open(TOPIC, 0), "p" + i));
    }
    productions.forEach(Production::awaitProgress);

    // when
    cluster.kill(leader(cluster, client));
    productions.forEach(Production::awaitProgress);

    // then
    for (Production production : productions) {
      production.finish();
    }
    List<String> texts = everything(log);
    productions.forEach(production -> production.check(texts));
  }

  @Test
  void shouldAcknowledgeEachAppendAcrossALeaderCrashWhenRetriesAreIdempotent() throws Exception {
    // given
    assumeCapable(Capability.IDEMPOTENT_APPENDS);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Production production = Production.start(log, "p");
    production.awaitProgress();

    // when
    cluster.kill(leader(cluster, client));
    production.awaitProgress();

    // then
    production.finish().checkAllCommitted().check(everything(log));
  }

  @Test
  @Tag("slow")
  void shouldConsumeEachRecordOnceAcrossALeaderCrash() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    List<String> appended = new ArrayList<>();
    List<String> consumed = new ArrayList<>();
    try (LogConsumer consumer = cluster.connect("consumer", PATIENT).consumer(TOPIC)) {
      appendSome(log, appended);
      consume(consumer, consumed, appended.size());

      // when
      cluster.kill(leader(cluster, client));
      appendSome(log, appended);
      consume(consumer, consumed, appended.size());

      // then
      assertThat(consumed).containsExactlyElementsOf(appended);
    }
  }

  @Test
  @Tag("slow")
  void shouldGoOnUnderANewLeaderWhileTheOldOneIsSilent() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    assumeTrue(cluster instanceof PausableCluster, UNPAUSABLE);
    PausableCluster pausable = (PausableCluster) cluster;
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Production production = Production.start(log, "p");
    production.awaitProgress();
    // and a reader whose own failure detection is slow
    ReplicatedLog read =
        cluster
            .connect("reader", Map.of("failureDetection", "4s", "request.deadline", "10s"))
            .open(TOPIC, 0);
    Outcomes.result(read.read(0, 1, Consistency.COMMITTED));
    NodeId leader = leader(cluster, client);

    // when
    pausable.pause(leader);
    production.awaitProgress();
    Outcomes.result(read.read(0, 1, Consistency.COMMITTED));
    pausable.resume(leader);
    production.awaitProgress();

    // then
    production.finish();
    awaitLevel(cluster, client);
    production.check(everything(log));
  }

  @Test
  @Tag("slow")
  void shouldNotAnswerFromThePastAtALeaderThatWasSilent() throws Exception {
    // given a reader that keeps using the leader while it is paused
    assumeCapable(Capability.LINEARIZABLE_READS);
    ContractCluster cluster = cluster(3);
    assumeTrue(cluster instanceof PausableCluster, UNPAUSABLE);
    PausableCluster pausable = (PausableCluster) cluster;
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    ReplicatedLog read =
        cluster
            .connect("reader", Map.of("failureDetection", "10s", "request.deadline", "50s"))
            .open(TOPIC, 0);
    List<String> acknowledged = new ArrayList<>();
    appendSome(log, acknowledged);
    assertThat(Outcomes.result(read.highWatermark(Consistency.LINEARIZABLE)))
        .isEqualTo(acknowledged.size());
    NodeId leader = leader(cluster, client);

    // when a new leader has committed more, and the old one resumes with reads in flight
    pausable.pause(leader);
    appendSome(log, acknowledged);
    List<CompletableFuture<Long>> answers = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      if (i == 25) {
        pausable.resume(leader);
      }
      answers.add(read.highWatermark(Consistency.LINEARIZABLE));
      LockSupport.parkNanos(BETWEEN_QUESTIONS.toNanos());
    }

    // then
    assertThat(answers)
        .allSatisfy(answer -> assertThat(Outcomes.result(answer)).isEqualTo(acknowledged.size()));
  }

  private static void appendSome(ReplicatedLog log, List<String> acknowledged) {
    for (int i = 0; i < 20; i++) {
      String text = "r" + acknowledged.size();
      Outcomes.append(log, text);
      acknowledged.add(text);
    }
  }

  private static void consume(LogConsumer consumer, List<String> consumed, int until) {
    Await.until(
        "consumed " + until + " records",
        () -> {
          consumer.poll(Duration.ofMillis(50)).stream()
              .map(one -> Outcomes.text(one.record().payload()))
              .forEach(consumed::add);
          return consumed.size() >= until;
        });
  }
}
