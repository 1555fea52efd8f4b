package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests that the file of a run also serves {@code review} and {@code predict}. */
@Tag("slow")
final class OneFileTest {
  private static final String BUNDLE = "../results/20270103T131855Z-278e7827";
  private static final String LEDGER =
      "backend: [raft, kafka], replicas: [3, 5], min.insync.replicas: 2, flush: group,"
          + " ratePerSecond: 2000, recordBytes: 512B, roundTrip: 1.5ms, fsyncDelay: 1ms, p99: 15ms";

  private final Shell rvi = new Shell();

  @TempDir Path temp;

  @Test
  void shouldReviewTheFileAndAdviseMeasuringIt() throws IOException {
    Path file = file(LEDGER);

    String text = rvi.run(0, "review", BUNDLE, "-c", file, "--survive", "zone");

    assertThat(text.lines().map(String::strip)).contains("./rvi jmh -c " + file);
    assertThat(text.replaceAll("\\s+", " "))
        .contains(
            "ISR needs 3 replicas with fsync",
            "Choose Raft unless",
            "2000 records/s of 512 B",
            "A write takes at least 2.5 ms",
            "Replica crashes survived 1 2 1 3",
            "Disk losses survived 1 2 1 1",
            "Survives as required yes yes yes no");
  }

  @Test
  void shouldLetOptionsOverrideTheFile() throws IOException {
    Path file = file(LEDGER);

    assertThat(rvi.run(0, "review", BUNDLE, "-c", file, "--fsync", "3ms", "--rate", "2.56MB/s"))
        .contains("at least 4.5 ms", "-c " + file + " -p ratePerSecond=5000 -p fsyncDelay=3ms\n");
  }

  @Test
  void shouldRuleOutAMinIsrThatLosesRecordsWithAZone() throws IOException {
    Path file = file("backend: kafka, replicas: 5, min.insync.replicas: 2");

    JsonNode answer =
        Json.parse(rvi.run(0, "review", BUNDLE, "-c", file, "--survive", "zone", "--json"));

    assertThat(answer.path("recommendations")).isEmpty();
    assertThat(answer.path("ruledOut").findValuesAsString("protocol")).containsExactly("isr");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          linger: 5ms                              | linger      | only a measurement
          backend: mysql                           | backend     | knows only raft, isr and kafka
          flush: none                              | flush       | Raft is safe only with fsync
          flush: each                              | flush       | write group
          recordBytes: 1KiB                        | recordBytes | set ratePerSecond
          recordBytes: [1KiB, 2KiB]                | recordBytes | one size
          backend: [isr, kafka], isr.min.insync.replicas: 3, kafka.min.insync.replicas: 1 | isr.min.insync.replicas | differs between
          backend: [isr, kafka], kafka.min.insync.replicas: 2 | kafka.min.insync.replicas | differs between
          replicas: [1, 2], min.insync.replicas: 3 | replicas    | min.insync.replicas
          """)
  void shouldRefuseAKeyThatAReviewCannotApply(String keys, String key, String remedy)
      throws IOException {
    Path file = file(keys);

    rvi.run(ExitCode.CONFIGURATION, "review", BUNDLE, "-c", file);

    assertThat(rvi.errors()).contains(key + " (file " + file, remedy);
  }

  @Test
  void shouldPredictTheFileAsItsOtherSpellingDoes() throws IOException {
    JsonNode answer = Json.parse(rvi.run(0, "predict", file(LEDGER), "--json"));
    Path other =
        file(
            "replicas: [3, 5], minInSync: 2, flush: group, ratePerSecond: 2000, recordBytes: 512B,"
                + " linkRtt: 1.5ms, fsync: 1ms");

    assertThat(answer.path("designs"))
        .isEqualTo(Json.parse(rvi.run(0, "predict", other, "--json")).path("designs"));
    assertThat(answer.path("p99LimitMs").asDouble()).isEqualTo(15);
  }

  @Test
  void shouldPredictOnlyTheListedBackendsAndJudgeTheirWaits() throws IOException {
    Path file = file("backend: raft, replicas: 3, linkDelay: 5ms, fsyncDelay: 6ms, p99: 15ms");

    assertThat(rvi.run(0, "predict", file))
        .contains("The waits of raft at n = 3 exceed the p99 limit of 15 ms")
        .doesNotContain("isr m=");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backend: kafka, replicas: [3, 5], min.insync.replicas: [1, 3] | ISR design that survives has 5 replicas at min ISR 3 and 3 controllers, but 3 replicas at min ISR 2 would do.
          replicas: 5                                   | Raft design that survives has 5 replicas with fsync, but 3 replicas would do.
          backend: kafka, ratePerSecond: 2000           | Load 2000 records/s of 1024 B
          backend: [isr, kafka], min.insync.replicas: 2 | Kafka stands for isr
          """)
  void shouldSayWhatTheFileChangesInTheAnswer(String keys, String words) throws IOException {
    assertThat(
            rvi.run(0, "review", BUNDLE, "-c", file(keys), "--survive", "zone")
                .replaceAll("\\s+", " "))
        .contains(words);
  }

