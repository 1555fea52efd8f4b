package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that keys which are passed through to Kafka are validated against Kafka's configuration
 * definitions before a run.
 */
@Tag("slow")
final class NativeKeysTest {
  private final Shell shell = new Shell();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource({
    "kafka.num.io.thread, 4, did you mean num.io.threads?",
    "kafka.num.io.threads, many, Not a number",
    "kafka.consumer.fetch.min.bytes, 1, no consumer is configured",
    "kafka.log.dirs, data, remove the key",
    "kafka.node.id, 7, remove the key",
    "kafka.advertised.listeners, none, remove the key",
    "kafka.producer.acks, 1, remove the key",
    "kafka.log.flush.interval.messages, 1, set flush=each",
    "kafka.log.flush.interval.ms, 100, set flush=each",
    "kafka.log.flush.scheduler.interval.ms, 20, set flush=each",
    "kafka.log.cleanup.policy, compact, records without a key",
    "kafka.metric.reporters, com.example.Absent, could not be found",
    "kafka.segment.ms, 3600000, kafka.log.roll.ms",
    "kafka.message.max.bytes, 100, no record fits",
    "kafka.producer.max.request.size, 1024, raise it to at least 1113",
    "kafka.producer.buffer.memory, 1000, no record fits",
    "num.io.threads, many, Not a number",
    "num.io.thread, 4, no such key"
  })
  void shouldNameTheKeyAndTheRemedy(String key, String value, String remedy) {
    shell.run(ExitCode.CONFIGURATION, "plan", "-P", "backend=kafka", "-P", key + "=" + value);

    assertThat(shell.errors()).contains(key, remedy).hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "none, producer.acks=all",
    "none, producer.acks=-1",
    "none, producer.enable.idempotence=TRUE",
    "none, producer.linger.ms=0",
    "none, producer.security.protocol=PLAINTEXT",
    "none, num.partitions=1",
    "none, default.replication.factor=3",
    "each, log.flush.interval.messages=1"
  })
  void shouldAcceptTheValueInEffect(String flush, String setting) {
    for (String command : List.of("plan", "config")) {
      shell.run(
          ExitCode.FINE,
          command,
          "-Pbackend=isr,kafka",
          "-Preplicas=3",
          "-Pflush=" + flush,
          "-Pkafka." + setting);
    }

    assertThat(shell.errors()).isEmpty();
  }

  @Test
  void shouldWarnOfAProducerThatDoesNotBootstrapAgain() {
    String key = "producer.metadata.recovery.strategy";

    shell.run(ExitCode.FINE, "plan", "-Pbackend=kafka", "-Pkafka." + key + "=none");
    assertThat(shell.errors()).containsOnlyOnce("note: kafka: with " + key + "=none");

    shell.run(ExitCode.FINE, "plan", "-Pbackend=kafka", "-Pkafka." + key + "=rebootstrap");
    assertThat(shell.errors()).doesNotContain(key);
    shell.run(ExitCode.CONFIGURATION, "plan", "-Pbackend=kafka", "-Pkafka." + key + "=often");
  }

  @ParameterizedTest
  @CsvSource({"num.partitions, partitions", "default.replication.factor, replicas"})
  void shouldNameTheKeyThatDecidesInstead(String key, String decider) {
    shell.run(ExitCode.FINE, "config", "-Pbackend=kafka", "-Pkafka." + key + "=12");

    assertThat(shell.errors())
        .contains("not used, because " + decider + " decides", "kafka." + key);
  }

  @ParameterizedTest
  @CsvSource({
    "producer.sasl.jaas.config",
    "delegation.token.secret.key",
    "password.encoder.secret"
  })
  void shouldRefuseASecretThatABundleWouldStore(String key) {
    shell.run(ExitCode.CONFIGURATION, "config", "-Pbackend=kafka", "-Pkafka." + key + "=x");

    assertThat(shell.errors()).contains(key, "remove the key");
  }

  @Test
  void shouldRefuseAClientBufferThatHoldsNoRecord() {
    shell.run(ExitCode.CONFIGURATION, "plan", "-PpendingBytes=1KiB", "-PrecordBytes=2KiB");

    assertThat(shell.errors()).contains("pendingBytes (command line): no record fits");
  }

  @Test
  void shouldRefuseAProducerBufferThatHoldsNoBatch() {
    String buffer = "-Pkafka.producer.buffer.memory=16384";
    shell.run(ExitCode.FINE, "plan", "-Pbackend=kafka", buffer, "-PbatchBytes=16KiB");
    shell.run(ExitCode.CONFIGURATION, "plan", "-Pbackend=kafka", buffer);

    assertThat(shell.errors()).contains("producer.buffer.memory", "no batch of 65536 bytes");
  }

  @Test
  void shouldKeepNativeValuesAsText() throws Exception {
    String yaml = "backend: kafka\nkafka:\n  broker.rack: 'a \"b\" \\ #c'\n";
    Path file = Files.writeString(temp.resolve("run.yaml"), yaml);

    String config = shell.run(ExitCode.FINE, "config", "-c", file, "--json");

    assertThat(Json.parse(config).toString()).contains("a \\\"b\\\" \\\\ #c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka.producer.compression.type=lz4", "kafka.compression.type=zstd"})
  void shouldCompareACompressingKafkaOnlyIfThatIsAllowed(String property) {
    shell.run(ExitCode.FINE, "plan", "-Pbackend=kafka", "-P" + property);
    shell.run(ExitCode.FINE, "plan", "-Pbackend=isr,kafka", "-P" + property, "-Pallow=compression");
    shell.run(ExitCode.CONFIGURATION, "plan", "-Pbackend=isr,kafka", "-P" + property);

    assertThat(shell.errors()).contains("parity: backends differ in compression (isr none, kafka ");
  }

  @Test
  void shouldStopAtTheParityGateOnlyIfANativeKeyChangesAMatchedItem() {
    shell.run(ExitCode.FINE, "plan", "-P", "backend=isr,kafka", "-P", "kafka.num.io.threads=4");
    shell.run(
        ExitCode.CONFIGURATION,
        "plan",
        "-P",
        "backend=isr,kafka",
        "-P",
        "kafka.producer.linger.ms=5");

    assertThat(shell.errors()).contains("parity", "linger (isr 0ms, kafka 5ms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"socket.request.max.bytes=104857600", "log.cleaner.threads=2"})
  void shouldCompareABrokersUsualKeysAsEqual(String property) {
    String plan = shell.run(ExitCode.FINE, "plan", "-Pbackend=raft,kafka", "-P" + property);

    assertThat(plan + shell.errors()).doesNotContain("DEGRADED");
  }

  @Test
  void shouldListEveryKeyThatMustGoAtOnce() {
    shell.run(
        ExitCode.CONFIGURATION,
        "plan",
        "-Pbackend=kafka",
        "-Pprocess.roles=broker,controller",
        "-Pnode.id=1",
        "-Plog.cleanup.policy=compact",
        "-Pnum.io.threads=many");

    assertThat(shell.errors())
        .contains(
            "process.roles (command line)",
            "node.id (command line)",
            "log.cleanup.policy (command line)",
            "num.io.threads (command line)");
  }

  @Test
  void shouldBlameTheKeyThatKafkaRefusesBesideAnother() {
    shell.run(
        ExitCode.CONFIGURATION,
        "plan",
        "-Pbackend=kafka",
        "-Pnum.io.threads=4",
        "-Pqueued.max.request.bytes=50MiB");

    assertThat(shell.errors())
        .contains("queued.max.request.bytes (command line)", "socket.request.max.bytes")
        .doesNotContain("num.io.threads");
  }
}
