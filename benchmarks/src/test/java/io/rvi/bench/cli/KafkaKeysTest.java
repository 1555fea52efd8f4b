package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.KeyHints;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.report.SettingPhrases;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks where the keys of Kafka's own lists go. It needs Kafka's jars. */
@Tag("slow")
final class KafkaKeysTest {
  private static final String PRODUCER = "org.apache.kafka.clients.producer.ProducerConfig";
  private static final String CONSUMER = "org.apache.kafka.clients.consumer.ConsumerConfig";
  private static final String TOPIC = "org.apache.kafka.storage.internals.log.LogConfig";
  private static final String BROKER = "kafka.server.KafkaConfig";

  private static final String OTHER_SPELLING =
      "kafka: request.timeout.ms is set on the servers only; to set the producer's key of that"
          + " name, write kafka.producer.request.timeout.ms";

  private final Shell shell = new Shell();
  @TempDir Path temp;

  @Test
  void shouldTreatEveryKeyOfTheProducerAsIfItHadItsPrefix() throws Exception {
    Set<String> keys = keys(PRODUCER, BROKER);

    assertThat(keys).contains("acks", "enable.idempotence", "retries", "max.request.size");
    for (String key : keys) {
      String prefixed = outcome("kafka.producer." + key + "=7");
      assertThat(outcome(key + "=7")).as(key).isEqualTo(prefixed);
      assertThat(outcome("kafka." + key + "=7")).as(key).isEqualTo(prefixed);
    }
  }

  @Test
  void shouldSayWhoseKeyItRefuses() throws Exception {
    assertThat(keys(CONSUMER, PRODUCER, BROKER))
        .contains("fetch.min.bytes")
        .allSatisfy(key -> assertThat(outcome(key + "=7")).contains("no consumer is configured"));
    assertThat(keys(TOPIC, PRODUCER, BROKER))
        .contains("retention.ms")
        .allSatisfy(key -> assertThat(outcome(key + "=7")).contains("setting of Kafka's topics"));
  }

  @Test
  void shouldMatchNoKeyOfKafkaToAnotherByItsSpelling() throws Exception {
    KeyNames names = new KeyNames().add("", Experiments.runKeys());
    Stream.of("isr", "raft").forEach(name -> names.add(name + ".", Lab.backend(name).settings()));

    for (String list : List.of(BROKER, PRODUCER, CONSUMER, TOPIC)) {
      assertThat(keys(list))
          .filteredOn(key -> names.find(key).isEmpty())
          .isNotEmpty()
          // A topic's key means the same as the server's key with this prefix.
          .filteredOn(key -> names.find("isr.log." + key).isEmpty())
          .extracting(key -> key + ": " + names.complaint(key, ""))
          .filteredOn(complaint -> complaint.contains("did you mean"))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"num.io.threads=16", "acks=all"})
  void shouldSayHowToKeepAKeyWhileKafkaIsNotSelected(String property) {
    String key = property.substring(0, property.indexOf('='));

    assertThatThrownBy(() -> read("isr,raft", property))
        .hasMessageContaining("add kafka to backend, or write kafka." + key);
    assertThat(read("isr,raft", "kafka." + property).grid().backends()).hasSize(2);
  }

  @Test
  void shouldPlanWhatTheAdviceForADriverFileSays() throws IOException {
    run(
        "plan",
        """
        backend: [raft, kafka]
        replicas: 3
        min.insync.replicas: 2
        flush: group
        linger: 1ms
        batchBytes: 1048576
        pendingBytes: 33554432
        inFlight: 1
        kafka.producer.acks: all
        """);

    assertThat(shell.errors()).doesNotContain("does not reach", "DEGRADED");
  }

