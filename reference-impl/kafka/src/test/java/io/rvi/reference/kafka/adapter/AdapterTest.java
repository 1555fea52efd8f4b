package io.rvi.reference.kafka.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.reference.kafka.KafkaBackend;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the adapter's behaviour that needs no cluster. */
final class AdapterTest {
  @Test
  void shouldNameTheVersionOnTheClassPath() {
    String version = KafkaBackend.PRODUCT.replace("Apache Kafka ", "");

    assertThat(KafkaProducer.class.getProtectionDomain().getCodeSource().getLocation().getPath())
        .endsWith("kafka-clients-" + version + ".jar");
  }

  @Test
  void shouldNeverCallAnAcceptedRecordNotCommitted() {
    for (Errors error : Errors.values()) {
      if (error != Errors.NONE) {
        assertThat(Appends.outcome(error.exception(), true, false))
            .isInstanceOf(UnknownOutcomeException.class);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REQUEST_TIMED_OUT, DEADLINE_EXCEEDED",
    "NOT_LEADER_OR_FOLLOWER, LEADER_CHANGED",
    "NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS",
    "MESSAGE_TOO_LARGE, RECORD_TOO_LARGE",
    "UNKNOWN_SERVER_ERROR, INTERNAL"
  })
  void shouldTranslateErrors(Errors error, ErrorCode code) {
    assertThat(Appends.outcome(error.exception(), true, false).code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 3, 1, NOT_ENOUGH_REPLICAS",
    "true, 3, 2, DEADLINE_EXCEEDED",
    "false, 3, 1, DEADLINE_EXCEEDED",
    "true, 1, 1, DEADLINE_EXCEEDED"
  })
  void shouldNameTooFewReplicasAsTheCauseOfATimeout(
      boolean hasLeader, int replicas, int inSync, ErrorCode code) {
    List<NodeId> nodes = IntStream.rangeClosed(1, replicas).mapToObj(NodeId::new).toList();
    Optional<NodeId> leader = hasLeader ? Optional.of(nodes.get(0)) : Optional.empty();
    var seen =
        new TopicDescription.Partition(
            0, leader, 0, nodes, Set.copyOf(nodes.subList(0, inSync)), 0, 0, List.of());
    LogException timeout = Appends.outcome(Errors.REQUEST_TIMED_OUT.exception(), true, false);

    LogException outcome = Appends.explained(timeout, seen, 2);

    assertThat(outcome).isInstanceOf(UnknownOutcomeException.class);
    assertThat(outcome.code()).isEqualTo(code);
  }

  @Test
  void shouldRefuseAsOverloadedWhenTheBufferIsFull() {
    LogException outcome = Appends.outcome(new BufferExhaustedException("full"), false, false);

    assertThat(outcome).isInstanceOf(NotCommittedException.class);
    assertThat(outcome.code()).isEqualTo(ErrorCode.OVERLOADED);
  }

  @Test
  void shouldLeaveTheOutcomeUnknownWhenClosedInFlight() {
    LogException outcome = Appends.outcome(new KafkaException("aborted"), true, true);

    assertThat(outcome).isInstanceOf(UnknownOutcomeException.class);
    assertThat(outcome.code()).isEqualTo(ErrorCode.CLOSED);
  }

  @ParameterizedTest
  @CsvSource({
    "num.io.threads, 4",
    "metric.reporters, org.apache.kafka.common.metrics.JmxReporter",
    "authorizer.class.name, ''",
    "producer.compression.type, lz4",
    "producer.id.expiration.ms, 9"
  })
  void shouldAcceptNativeKeys(String key, String value) {
    assertThatCode(() -> new Adapter().check(key, value)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "num.io.thread, 4, did you mean num.io.threads?",
    "num.io.threads, many, Not a number",
    "num.io.threads, 0, at least 1",
    "producer.compression.type, rar, lz4",
    "metric.reporters, com.example.Absent, com.example.Absent could not be found",
    "kafka.metrics.reporters, com.example.Absent, could not be found",
    "authorizer.class.name, com.example.Absent, could not be found",
    "replica.selector.class, com.example.Absent, could not be found",
    "producer.interceptor.classes, com.example.Absent, could not be found",
    "producer.partitioner.class, com.example.Absent, could not be found",
    "flush.messages, 1, set flush=each",
    "flush.ms, 10, set flush=each",
    "segment.ms, 3600000, kafka.log.roll.ms",
    "max.message.bytes, 2000000, kafka.message.max.bytes",
    "batch.size, 1, kafka.producer.batch.size"
  })
  void shouldRejectWhatKafkaWouldIgnoreOrRefuse(String key, String value, String advice) {
    assertThatThrownBy(() -> new Adapter().check(key, value))
        .isInstanceOf(SettingException.class)
        .hasMessageContaining("setting " + key + ":")
        .hasMessageContaining(advice);
  }

  @Test
  void shouldSpreadLeadersAndReplicasEvenly() {
    for (int nodes = 1; nodes <= 9; nodes++) {
      for (int replicas = 1; replicas <= nodes; replicas++) {
        for (int partitions = 1; partitions <= 20; partitions++) {
          int[] led = new int[nodes];
          int[] held = new int[nodes];
          for (int partition = 0; partition < partitions; partition++) {
            int[] placed = Topics.place(partition, partitions, replicas, nodes).toArray();
            assertThat(placed).hasSize(replicas).doesNotHaveDuplicates();
            led[placed[0]]++;
            Arrays.stream(placed).forEach(node -> held[node]++);
          }
          assertThat(Math.max(range(led), range(held))).isLessThanOrEqualTo(1);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"600ms, 10s, 600", "10s, 10s, 1000", "600ms, 1s, 250"})
  void shouldLeaveTimeForARequestAfterASilentBroker(String detection, String deadline, long ms) {
    Map<String, String> given = Map.of("failureDetection", detection, "request.deadline", deadline);

    assertThat(Topics.patienceMs(Settings.resolve(CommonSettings.all(), given))).isEqualTo(ms);
  }

  @Test
  void shouldGiveAWaitingAppendItsOwnDeadline() throws Exception {
    Settings settings = Settings.resolve(CommonSettings.all(), Map.of("request.deadline", "400ms"));
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Map<NodeId, Endpoint> nodes =
          Map.of(
              new NodeId(1),
              new Endpoint(silent.getInetAddress().getHostAddress(), silent.getLocalPort()));
      try (LogClient client =
          new Adapter().connect(new ClientSpec("test", "client", nodes, settings), Map.of())) {
        ReplicatedLog log = client.open("t", 0);
        var first = log.append(new byte[1]);
        long startNs =
            CompletableFuture.supplyAsync(
                    System::nanoTime, CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS))
                .join();
        var late = log.append(new byte[1]);

        assertThatThrownBy(first::join).hasCauseInstanceOf(NotCommittedException.class);
        assertThatThrownBy(late::join).hasCauseInstanceOf(NotCommittedException.class);
        // This asserts only a lower bound, so a slow machine cannot fail the test.
        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
            .isGreaterThanOrEqualTo(Duration.ofMillis(400));
      }
    }
  }

  @Test
  void shouldSayWhyAProducerCannotBeConstructed() {
    try (Operations operations = new Operations("client", Duration.ofMinutes(1))) {
      CompletableFuture<String> failed =
          operations.start(
              "finding topic t",
              () -> {
                throw new KafkaException("Failed to construct", new KafkaException("the reason"));
              });

      assertThatThrownBy(failed::join).hasMessageContaining("the reason");
    }
  }

  private static int range(int[] counts) {
    return Arrays.stream(counts).max().orElseThrow() - Arrays.stream(counts).min().orElseThrow();
  }
}
