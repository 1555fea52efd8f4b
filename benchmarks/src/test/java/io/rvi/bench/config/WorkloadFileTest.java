package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.run.RunConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a workload file is translated into keys, notes and errors. */
final class WorkloadFileTest {
  private static final Path EXAMPLE = Path.of("src/main/resources/examples/workload.yaml");

  private final List<String> notes = new ArrayList<>();

  @TempDir private Path directory;

  @Test
  void shouldHonourEveryFieldOfTheExample() throws IOException {
    RunConfig config = read(Files.readString(EXAMPLE), "preset=standard");

    assertThat(WorkloadKeys.layout(config)).isEqualTo(new Layout(6, 2, 2));
    assertThat(config.recordSizes().get(0)).isEqualTo(512);
    assertThat(config.value(RunKeys.RATE_PER_SECOND)).isEqualTo(150);
    assertThat(config.value(RunKeys.DURATION)).isEqualTo(Duration.ofMinutes(1));
    assertThat(config.value(RunKeys.WARMUP_MAX)).isPositive();
    assertThat(config.origin(WorkloadKeys.PARTITIONS).toString()).endsWith("load.yaml");
    assertThat(notes).isEmpty();
  }

  @Test
  void shouldLetExplicitKeysWinEvenOverValuesOutOfRange() throws IOException {
    RunConfig config =
        read(
            "partitionsPerTopic: 10000\nconsumerPerSubscription: 4\nproducerRate: 500000",
            "partitions=3",
            "ratePerSecond=100");

    assertThat(WorkloadKeys.layout(config)).isEqualTo(new Layout(3, 1, 3));
    assertThat(config.value(RunKeys.RATE_PER_SECOND)).isEqualTo(100);
    assertThat(notes)
        .satisfiesExactly(
            note -> assertThat(note).endsWith("line 1): overridden by partitions"),
            note -> assertThat(note).contains("consumerPerSubscription", "3 of 4 run"),
            note -> assertThat(note).endsWith("line 3): overridden by ratePerSecond"));
  }

  @ParameterizedTest
  @CsvSource({
    "producerRate, -1, ratePerSecond, 200",
    "producerRate, fast, ratePerSecond, 200",
    "messageSize, -1, recordBytes, 1KiB",
    "partitionsPerTopic, many, partitions, 2",
    "testDurationMinutes, 0.5, duration, 30s"
  })
  void shouldNotStopAtAnOverriddenField(String field, String value, String key, String own)
      throws IOException {
    var unused = read(field + ": " + value, key + "=" + own);

    assertThat(notes).singleElement().asString().startsWith(field).endsWith("overridden by " + key);
  }

  @Test
  void shouldRunSeveralTopicsAsOneAndFixTheWarmUp() throws IOException {
    RunConfig config =
        read(
            "topics: 3\npartitionsPerTopic: 4\nproducersPerTopic: 2\nconsumerPerSubscription: 1\n"
                + "warmupDurationMinutes: 2");

    assertThat(WorkloadKeys.layout(config)).isEqualTo(new Layout(12, 6, 3));
    assertThat(config.value(RunKeys.WARMUP)).isEqualTo(Duration.ofMinutes(2));
    assertThat(config.value(RunKeys.WARMUP_MAX)).isZero();
    assertThat(notes).singleElement().asString().startsWith("topics (");
  }

  @Test
  void shouldCapTheLayout() throws IOException {
    RunConfig config =
        read(
            "topics: 50\npartitionsPerTopic: 40\nproducersPerTopic: 4\nconsumerPerSubscription: 3");

    assertThat(WorkloadKeys.layout(config)).isEqualTo(new Layout(1_000, 100, 100));
    assertThat(String.join("\n", notes))
        .contains(
            "partitions is limited to 1000 instead of 2000",
            "producers is limited to 100 instead of 200",
            "consumers is limited to 100 instead of 150");
  }

  @ParameterizedTest
  @CsvSource({
    "10000, 0, 10, 0, 400, 1",
    "10000, 1, 10, 60, 340, 1",
    "20000, 5, 5, 100, 100, 2",
    "20000, 5, 1, 140, 60, 1",
    "10, 90, 2000, 3540, 86400, 2"
  })
  void shouldShortenTheLoadOfAnExperimentThatRecordsEveryAppend(
      int rate, int warmUpMinutes, int minutes, int warmUpSeconds, int seconds, int reduced)
      throws IOException {
    RunConfig config =
        read(
            "producerRate: %s\nwarmupDurationMinutes: %s\ntestDurationMinutes: %s"
                .formatted(rate, warmUpMinutes, minutes),
            "experiment=deployment");

    assertThat(config.value(RunKeys.RATE_PER_SECOND)).isEqualTo(rate);
    assertThat(config.value(RunKeys.WARMUP)).hasSeconds(warmUpSeconds);
    assertThat(config.value(RunKeys.DURATION)).hasSeconds(seconds);
    assertThat(config.deviations())
        .hasSize(reduced)
        .allMatch(one -> one.kind() == Deviations.Kind.REDUCED);
  }

