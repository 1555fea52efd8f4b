package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that input meant for another option or another tool gets a hint about what to type
 * instead.
 */
final class HintsTest {
  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plan -p backend=raft             | -P backend=raft
          run -pbackend=raft               | -P backend=raft
          config -Dreplicas=3              | -P replicas=3
          plan --backend raft              | -P backend=raft
          doctor --record-bytes=64         | -P recordBytes=64
          plan --linger                    | -P linger=VALUE
          plan --isr.min.insync.replicas 2 | -P isr.min.insync.replicas=2
          plan backend=raft                | -P backend=raft
          plan smoke                       | --preset smoke
          run --three-zones                | --preset three-zones
          smoke                            | rvi run --preset smoke
          plan mine.yaml                   | -c mine.yaml
          plan --prest smoke               | --preset
          """)
  void shouldSayWhichOptionWasMeant(String line, String meant) {
    Typed outcome = Typed.rvi(line.split(" "));

    assertThat(outcome.code()).isEqualTo(ExitCode.USAGE);
    assertThat(outcome.err()).contains("; did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--config=", "-Pworkload="})
  void shouldNameTheKeysThatReplaceADriverFile(String option) throws IOException {
    String yaml =
        """
        name: Durable
        driverClass: a.KafkaDriver
        replicationFactor: 3
        topicConfig: |
          flush.messages=1
        producerConfig: |
          acks=all
        """;
    Path file = Files.writeString(temp.resolve("driver.yaml"), yaml);

    assertThat(String.join("\n", Typed.rvi("plan", option + file).errors(ExitCode.CONFIGURATION)))
        .contains(
            "OpenMessaging Benchmark driver file",
            "rvi attach",
            "set replicas",
            "flush: group",
            "linger: 1ms",
            "batchBytes",
            "kafka.producer.KEY")
        .doesNotContain("no such key");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fsync=true          | did you mean flush? Set it to group to run with fsync
          raft.sync=false     | did you mean flush?
          flush=true          | set it to group to run with fsync, or none
          durabilityFlush=OFF | set it to group to run with fsync, or none
          minIsr=2            | did you mean min.insync.replicas?
          fsync=1ms           | To make each fsync slower, set fsyncDelay
          diskLatency=1ms     | did you mean fsyncDelay?
          fsync-latency=1ms   | did you mean fsyncDelay?
          rtt=1ms             | did you mean roundTrip?
          linkRtt=1ms         | did you mean roundTrip?
          round-trip-ms=1     | did you mean roundTrip?
          network.latency=1ms | did you mean roundTrip?
          latency=1ms         | there and back. The latency limit to meet is p99
          slo=15ms            | did you mean p99?
          p99Limit=15ms       | did you mean p99?
          maxLatency=15ms     | did you mean p99?
          record.byts=64      | did you mean recordBytes?
          flush.messages=1    | For the value 1, set it to group
          flush.ms=1000       | Set it to none
          port=9092           | rvi assigns addresses and ports
          zookeeper.connect=a | on an ensemble of yours, set zookeeper
          bootstrap.servers=a | use rvi attach
          isr.min-isr=2       | did you mean isr.min.insync.replicas?
          """)
  void shouldLeadFromTheUsualWordsToTheKey(String property, String hint) {
    assertThat(Typed.rvi("plan", "-P", property).errors(ExitCode.CONFIGURATION))
        .singleElement()
        .asString()
        .contains(hint);
  }

  @Test
  void shouldSayHowToCarryAPropertiesFileOverWithoutQuotingIt() throws IOException {
    Path file =
        Files.writeString(
            temp.resolve("server.properties"), "num.io.threads=8\nssl.key.password=hunter2");

    assertThat(Typed.rvi("plan", "-c", file.toString()).errors(ExitCode.CONFIGURATION))
        .singleElement()
        .asString()
        .contains("each key=value as key: value", "backend: [raft, kafka]", "flush: none")
        .doesNotContain("hunter2");
  }

  @Test
  void shouldCiteAnIdAsItsOwnBibtexSpellsIt() {
    String id = "rvi:b68fe605ce79#latency/raft-n3-group-1024/append.response.p50";
    String bibtex = cite(id);
    List<String> spellings =
        Pattern.compile("@misc\\{(.*),|howpublished = \\{(.*)},")
            .matcher(bibtex)
            .results()
            .map(found -> found.group(found.group(1) == null ? 2 : 1))
            .toList();

    assertThat(spellings).hasSize(2).doesNotContain(id);
    assertThat(spellings).extracting(HintsTest::cite).containsOnly(bibtex);
  }

  @Test
  void shouldExportTheBundleOfAFigure() {
    String id = "rvi:b68fe605ce79#latency/raft-n3-group-1024/append.response.p50";
    Typed export = Typed.rvi("export", "-o", "../results", "--format", "csv", id);

    assertThat(export.code()).as(export.err()).isZero();
    assertThat(export.out()).contains("append.response.p50");
    assertThat(export.err()).contains("the whole bundle rvi:b68fe605ce79");
  }

  private static String cite(String id) {
    Typed outcome = Typed.rvi("cite", "-o", "../results", "--style", "bibtex", id);
    assertThat(outcome.code()).as(outcome.err()).isZero();
    return outcome.out();
  }
}