  @ParameterizedTest
  @CsvSource({
    "acks=1, rvi needs acks=all",
    "bootstrap.servers=127.0.0.1:1, use rvi attach",
    "kafka.producer.bootstrap.servers=127.0.0.1:1, use rvi attach",
    "kafka.zookeeper.connect=127.0.0.1:1, Kafka 4 uses no ZooKeeper",
    "zookeeper.connection.timeout.ms=18000, Kafka 4 removed this key",
    "kafka.log.message.format.version=2.8, Kafka 4 no longer has this key",
    "log.flush.interval.messages=1, set it to group",
    "batch.size=16384, did you mean batchBytes?",
    "retention.ms=60000, 'key, log.retention.ms, or kafka.log.retention.ms for Kafka alone'"
  })
  void shouldSayWhatToWriteInstead(String typed, String advice) {
    assertThat(outcome(typed)).contains(advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "plan", "plan FailuresTolerated"})
  void shouldTakeRvisOwnValuesWithoutAWord(String command) throws IOException {
    run(command, "backend: [isr, kafka]\nflush: none\nacks: all\nenable.idempotence: true");

    assertThat(shell.errors()).doesNotContain("acks", "idempotence");
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "plan", "plan FailuresTolerated"})
  void shouldSayWhoGetsAKeyThatTheServersAndTheProducerHave(String command) throws IOException {
    String file = "backend: kafka\nflush: none\nrequest.timeout.ms: 3000";

    run(command, file);
    assertThat(shell.errors()).contains(OTHER_SPELLING);
    run(command, file + "\nproducer.request.timeout.ms: 3000");
    assertThat(shell.errors()).doesNotContain("servers only");
  }

  @Test
  void shouldKeepGivingSuchAKeyToTheServersAndSaySoInTheTable() {
    RunConfig config = read("kafka", "request.timeout.ms=30s", "retries=9", "kafka.inFlight=2");
    RecordedSettings settings =
        new RecordedSettings(
            config.assignments().stream()
                .map(
                    one ->
                        new RecordedSettings.Value(one.key(), one.text(), one.origin().toString()))
                .toList());

    assertThat(config.settingsOf("kafka").given())
        .containsEntry("request.timeout.ms", "30000")
        .doesNotContainKey("producer.request.timeout.ms");
    assertThat(new SettingPhrases(settings, List.of("kafka")).of("kafka"))
        .containsExactly(
            "request.timeout.ms=30000 on the servers", "inFlight=2", "producer.retries=9");
  }

  @Test
  void shouldRefuseTwoSpellingsOfOneKeyInAFile() throws IOException {
    Path file =
        Files.writeString(
            temp.resolve("mine.yaml"), "backend: kafka\nretries: 8\nproducer.retries: 9");

    shell.run(ExitCode.CONFIGURATION, "plan", "-c", file);

    assertThat(shell.errors()).contains("line 3): is given twice, also in line 2");
  }

  @Test
  void shouldWarnIfAProducersKeyChangesOnlyKafka() {
    String warning =
        "producer.partitioner.ignore.keys does not reach isr (no such key); if you intend that,"
            + " write kafka.producer.partitioner.ignore.keys";

    assertThat(
            PlanDraft.plan(read("isr,kafka", "partitioner.ignore.keys=true"))
                .inputs()
                .deviations()
                .ofTable())
        .containsExactly(warning);
    assertThat(jmh("isr,kafka", "partitioner.ignore.keys=true")).contains(warning);
  }

  @Test
  void shouldTakeAProducersKeyInJmhsSettings() {
    assertThat(jmh("isr,kafka", "acks=all;kafka:enable.idempotence=true")).isEmpty();
    assertThat(jmh("kafka", "request.timeout.ms=3000")).contains(OTHER_SPELLING);
    shell.run(ExitCode.USAGE, "plan", "Failover", "-p", "backend=kafka", "-p", "acks=all");
    assertThat(shell.errors()).contains("write -p settings=acks=all");
  }

  private String jmh(String backends, String settings) {
    shell.run(
        ExitCode.FINE,
        "plan",
        "FailuresTolerated",
        "-p",
        "backend=" + backends,
        "-p",
        "settings=" + settings);
    return shell.errors();
  }

  private void run(String command, String yaml) throws IOException {
    Path file = Files.writeString(temp.resolve("mine.yaml"), yaml);
    shell.run(
        ExitCode.FINE,
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("-c", file)).toArray());
  }

  /** Returns Kafka's settings, or the error. */
  private static String outcome(String property) {
    try {
      return read("kafka", property).settingsOf("kafka").given().toString();
    } catch (ConfigException e) {
      return e.problems().toString();
    }
  }

  private static RunConfig read(String backends, String... properties) {
    List<String> all =
        new ArrayList<>(
            List.of("backend=" + backends, "replicas=3", "flush=none", "experiment=latency"));
    all.addAll(List.of(properties));
    return new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), all));
  }

  /** Returns the keys of one list, except those of other lists and those that rvi replaces. */
  private static Set<String> keys(String list, String... others) throws Exception {
    ServerBackend kafka = (ServerBackend) Lab.backend("kafka");
    List<URL> jars = new ArrayList<>();
    for (Path jar : kafka.install(Settings.resolve(kafka.settings(), Map.of())).files()) {
      jars.add(jar.toUri().toURL());
    }
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      Set<String> keys = names(loader, list);
      for (String other : others) {
        keys.removeAll(names(loader, other));
      }
      KeyNames own = KeyNames.of(kafka);
      keys.removeIf(key -> own.find(key).isPresent() || KeyHints.hasAdvice(key));
      return keys;
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static Set<String> names(ClassLoader loader, String list)
      throws ReflectiveOperationException {
    Class<?> type = loader.loadClass(list);
    Object names;
    if (list.equals(BROKER)) {
      Object definitions = Objects.requireNonNull(type.getMethod("configDef").invoke(null));
      names = definitions.getClass().getMethod("names").invoke(definitions);
    } else {
      names = type.getMethod("configNames").invoke(null);
    }
    Set<String> texts = new TreeSet<>();
    for (Object name : (Collection<?>) Objects.requireNonNull(names)) {
      texts.add(String.valueOf(name));
    }
    return texts;
  }
}