  @Test
  void shouldNotShortenADurationThatAKeySets() {
    assertThatThrownBy(
            () ->
                read(
                    "producerRate: 10000\ntestDurationMinutes: 1",
                    "duration=10min",
                    "experiment=deployment"))
        .hasMessageContaining("duration (command line): exceeds 4000000 appends");
  }

  @Test
  void shouldKeepAProductionLoadAsItIs() throws IOException {
    RunConfig config =
        read("producerRate: 1000000\nwarmupDurationMinutes: 5\ntestDurationMinutes: 1440");

    assertThat(config.value(RunKeys.RATE_PER_SECOND)).isEqualTo(1_000_000);
    assertThat(config.value(RunKeys.WARMUP)).hasMinutes(5);
    assertThat(config.value(RunKeys.DURATION)).hasHours(24);
    assertThat(notes).isEmpty();
  }

  @Test
  void shouldLeaveOutARateThatASelectedExperimentCannotRecord() throws IOException {
    RunConfig config = read("producerRate: 50000", "experiment=latency,distance");

    assertThat(config.origin(RunKeys.RATE_PER_SECOND).isUsers()).isFalse();
    assertThat(notes).anyMatch(note -> note.contains("must be 1 to 20000, not 50000"));
  }

  @Test
  void shouldBeSilentAboutValuesThatAskForNothing() throws IOException {
    RunConfig config =
        read(
            "subscriptionsPerTopic: 0\nconsumerPerSubscription: 1\nkeyDistributor: NO_KEY\n"
                + "consumerBacklogSizeGB: 0\nbacklogDrainRatio: 1.0\npayloadFile:");

    assertThat(WorkloadKeys.layout(config)).isEqualTo(Layout.SINGLE);
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "payloadFile, payload/1k.data, random bytes",
    "randomBytesRatio, 0.5, random bytes",
    "randomizedPayloadPoolSize, 100, no two records",
    "keyDistributor, RANDOM_NANO, no keys",
    "consumerBacklogSizeGB, 10, no backlog",
    "backlogDrainRatio, 0.9, no backlog",
    "subscriptionsPerTopic, 3, one consumer group",
    "producerRate, 0, experiment=rate",
    "producerRate, -1, experiment=rate",
    "producerRate, 2000000, must be 1 to 1000000",
    "partitionPerTopic, 4, did you mean partitionsPerTopic?"
  })
  void shouldNameAFieldThatItCannotHonour(String field, String value, String reason)
      throws IOException {
    RunConfig config = read("messageSize: 100\n" + field + ": " + value);

    assertThat(config.origin(RunKeys.RATE_PER_SECOND).isUsers()).isFalse();
    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith(field)
        .contains("line 2", "not honoured", reason);
  }

  @ParameterizedTest
  @CsvSource({
    "'partitionsPerTopic: 0', 'must be 1 to 1000; change it or set partitions'",
    "'messageSize: 20', set recordBytes",
    "'producerRate: fast', producerRate (file",
    "'producerRate: [1, 2]', producerRate (file",
    "'topics: 0', must be at least 1",
    "'{topics: 1, Topics: 2}', given twice",
    "'driverClass: KafkaBenchmarkDriver', is an OpenMessaging Benchmark driver file",
    "'', is not an OpenMessaging Benchmark workload",
    "'topics: [', not YAML"
  })
  void shouldRefuseAFileThatCannotRun(String yaml, String complaint) {
    assertThatThrownBy(() -> read(yaml))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("load.yaml", complaint);
  }

  @Test
  void shouldSayHowToGiveAWorkloadThatIsMissingOrGivenAsAConfiguration() {
    RunConfigReader reader = new RunConfigReader(Lab.backends());

    assertThatThrownBy(() -> read("", "workload=absent.yaml"))
        .hasMessageContaining("workload (command line): file absent.yaml: no such file");
    assertThatThrownBy(() -> reader.read(new ConfigSources(EXAMPLE, Map.of(), List.of())))
        .hasMessageContaining("name it with the key workload");
  }

  private RunConfig read(String yaml, String... keys) throws IOException {
    Path file = Files.writeString(directory.resolve("load.yaml"), yaml);
    ConfigSources sources =
        new ConfigSources(null, Map.of("RVI_WORKLOAD", file.toString()), List.of(keys));
    return new RunConfigReader(Lab.backends()).read(sources, null, notes::add);
  }
}
