package io.rvi.isr.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.isr.batch.BatchHeader;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.WireError;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the client against scripted nodes. */
@Tag("slow")
class IsrLogClientTest {
  private static final long PRODUCER = 99;

  private final List<AutoCloseable> closing = new ArrayList<>();
  private ScriptedNode one;
  private ScriptedNode two;

  @BeforeEach
  void start() throws IOException {
    one = new ScriptedNode(1, 1);
    two = new ScriptedNode(2, 1);
    closing.add(one);
    closing.add(two);
  }

  @AfterEach
  void close() throws Exception {
    for (int i = closing.size() - 1; i >= 0; i--) {
      closing.get(i).close();
    }
  }

  private IsrLogClient client(Map<String, String> settings) {
    return client(settings, Map.of(new NodeId(1), one.endpoint(), new NodeId(2), two.endpoint()));
  }

  private IsrLogClient client(Map<String, String> settings, Map<NodeId, Endpoint> nodes) {
    ClientSpec spec =
        new ClientSpec("c", "test", nodes, Settings.resolve(CommonSettings.all(), settings));
    IsrLogClient client = IsrLogClient.connect(spec, PRODUCER);
    closing.add(client);
    return client;
  }

  private ReplicatedLog log(String... settings) {
    return patient(settings).open("t", 0);
  }

  private IsrLogClient patient(String... settings) {
    Map<String, String> given = new HashMap<>();
    for (int i = 0; i < settings.length; i += 2) {
      given.put(settings[i], settings[i + 1]);
    }
    given.putIfAbsent("request.deadline", "60s");
    given.putIfAbsent("failureDetection", "20s");
    return client(given);
  }

  private static CompletableFuture<Appended> append(ReplicatedLog log, String text) {
    return log.append(text.getBytes(StandardCharsets.UTF_8));
  }

  private static long offset(CompletableFuture<Appended> append) throws Exception {
    return append.get().offset();
  }

  private static LogException failure(CompletableFuture<?> future) throws Exception {
    try {
      future.get();
    } catch (ExecutionException e) {
      return (LogException) Objects.requireNonNull(e.getCause());
    }
    throw new AssertionError("it succeeded");
  }

  @Test
  void shouldRetryWithTheSameBytesWhenTheConnectionBroke() throws Exception {
    // given
    ReplicatedLog log = log();
    CompletableFuture<Appended> append = append(log, "a");
    ScriptedNode.Produce lost = one.next();

    // when
    lost.dropConnection();
    ScriptedNode.Produce again = one.next();
    again.commit(7);

    // then
    assertThat(again.bytes()).isEqualTo(lost.bytes());
    assertThat(offset(append)).isEqualTo(7);
  }

  @Test
  void shouldGoToTheNewLeaderWithTheSameBytes() throws Exception {
    // given
    ReplicatedLog log = log();
    CompletableFuture<Appended> append = append(log, "a");
    ScriptedNode.Produce refused = one.next();

    // when
    one.lead(2, 2);
    two.lead(2, 2);
    refused.refuse(WireError.NOT_LEADER);
    ScriptedNode.Produce again = two.next();
    again.commit(3);

    // then
    assertThat(again.bytes()).isEqualTo(refused.bytes());
    assertThat(offset(append)).isEqualTo(3);
  }

  @Test
  void shouldNotGoBackToTheLeaderOfAnOlderEpoch() throws Exception {
    // given a client that follows a leader of epoch 5
    one.lead(1, 5);
    two.lead(1, 5);
    ReplicatedLog log = log();
    CompletableFuture<Appended> append = append(log, "a");
    ScriptedNode.Produce produce = one.next();

    // when both nodes start to report the leader of the older epoch 4
    one.lead(2, 4);
    two.lead(2, 4);
    produce.refuse(WireError.NOT_ENOUGH_REPLICAS);

    // then
    ScriptedNode.Produce again = one.next();
    again.commit(0);
    assertThat(offset(append)).isZero();
    assertThat(two.hasNone()).isTrue();
  }

  @Test
  void shouldSendEverythingAgainInOrderAfterAnEarlierBatchFailed() throws Exception {
    // given three batches in flight
    ReplicatedLog log = log("inFlight", "3", "batchBytes", "1B");
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      appends.add(append(log, "r" + i));
    }
    List<ScriptedNode.Produce> first = List.of(one.next(), one.next(), one.next());

    // when
    first.get(0).refuse(WireError.NOT_ENOUGH_REPLICAS);
    first.get(1).refuse(WireError.OUT_OF_ORDER_SEQUENCE);
    first.get(2).refuse(WireError.OUT_OF_ORDER_SEQUENCE);
    List<ScriptedNode.Produce> second = List.of(one.next(), one.next(), one.next());