  @Test
  void shouldAskForTheRoundTripBeforeAdvisingALocalRunOfZones() {
    String text =
        rvi.run(0, "review", BUNDLE, "--survive", "zone", "--p99", "15ms", "--rate", "100");

    assertThat(text).contains("give the round trip between your zones").doesNotContain("./rvi jmh");
  }

  @Test
  void shouldNameFsyncInTheHeadingsIfItDiffers() throws IOException {
    Path file =
        file("backend: [raft, kafka], replicas: [3, 5], ratePerSecond: 100, roundTrip: 1ms");

    rvi.run(0, "review", BUNDLE, "-c", file, "--to", temp);

    assertThat(Files.readString(temp.resolve("review.md")))
        .contains(
            "| Raft with fsync, 5 replicas |", "| Kafka without fsync, 3 replicas, min ISR 2 |");
  }

  @ParameterizedTest
  @ValueSource(strings = {"group", "each"})
  void shouldPredictWithDelaysOfZero(String flush) throws IOException {
    Path file = file("replicas: 3, roundTrip: 0ms, fsyncDelay: 0ms, p99: 1ms, flush: " + flush);

    assertThat(rvi.run(0, "predict", file))
        .contains("No design's waits exceed the p99 limit of 1 ms")
        .doesNotContain("roundTrip.median", "fsyncDelay.median", "NaN");
    assertThat(rvi.run(0, "predict", file, "--json")).doesNotContain("NaN", "Infinity");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backend: raft              | group
          roundTrip: 1ms             | group
          min.insync.replicas: 2     | group
          linkRtt: 1ms, minInSync: 2 | none
          """)
  void shouldAssumeTheFlushOfARunForTheKeysOfARun(String keys, String flush) throws IOException {
    JsonNode assumed = prediction(keys);

    assertThat(assumed.path("assumed").toString()).contains("flush " + flush);
    assertThat(assumed.path("designs"))
        .isEqualTo(prediction(keys + ", flush: " + flush).path("designs"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", min.insync.replicas: 1"})
  void shouldPredictWithTheMinIsrOfABackend(String shared) throws IOException {
    assertThat(prediction("backend: kafka, kafka.min.insync.replicas: 2" + shared))
        .isEqualTo(prediction("backend: kafka, min.insync.replicas: 2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backend: kafka, kafka.min.insync.replicas: [1, 2]          | takes one value
          backend: kafka, kafka.min.insync.replicas: 4               | exceeds replicas 3
          backend: kafka, kafka.min.insync.replicas: 2, minInSync: 1 | two forms
          backend: [isr, kafka], kafka.min.insync.replicas: 2        | differs between
          """)
  void shouldRefuseAMinIsrThatAPredictionCannotApply(String keys, String complaint)
      throws IOException {
    Path file = file("replicas: 3, " + keys);

    rvi.run(ExitCode.CONFIGURATION, "predict", file);

    assertThat(rvi.errors()).contains("kafka.min.insync.replicas (file " + file, complaint);
  }

  private JsonNode prediction(String keys) throws IOException {
    return Json.parse(rvi.run(0, "predict", file("replicas: 3, " + keys), "--json"));
  }

  private Path file(String keys) throws IOException {
    return Files.writeString(temp.resolve("ledger.yaml"), "{" + keys + "}");
  }
}
