package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.LogConsumer.ConsumedRecord;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.Capability;
import io.rvi.spi.Feature;
import io.rvi.spi.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests outages in which all or most of the cluster's nodes go down and come back. */
@Tag("outages")
@Tag("slow")
abstract class OutageContract extends FaultPart {
  private static final Map<String, String> HASTY = Map.of("request.deadline", "2s");

  /** A deadline that outlasts {@link Outcomes#PATIENCE}. */
  private static final Map<String, String> TIRELESS = Map.of("request.deadline", "5min");

  /**
   * The time within which an operation of a {@code HASTY} client must end: its short deadline plus
   * a margin for a busy machine.
   */
  private static final Duration HASTY_BOUND = Duration.ofSeconds(15);

  @ParameterizedTest
  @EnumSource
  void shouldHaveEveryAcknowledgedRecordAfterAllNodesWereDown(CrashContract.Stop stop)
      throws Exception {
    // given
    assumeStops(stop);
    assumeCapable(Capability.DURABLE);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Production production = Production.start(log, "p");
    production.awaitProgress();

    // when
    for (NodeId node : cluster.nodes()) {
      stop.apply(cluster, node);
    }
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }
    production.awaitProgress();

    // then
    production.finish();
    awaitLevel(cluster, client);
    production.check(everything(log));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void shouldServeWithAnyNumberOfReplicasAndAfterARestartOfAll(int nodes) throws Exception {
    // given
    assumeCapable(Capability.DURABLE);
    ContractCluster cluster = cluster(nodes);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Outcomes.append(log, "before");

    // when
    cluster.nodes().forEach(cluster::kill);
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }

