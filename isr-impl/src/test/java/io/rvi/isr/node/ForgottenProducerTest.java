package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.isr.IsrBackend;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.Retention;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.testkit.Relay;
import io.rvi.isr.wire.ClientMessage.ProduceReply;
import io.rvi.isr.wire.ClientMessage.ReadReply;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import io.rvi.isr.wire.ClientMessage.UnknownProducerReply;
import io.rvi.isr.wire.Message;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that real nodes never store a batch twice, however they have forgotten its producer. */
@SuppressWarnings("NullAway.Init") // Each test starts its own cluster.
final class ForgottenProducerTest {
  private static final int PRODUCERS_MAX = 3;

  private TestCluster cluster;
  private UUID topic;
  private NodeId leader;

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void shouldRefuseTheBatchOfAnEvictedProducerOnEveryLeader() throws Exception {
    start(2, PRODUCERS_MAX, LogSettings.DEFAULT);
    cluster.awaitInSync(topic, 0, 2);
    int end = 3 * PRODUCERS_MAX;
    appendAsNewProducers(0, end);

    assertThat(appendFirst(0, 0)).isEqualTo(new UnknownProducerReply(end));

    cluster.stop(leader);
    leader = cluster.awaitLeader(topic, 0);
    assertStoresOnlyNewBatches(end);
  }

  @Test
  void shouldRefuseADeletedBatchAfterARestart() throws Exception {
    start(1, 1_000, new LogSettings(1 << 10, 256, new Retention(1 << 10, Long.MAX_VALUE, 0)));
    int end = 60;
    appendAsNewProducers(0, end);
    Eventually.until(
        () -> "a deletion", () -> read() instanceof ReadReply r && r.startOffset() > 0);
    assertStoredAt(0, appendFirst(0, 0));

    cluster.stop(leader);
    cluster.start(leader);

    assertStoresOnlyNewBatches(end);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldEndAForgottenRetryAsUnknownAndStoreLaterAppends(int earlier) throws Exception {
    start(1, PRODUCERS_MAX, LogSettings.DEFAULT);
    try (Relay relay = Relay.to(cluster.spec(leader).listen().port());
        LogClient client = connectThrough(relay)) {
      // given a stored batch whose acknowledgement was lost
      ReplicatedLog log = client.open("t", 0);
      assertAppends(log, 0, earlier);
      log.read(0, 1, Consistency.COMMITTED).get();
      relay.loseAnswers();
      CompletableFuture<Appended> retried = log.append(new byte[1]);
      awaitHighWatermark(earlier + 1);
      relay.cut();

      // when
      int end = 3 * PRODUCERS_MAX;
      appendAsNewProducers(earlier + 1, end);
      relay.heal();

      // then
      assertThatThrownBy(retried::get)
          .cause()
          .isInstanceOf(UnknownOutcomeException.class)
          .hasMessageContaining("forgotten");
      assertAppends(log, end, 20);
    }
  }

  @Test
  void shouldStoreTheAppendsOfNewAndOfForgottenClients() throws Exception {
    start(1, PRODUCERS_MAX, LogSettings.DEFAULT);
    appendAsNewProducers(0, 10);
    try (LogClient client = cluster.connect("client", Map.of("batchBytes", "1B"))) {
      ReplicatedLog log = client.open("t", 0);
      assertAppends(log, 10, 20);

      appendAsNewProducers(30, 40);

      assertAppends(log, 40, 20);
    }
  }

  private static void assertAppends(ReplicatedLog log, long from, int count) {
    List<CompletableFuture<Appended>> appends =
        Stream.generate(() -> log.append(new byte[1])).limit(count).toList();
    assertThat(appends.stream().map(append -> append.join().offset()))
        .containsExactlyElementsOf(LongStream.range(from, from + count).boxed().toList());
  }

  private LogClient connectThrough(Relay relay) throws StartException {
    IsrBackend backend = new IsrBackend();
    return backend.connect(
        new ClientSpec(
            cluster.spec(leader).cluster(),
            "client",
            Map.of(leader, new Endpoint("127.0.0.1", relay.port())),
            Settings.resolve(backend.settings(), Map.of("request.deadline", "60s"))));
  }

  private void awaitHighWatermark(long end) {
    Eventually.until(
        () -> "the high watermark " + end,
        () -> read() instanceof ReadReply r && r.highWatermark() == end);
  }

  private void assertStoresOnlyNewBatches(int end) {
    awaitHighWatermark(end);
    assertThat(appendFirst(0, 0)).isEqualTo(new UnknownProducerReply(end));
    assertStoredAt(end - 1, appendFirst(end - 1, end - 1));
    assertStoredAt(end, appendFirst(end, end));
  }

  private void start(int nodes, int producersMax, LogSettings log) throws StartException {
    NodeSettings steady = ReportedFaultsTest.steady(1);
    ReplicaConfig usual = steady.replica();
    ReplicaConfig replica =
        new ReplicaConfig(
            1,
            Flush.NONE,
            false,
            usual.truncation(),
            usual.times(),
            usual.fetchBytesMax(),
            usual.fetchesInFlight(),
            usual.dedupBatchesMax(),
            producersMax,
            usual.pendingRequestsMax(),
            usual.rules());
    cluster =
        new TestCluster(
            nodes,
            new NodeSettings(
                replica,
                steady.controller(),
                log,
                steady.sessionTimeout(),
                steady.startTimeout(),
                steady.requestDeadline(),
                steady.stallMax(),
                steady.recordBytesMax(),
                steady.bootToken()));
    topic = cluster.client.createTopic("t", 1, nodes);
    leader = cluster.awaitLeader(topic, 0);
  }

  /** Fills a range of offsets, each with the record of a producer whose id is that offset. */
  private void appendAsNewProducers(int from, int to) {
    for (int offset = from; offset < to; offset++) {
      assertStoredAt(offset, appendFirst(offset, offset));
    }
  }

  private @Nullable Message appendFirst(long producer, long offsetMin) {
    return cluster.client.appendFirst(leader, topic, producer, offsetMin).join().message();
  }

  private @Nullable Message read() {
    ReadRequest request = new ReadRequest(topic, 0, -1, 1, Consistency.COMMITTED, 0);
    return cluster.client.ask(leader, request, null).join().message();
  }

  private static void assertStoredAt(long offset, @Nullable Message reply) {
    assertThat(reply)
        .isInstanceOfSatisfying(
            ProduceReply.class, stored -> assertThat(stored.baseOffset()).isEqualTo(offset));
  }
}