    // then
    for (int i = 0; i < 3; i++) {
      assertThat(second.get(i).bytes()).isEqualTo(first.get(i).bytes());
      second.get(i).commit(i);
    }
    ScriptedNode.Produce fourth = one.next();
    assertThat(fourth.header().baseSequence()).isEqualTo(3);
    fourth.commit(3);
    for (int i = 0; i < 4; i++) {
      assertThat(offset(appends.get(i))).isEqualTo(i);
    }
  }

  @Test
  void shouldSayThatTheOutcomeIsUnknownWhenTheLeaderNeverAnswers() throws Exception {
    // given
    ReplicatedLog log = log("request.deadline", "4s", "failureDetection", "10s");

    // when
    CompletableFuture<Appended> append = append(log, "a");
    one.next();

    // then
    assertThat(failure(append))
        .isInstanceOf(UnknownOutcomeException.class)
        .extracting(LogException::code)
        .isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
  }

  @Test
  void shouldMoveAllThatWasNeverStoredToTheNewEpochTogether() throws Exception {
    // given three batches in flight, and one queued
    ReplicatedLog log = log("inFlight", "3", "batchBytes", "1B");
    CompletableFuture<Appended> given = append(log, "a");
    List<CompletableFuture<Appended>> others = new ArrayList<>();
    for (String text : List.of("b", "c", "d")) {
      others.add(append(log, text));
    }
    List<ScriptedNode.Produce> sent = List.of(one.next(), one.next(), one.next());

    // when the client gives up on the first batch while the other two still await their replies
    sent.get(0).refuse(WireError.FORGOTTEN_DUPLICATE);
    sent.get(1).refuse(WireError.OUT_OF_ORDER_SEQUENCE);
    sent.get(2).refuse(WireError.OUT_OF_ORDER_SEQUENCE);

    // then the remaining batches all move to the new producer epoch, so that none can overtake
    // another
    List<ScriptedNode.Produce> again = List.of(one.next(), one.next(), one.next());
    for (int i = 0; i < 3; i++) {
      assertThat(again.get(i).header().producerEpoch()).isOne();
      assertThat(again.get(i).header().baseSequence()).isEqualTo(i);
      again.get(i).commit(1 + i);
    }
    assertThat(failure(given)).isInstanceOf(UnknownOutcomeException.class);
    for (int i = 0; i < 3; i++) {
      assertThat(offset(others.get(i))).isEqualTo(1 + i);
    }
  }

  @Test
  void shouldBeginANewEpochOfTheProducerAfterABatchWasGivenUp() throws Exception {
    // given
    ReplicatedLog log = log("request.deadline", "4s", "failureDetection", "10s", "inFlight", "1");
    CompletableFuture<Appended> given = append(log, "a");
    ScriptedNode.Produce expired = one.next();
    assertThat(failure(given)).isInstanceOf(UnknownOutcomeException.class);

    // when
    expired.refuse(WireError.LEADER_CHANGED);
    CompletableFuture<Appended> next = append(log, "b");
    ScriptedNode.Produce produce = one.next();
    produce.commit(1);

    // then the batch starts a new producer epoch, so the leader can accept it even if it never saw
    // the previous batch
    BatchHeader header = produce.header();
    assertThat(header.producerId()).isEqualTo(PRODUCER);
    assertThat(header.producerEpoch()).isOne();
    assertThat(header.baseSequence()).isZero();
    assertThat(offset(next)).isOne();
  }

  @Test
  void shouldLeaveABatchThatMayBeStoredWhereItIsWhenTheOneBeforeItWasGivenUp() throws Exception {
    // given two batches that earlier attempts may have stored
    ReplicatedLog log = log("inFlight", "2", "batchBytes", "1B");
    CompletableFuture<Appended> first = append(log, "a");
    CompletableFuture<Appended> second = append(log, "b");
    one.next();
    one.next().dropConnection();
    ScriptedNode.Produce firstAgain = one.next();
    ScriptedNode.Produce secondAgain = one.next();

    // when the leader has forgotten the first, and knows nothing of the second
    firstAgain.refuse(WireError.FORGOTTEN_DUPLICATE);
    secondAgain.refuse(WireError.OUT_OF_ORDER_SEQUENCE);

    // then neither is resent under a new sequence number
    assertThat(failure(first)).isInstanceOf(UnknownOutcomeException.class);
    assertThat(failure(second)).isInstanceOf(UnknownOutcomeException.class);
    assertThat(one.hasNone()).isTrue();
  }

  @Test
  void shouldMoveABatchThatWasNeverStoredToTheNewEpoch() throws Exception {
    // given
    ReplicatedLog log = log("inFlight", "2", "batchBytes", "1B");
    CompletableFuture<Appended> first = append(log, "a");
    CompletableFuture<Appended> second = append(log, "b");
    ScriptedNode.Produce one1 = one.next();
    ScriptedNode.Produce one2 = one.next();

    // when
    one1.refuse(WireError.FORGOTTEN_DUPLICATE);
    one2.refuse(WireError.OUT_OF_ORDER_SEQUENCE);
    ScriptedNode.Produce again = one.next();
    if (again.header().producerEpoch() == 0) {
      again.refuse(WireError.OUT_OF_ORDER_SEQUENCE);
      again = one.next();
    }
    again.commit(4);

    // then
    assertThat(failure(first)).isInstanceOf(UnknownOutcomeException.class);
    assertThat(again.header().producerEpoch()).isPositive();
    assertThat(again.header().baseSequence()).isZero();
    assertThat(offset(second)).isEqualTo(4);
  }

  @ParameterizedTest
  @EnumSource(
      value = WireError.class,
      names = {"NOT_ENOUGH_REPLICAS", "NOT_LEADER", "OVERLOADED"})
  void shouldSayThatNothingWasStoredWhenEveryAttemptWasRefused(WireError error) throws Exception {
    // given a leader that rejects requests so slowly that an attempt is in flight half of the time
    one.refuseAll(error, Duration.ofMillis(100));
    ReplicatedLog log = log("request.deadline", "5s", "failureDetection", "10s");

    // when, then
    assertThat(failure(append(log, "a"))).isInstanceOf(NotCommittedException.class);
  }

  @ParameterizedTest
  @EnumSource(
      value = WireError.class,
      names = {"LEADER_CHANGED", "STORAGE", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "INTERNAL"})
  void shouldSayThatTheOutcomeIsUnknownWhenAnAttemptMayHaveStoredIt(WireError error)
      throws Exception {
    // given
    one.refuseAll(error);
    ReplicatedLog log = log("request.deadline", "4s", "failureDetection", "10s");

    // when, then
    assertThat(failure(append(log, "a"))).isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void shouldSayThatNothingWasStoredWhenNoNodeAnswers() throws Exception {
    // given
    one.close();
    two.close();
    ReplicatedLog log = log("request.deadline", "500ms");

    // when, then
    LogException failure = failure(append(log, "a"));
    assertThat(failure).isInstanceOf(NotCommittedException.class);
    assertThat(failure.code()).isEqualTo(ErrorCode.NO_LEADER);
  }

  @Test
  void shouldLeaveALeaderThatAnswersPingsButHasASuccessor() throws Exception {
    // given a leader that commits nothing
    ReplicatedLog log = log("failureDetection", "100ms");
    CompletableFuture<Appended> append = append(log, "a");
    ScriptedNode.Produce stuck = one.next();

    // when another node knows of a newer leader
    two.lead(2, 2);
    ScriptedNode.Produce again = two.next();
    again.commit(0);

    // then
    assertThat(again.bytes()).isEqualTo(stuck.bytes());
    assertThat(offset(append)).isZero();
  }

  @Test
  void shouldFindTheSuccessorOfASilentLeaderBeforeItCountsAsDead() throws Exception {
    // given a deadline that expires before a silent leader's connection would time out
    ReplicatedLog log = log("failureDetection", "8s", "request.deadline", "7900ms");
    CompletableFuture<Appended> append = append(log, "a");
    ScriptedNode.Produce unanswered = one.next();

    // when
    two.lead(2, 2);
    ScriptedNode.Produce again = two.next();
    again.commit(0);

    // then
    assertThat(again.bytes()).isEqualTo(unanswered.bytes());
    assertThat(offset(append)).isZero();
  }

  @Test
  void shouldNotWaitForANodeOutOfReachToSayWhoLeads() throws Exception {
    // given a third node that accepts connections but never responds
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      ReplicatedLog log =
          client(
                  Map.of("failureDetection", "60s", "request.deadline", "20s"),
                  Map.of(
                      new NodeId(1),
                      one.endpoint(),
                      new NodeId(2),
                      two.endpoint(),
                      new NodeId(3),
                      new Endpoint("127.0.0.1", silent.getLocalPort())))
              .open("t", 0);
      CompletableFuture<Appended> append = append(log, "a");

      // when the client has to look up the leader as many times as there are nodes
      for (int i = 0; i < 3; i++) {
        one.next().refuse(WireError.NOT_LEADER);
      }
      one.next().commit(0);

      // then
      assertThat(offset(append)).isZero();
    }
  }

  @Test
  void shouldEndAnAppendToATopicThatNoNodeKnows() throws Exception {
    // given
    one.forgetTopic();
    two.forgetTopic();
    ReplicatedLog log = log();

    // when, then the append fails long before its deadline
    assertThat(failure(append(log, "a")).code()).isEqualTo(ErrorCode.UNKNOWN_TOPIC);
    assertThat(failure(log.highWatermark(Consistency.COMMITTED)).code())
        .isEqualTo(ErrorCode.UNKNOWN_TOPIC);
  }

  @Test
  void shouldFindATopicThatOnlyOneNodeKnowsYet() throws Exception {
    // given
    two.forgetTopic();
    ReplicatedLog log = log();

    // when
    CompletableFuture<Appended> append = append(log, "a");
    one.next().commit(0);

    // then
    assertThat(offset(append)).isZero();
  }

  @Test
  void shouldNotTakeANodeThatStillLeadsAnOldEpochForARestore() throws Exception {
    two.lead(2, 9);

    assertStillAppends(described(patient()), two);
  }

  @Test
  void shouldOutliveARestoreOfZooKeeperAloneBecauseNoReplicaLeadsAnOldEpoch() throws Exception {
    List.of(one, two).forEach(node -> node.lead(1, 9));
    IsrLogClient client = described(patient());

    one.serve(false);
    List.of(one, two).forEach(node -> node.lead(1, 3));
    described(client);
    List.of(one, two).forEach(node -> node.lead(1, 10));
    one.serve(true);

    assertStillAppends(client, one);
  }

  @Test
  void shouldNoticeARestoreWhenTheSameLeaderAcknowledgesInAnOldEpoch() throws Exception {
    List.of(one, two).forEach(node -> node.lead(1, 9));
    ReplicatedLog log = described(patient()).open("t", 0);
    List.of(one, two).forEach(node -> node.lead(1, 3));

    CompletableFuture<Appended> append = append(log, "a");
    one.next().commit(0);

    assertThat(offset(append)).isZero();
    awaitRestoreError(log);
  }

  @Test
  void shouldNoticeARestoreWhenTheSameLeaderHasALowerHighWatermark() throws Exception {
    List.of(one, two).forEach(node -> node.lead(1, 9));
    one.highWatermark(10);
    ReplicatedLog log = described(patient()).open("t", 0);
    log.highWatermark(Consistency.COMMITTED).get();

    List.of(one, two).forEach(node -> node.lead(1, 3));
    one.highWatermark(4);

    awaitRestoreError(log);
  }

  /**
   * Makes the client process the epochs that the nodes now report, and returns the client. It calls
   * {@code describe} repeatedly. Each call queries every node twice, first for metadata and then
   * for replica states, so it completes only after all earlier queries have completed.
   */
  private static IsrLogClient described(IsrLogClient client) throws Exception {
    for (int i = 0; i < 3; i++) {
      client.describe("t").get();
    }
    return client;
  }

  private static void assertStillAppends(IsrLogClient client, ScriptedNode leader)
      throws Exception {
    CompletableFuture<Appended> append = append(described(client).open("t", 0), "a");
    leader.next().commit(0);
    assertThat(offset(append)).isZero();
  }

  private static void awaitRestoreError(ReplicatedLog log) {
    Eventually.until(
        () -> "an error that names the restore",
        () ->
            log.highWatermark(Consistency.COMMITTED)
                .handle((end, error) -> String.valueOf(error))
                .join()
                .contains("fallen from 9 to 3: the cluster has gone back in time"));
  }

  @Test
  void shouldEndEverythingWhenClosed() throws Exception {
    // given
    IsrLogClient client = client(Map.of("request.deadline", "60s", "inFlight", "1"));
    ReplicatedLog log = client.open("t", 0);
    CompletableFuture<Appended> sent = append(log, "a");
    one.next();
    CompletableFuture<Appended> queued = append(log, "b");

    // when
    client.close();
    client.close();

    // then
    LogException first = failure(sent);
    LogException second = failure(queued);
    assertThat(first).isInstanceOf(UnknownOutcomeException.class);
    assertThat(second).isInstanceOf(NotCommittedException.class);
    assertThat(List.of(first.code(), second.code())).containsOnly(ErrorCode.CLOSED);
    assertThat(failure(append(log, "c")).code()).isEqualTo(ErrorCode.CLOSED);
  }

  @Test
  void shouldNeverReportALowerHighWatermarkThanBefore() throws Exception {
    // given
    ReplicatedLog log = log();
    one.highWatermark(10);
    assertThat(log.highWatermark(Consistency.COMMITTED).get()).isEqualTo(10);

    // when a lagging replica responds
    one.highWatermark(4);

    // then
    assertThat(log.highWatermark(Consistency.COMMITTED).get()).isEqualTo(10);
  }
}