    // then
    assertThat(Outcomes.append(log, "after").offset()).isOne();
    assertThat(Outcomes.readTexts(log, 2)).containsExactly("before", "after");
  }

  @Test
  void shouldEndEveryOperationWithinItsDeadlineWhenNoNodeRuns() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    clientWithTopic(cluster);
    LogClient hasty = cluster.connect("hasty", HASTY);
    ReplicatedLog log = hasty.open(TOPIC, 0);
    awaitReached(log);

    // when
    cluster.nodes().forEach(cluster::kill);
    long startNanos = System.nanoTime();
    CompletableFuture<Appended> append = log.append(Outcomes.bytes("during"));
    List<CompletableFuture<?>> requests =
        List.of(
            log.read(0, 1, Consistency.COMMITTED),
            log.highWatermark(Consistency.COMMITTED),
            hasty.createTopic("other", 1, 3));
    CompletableFuture<TopicDescription> describe = hasty.describe(TOPIC);

    // then
    assertThat(Outcomes.failure(append))
        .isInstanceOfAny(NotCommittedException.class, UnknownOutcomeException.class);
    requests.forEach(OutageContract::checkNobodyAnswered);
    Await.until("described or failed", describe::isDone);
    if (describe.isCompletedExceptionally()) {
      checkNobodyAnswered(describe);
    } else {
      assertThat(describe.join().partitions()).allMatch(one -> one.leader().isEmpty());
    }
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(HASTY_BOUND);
  }

  /** Appends until one attempt meets the short deadline. A busy machine may need several. */
  private static void awaitReached(ReplicatedLog log) {
    Await.until(
        "an append acknowledged within a short deadline",
        () -> {
          CompletableFuture<Appended> append = log.append(Outcomes.bytes("before"));
          Await.until("ended", append::isDone);
          return !append.isCompletedExceptionally();
        });
  }

  private static void checkNobodyAnswered(CompletableFuture<?> request) {
    LogException failure = Outcomes.failure(request);
    assertThat(failure).isInstanceOf(RequestFailedException.class);
    assertThat(failure.code())
        .isIn(ErrorCode.NO_LEADER, ErrorCode.DEADLINE_EXCEEDED, ErrorCode.LEADER_CHANGED);
  }

  @Test
  void shouldEndEachAppendWithinItsDeadlineWhenOneNodeOfThreeIsLeft() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    LogClient hasty = cluster.connect("hasty", HASTY);
    ReplicatedLog log = hasty.open(TOPIC, 0);
    awaitReached(log);

    // when the leader and one follower crash
    NodeId follower = follower(cluster, client);
    cluster.kill(leader(cluster, client));
    cluster.kill(follower);
    long startNanos = System.nanoTime();
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      appends.add(log.append(Outcomes.bytes("r" + i)));
    }
    Await.until("ended", () -> appends.stream().allMatch(CompletableFuture::isDone));

    // then, under any commit rule, each append completes in time and the log matches its outcome
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(HASTY_BOUND);
    for (NodeId node : cluster.nodes()) {
      if (cluster.status(node).state() == NodeStatus.State.STOPPED) {
        cluster.start(node);
      }
    }
    awaitLevel(cluster, client);
    List<String> texts = everything(client.open(TOPIC, 0));
    for (int i = 0; i < appends.size(); i++) {
      check(appends.get(i), "r" + i, texts);
    }
  }

  private static void check(CompletableFuture<Appended> append, String text, List<String> texts) {
    long copies = texts.stream().filter(text::equals).count();
    if (append.isCompletedExceptionally()) {
      LogException failure = Outcomes.failure(append);
      assertThat(copies)
          .as("copies of " + text + ", which ended as " + failure)
          .isLessThanOrEqualTo(failure instanceof NotCommittedException ? 0 : 1);
    } else {
      assertThat(copies).as("copies of acknowledged " + text).isOne();
      assertThat(texts.get((int) append.join().offset())).isEqualTo(text);
    }
  }

  @Test
  void shouldServeTheSameClientAgainOnceNodesAreBack() throws Exception {
    // given
    assumeCapable(Capability.DURABLE);
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Outcomes.append(log, "before");
    cluster.nodes().forEach(cluster::kill);

    // when an append is sent while all nodes are down
    CompletableFuture<Appended> append = log.append(Outcomes.bytes("during"));
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }

    // then
    assertThat(Outcomes.result(append).offset()).isOne();
    assertThat(Outcomes.readTexts(log, 2)).containsExactly("before", "during");
  }

  @Test
  void shouldConsumeTheOtherPartitionsWhileOneIsDeadAndReportTheDeadOne() throws Exception {
    // given
    assumeTrue(has(Feature.PLACEMENT), "every node holds every partition");
    ContractCluster cluster = cluster(3);
    LogClient client = cluster.connect("client", PATIENT);
    Outcomes.result(client.createTopic(TOPIC, 3, 1));
    List<TopicDescription.Partition> partitions =
        Outcomes.result(client.describe(TOPIC)).partitions();
    List<NodeId> doomed = partitions.get(0).replicas();
    int healthy =
        partitions.stream()
            .filter(partition -> !partition.replicas().equals(doomed))
            .findFirst()
            .orElseThrow()
            .partition();
    ReplicatedLog log = client.open(TOPIC, healthy);
    try (LogConsumer tireless = cluster.connect("tireless", TIRELESS).consumer(TOPIC);
        LogConsumer hasty = cluster.connect("hasty", HASTY).consumer(TOPIC)) {
      assertThat(tireless.poll(Duration.ZERO)).isEmpty();
      Await.until("a poll within a short deadline", () -> !failsToPoll(hasty));

      // when
      cluster.kill(doomed.get(0));

      // then records arrive, although no read of the dead partition ends during this test
      for (long offset = 0; offset < 10; offset++) {
        CompletableFuture<List<ConsumedRecord>> poll =
            CompletableFuture.supplyAsync(
                () -> tireless.poll(Outcomes.PATIENCE), ConsumerContract::run);
        Outcomes.append(log, "r" + offset);
        assertThat(Outcomes.result(poll))
            .extracting(ConsumedRecord::partition, one -> one.record().offset())
            .containsExactly(tuple(healthy, offset));
      }

      // and a poll fails, although each one has a record to return
      Await.until(
          "the failure of the dead partition",
          () -> {
            Outcomes.append(log, "more");
            return failsToPoll(hasty);
          });
    }
  }

  private static boolean failsToPoll(LogConsumer consumer) {
    try {
      var unused = consumer.poll(Duration.ZERO);
      return false;
    } catch (RequestFailedException e) {
      checkNobodyAnswered(CompletableFuture.failedFuture(e));
      return true;
    }
  }

  @Test
  void shouldRefuseAppendsAtOnceAsOverloadedWhileNobodyTakesThem() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    clientWithTopic(cluster);
    LogClient small =
        cluster.connect("small", Map.of("request.deadline", "2s", "pendingBytes", "10KiB"));
    ReplicatedLog log = small.open(TOPIC, 0);
    awaitReached(log);
    cluster.nodes().forEach(cluster::kill);

    // when
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      appends.add(log.append(new byte[1024]));
    }

    // then
    List<LogException> failures = appends.stream().map(Outcomes::failure).toList();
    assertThat(failures.subList(10, 20))
        .allSatisfy(
            failure -> {
              assertThat(failure).isInstanceOf(NotCommittedException.class);
              assertThat(failure.code()).isEqualTo(ErrorCode.OVERLOADED);
              assertThat(failure).hasMessageContaining("pendingBytes");
            });
    assertThat(failures.subList(0, 9)).noneMatch(failure -> failure.code() == ErrorCode.OVERLOADED);
  }

  @Test
  void shouldBoundTheNumberOfPendingRecordsHoweverSmallTheyAre() throws Exception {
    // given
    assumeSharedClient();
    ContractCluster cluster = cluster(1);
    ReplicatedLog log = clientWithTopic(cluster).open(TOPIC, 0);
    cluster.nodes().forEach(cluster::kill);

    // when
    for (int i = 0; i < 1 << 20; i++) {
      var unused = log.append(new byte[0]);
    }
    CompletableFuture<Appended> beyond = log.append(new byte[0]);

    // then
    assertThat(beyond).isCompletedExceptionally();
    assertThat(Outcomes.failure(beyond).code()).isEqualTo(ErrorCode.OVERLOADED);
  }

  @Test
  void shouldCloseInSecondsWithAppendsInFlightToNobody() throws Exception {
    // given
    ContractCluster cluster = cluster(3);
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    Outcomes.append(log, "before");
    cluster.nodes().forEach(cluster::kill);
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      appends.add(log.append(new byte[10]));
    }

    // when
    long startNanos = System.nanoTime();
    client.close();

    // then
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(HASTY_BOUND);
    for (CompletableFuture<Appended> append : appends) {
      assertThat(Outcomes.failure(append))
          .isInstanceOfAny(NotCommittedException.class, UnknownOutcomeException.class);
    }
  }
}
