package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.Retention;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.ClientMessage.ProduceReply;
import io.rvi.isr.wire.ClientMessage.ReadReply;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import io.rvi.isr.wire.ClientMessage.UnknownProducerReply;
import io.rvi.isr.wire.Message;
import io.rvi.spi.StartException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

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
    Eventually.until(() -> "a deletion", () -> read() instanceof ReadReply r && r.startOffset() > 0);
    assertStoredAt(0, appendFirst(0, 0));

    cluster.stop(leader);
    cluster.start(leader);

    assertStoresOnlyNewBatches(end);
  }

  private void assertStoresOnlyNewBatches(int end) {
    Eventually.until(
        () -> "a leader that has committed its log",
        () -> read() instanceof ReadReply r && r.highWatermark() == end);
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
                steady.sessionTimeout(), steady.startTimeout(), steady.requestDeadline(), steady.stallMax(), steady.recordBytesMax(), steady.bootToken()));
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
