package io.rvi.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.LogException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.memory.MemoryBackend;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consumes from the in-memory backend, and decides when the replies of one partition arrive. */
final class PollingConsumerTest {
  private static final String TOPIC = "t";
  private static final int FAST = 0;
  private static final int SLOW = 1;

  private final LogException dead = new RequestFailedException(ErrorCode.NO_LEADER, "dead");
  private final AtomicInteger slowReads = new AtomicInteger();

  /** A read of the slow partition is answered once the gate of its start has completed. */
  private volatile CompletableFuture<Void> gate = new CompletableFuture<>();

  private ContractCluster cluster;
  private LogClient client;
  private LogConsumer consumer;

  @BeforeEach
  void start() throws StartException {
    cluster = EmbeddedClusters.of(new MemoryBackend()).create(1, Map.of());
    client = cluster.connect("client", Map.of());
    client.createTopic(TOPIC, 2, 1).join();
    LogClient gated =
        (LogClient)
            Proxy.newProxyInstance(
                LogClient.class.getClassLoader(),
                new Class<?>[] {LogClient.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(client, arguments);
                  return result instanceof ReplicatedLog log && log.partition() == SLOW
                      ? new GatedLog(log)
                      : result;
                });
    consumer = new PollingConsumer(gated, TOPIC);
  }

  @AfterEach
  void close() {
    consumer.close();
    cluster.close();
  }

  @Test
  void shouldKeepOneReadOfASlowPartitionAndAdvanceOnlyPastReturnedRecords() {
    append(SLOW, "a");
    for (int i = 0; i < 20; i++) {
      pollFastRecord();
    }
    gate.complete(null);

    assertThat(slowReads).hasValue(1);
    assertThat(consumer.position(SLOW)).isZero();
    assertThat(poll()).containsExactly("a");
    assertThat(consumer.position(SLOW)).isOne();
  }

  @ParameterizedTest
  @CsvSource({"0, 2, c", "2, 1, b c", "1000, 2, c", "1000, 0, a b c"})
  void shouldIgnoreAReadThatBeganBeforeASeekAndStartNoSecond(long from, long to, String expected) {
    List.of("a", "b", "c").forEach(text -> append(SLOW, text));
    consumer.seek(SLOW, from);
    for (int i = 0; i < 20; i++) {
      pollFastRecord();
      consumer.seek(SLOW, to);
    }
    assertThat(slowReads).hasValue(1);

    gate.complete(null);

    assertThat(poll()).containsExactly(expected.split(" ", -1));
    assertThat(consumer.position(SLOW)).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"0, a b", "1, b"})
  void shouldNotTakeTheReadOfAnEarlierPollForACheck(long position, String expected) {
    consumer.seek(SLOW, position); // The read finds nothing, or is out of range.
    pollFastRecord();
    append(SLOW, "a");
    append(SLOW, "b");
    gate.complete(null);

    assertThat(poll()).containsExactly(expected.split(" ", -1));
  }

  @Test
  void shouldReportASecondFailureDespiteRecordsAndSkipNoRecord() {
    gate.completeExceptionally(dead);
    pollFastRecord();

    append(FAST, "kept");
    assertThatThrownBy(this::poll).isSameAs(dead);

    assertThat(consumer.position(FAST)).isOne();
    assertThat(poll()).containsExactly("kept");
  }

  @Test
  void shouldForgetAFailureOnceAReadSucceeds() {
    for (int round = 0; round < 3; round++) {
      gate = CompletableFuture.failedFuture(dead);
      pollFastRecord();
      gate = CompletableFuture.completedFuture(null);
      pollFastRecord();
    }
  }

  @Test
  void shouldReadAgainAfterAnOutageThatEndedBetweenPolls() {
    pollFastRecord();
    gate.completeExceptionally(dead);
    append(SLOW, "recovered");
    gate = new CompletableFuture<Void>().completeOnTimeout(null, 200, TimeUnit.MILLISECONDS);

    assertThat(poll()).containsExactly("recovered");
  }

  @Test
  void shouldReportASecondFailureThatEndedBetweenPolls() {
    for (int failures = 0; failures < 2; failures++) {
      gate = new CompletableFuture<>();
      pollFastRecord();
      gate.completeExceptionally(dead);
    }

    append(FAST, "kept");
    assertThatThrownBy(this::poll).isSameAs(dead);
    assertThat(poll()).containsExactly("kept");
  }

  @Test
  void shouldNotHideAFailureBehindThatOfAnotherPartition() {
    gate.completeExceptionally(dead);
    consumer.seek(FAST, 1_000);

    assertThatThrownBy(this::poll).isNotSameAs(dead);
    assertThatThrownBy(this::poll).isSameAs(dead);
  }

  @Test
  void shouldReportAWrongSeekOnlyOnceNoOtherPartitionHasRecords() {
    gate.complete(null);
    consumer.seek(SLOW, 1_000);
    for (int i = 0; i < 5; i++) {
      pollFastRecord();
    }

    assertThatThrownBy(this::poll)
        .isInstanceOfSatisfying(
            LogException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE));
  }

  @Test
  void shouldEndAPollThatWaitsForASlowPartitionWhenClosed() {
    CompletableFuture<List<String>> poll =
        CompletableFuture.supplyAsync(this::poll, task -> new Thread(task).start());
    while (slowReads.get() == 0 && !poll.isDone()) {
      Thread.onSpinWait();
    }

    consumer.close();

    assertThatThrownBy(poll::join)
        .cause()
        .isInstanceOfSatisfying(
            LogException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CLOSED));
  }

  private void pollFastRecord() {
    append(FAST, "fast");
    assertThat(poll()).containsExactly("fast");
  }

  private void append(int partition, String text) {
    client.open(TOPIC, partition).append(text.getBytes(StandardCharsets.UTF_8)).join();
  }

  private List<String> poll() {
    return consumer.poll(Duration.ZERO).stream()
        .map(one -> new String(one.record().payload(), StandardCharsets.UTF_8))
        .toList();
  }

  private final class GatedLog implements ReplicatedLog {
    private final ReplicatedLog log;

    GatedLog(ReplicatedLog log) {
      this.log = log;
    }

    @Override
    public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
      slowReads.incrementAndGet();
      CompletableFuture<Batch> reply = log.read(fromOffset, maxBytes, consistency);
      return gate.thenCompose(open -> reply);
    }

    @Override
    public String topic() {
      return log.topic();
    }

    @Override
    public int partition() {
      return log.partition();
    }

    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      return log.append(payload);
    }

    @Override
    public CompletableFuture<Long> highWatermark(Consistency consistency) {
      return log.highWatermark(consistency);
    }
  }
}
