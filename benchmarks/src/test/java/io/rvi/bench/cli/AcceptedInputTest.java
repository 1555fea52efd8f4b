package io.rvi.bench.cli;

import static io.rvi.bench.cli.Typed.rvi;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.ServerSpecs;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.link.Delay;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Checks that unambiguous input is accepted and read as intended. In these fixtures, " / " starts a
 * new line.
 */
@Tag("slow")
final class AcceptedInputTest {
  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeHeap            | 4GiB        | nodeHeap                | 4GiB
          failureDetection    | 0.75s       | failureDetection        | 750ms
          duration            | 2.5min      | duration                | 150s
          duration            | 3m          | duration                | 3min
          slowDelays          | 1.25ms, 2ms | slowDelays              | 1250us, 2ms
          saturation          | 0           | saturation              | 0ms
          backend             | RAFT        | backend                 | raft
          flush               | Each        | flush                   | each
          experiment          | Rate        | experiment              | rate
          outageEvents        | Leader-Kill | outageEvents            | leader-kill
          allow               | BATCHBYTES  | allow                   | batchBytes
          crashes             | FALSE       | crashes                 | false
          crashes                 | yes         | crashes                     | true
          rate_per_second     | 2_500       | ratePerSecond           | 2500
          RecordBytes         | 2048        | recordBytes             | 2KiB
          output              | 3.20        | output                  | 3.20
          output              | No          | output                  | No
          linger.ms           | 5           | linger                  | 5ms
          log.segment.bytes   | 536870912   | isr.log.segment.bytes   | 512MiB
          log.retention.ms    | 300000      | isr.log.retention.ms    | 5min
          log.retention.hours | 3.6e1       | isr.log.retention.ms    | 36h
          log.retention.ms    | -1          | isr.log.retention.ms    | 0ms
          log.retention.bytes | -1          | isr.log.retention.bytes | 0B
          isr.replica.fetch.wait.max.ms | 50 | isr.replica.fetch.wait.max | 50ms
          raft.server.write.byte-limit | 2GB | raft.raft.server.write.byte-limit | 2GiB
          """)
  void shouldReadASpellingFromEverySource(String typed, String text, String key, String value)
      throws IOException {
    String variable = "RVI_" + typed.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");

    assertThat(
            List.of(
                rvi("config", "--json", "-c", write(typed + ": " + text)),
                rvi("config", "--json", "-P", typed + "=" + text),
                rvi(Map.of(variable, text), "config", "--json")))
        .extracting(outcome -> outcome.json().path(key).path("value").asString())
        .containsOnly(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          output: &ssd nvme/a / work: *ssd            | output: nvme/a / work: nvme/a
          isr: &b {linger: 2ms} / raft: {<<: *b}      | isr.linger: 2ms / raft.linger: 2ms
          seed: 1 / <<: [{seed: 2, crashes: off}, {crashes: 1}] | seed: 1 / crashes: false
          seed: !!int 0x10                            | seed: 16
          --- / seed: 4 / isr: / ---                  | seed: 4
          { / \t"seed":\t4, / \t\t"replicas": [3] / } | seed: 4 / replicas: 3
          """)
  void shouldReadYamlAsItsPlainEquivalent(String yaml, String plain) throws IOException {
    assertThat(read(yaml).assignments().toString()).isEqualTo(read(plain).assignments().toString());
  }

  @Test
  void shouldReadFaultsInAnySpelling() throws IOException {
    assertThat(
            read("faults: [&k {Fault: Kill, at: 0, for: 0.5s}, {<<: *k, at: 1m}]")
                .faults()
                .toText())
        .isEqualTo("seed 1\n0ms 500ms kill\n60000ms 500ms kill\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldReadEveryExampleAsWindowsSavesIt(String charset) throws IOException {
    Path copy = temp.resolve("copy.yaml");
    // Use Shell, which loads every backend, because the examples may use any of them.
    Shell shell = new Shell();
    try (Stream<Path> examples = Files.list(Path.of("src/main/resources/examples"))) {
      for (Path example : examples.toList()) {
        Object[] command =
            example.endsWith("predict.yaml")
                ? new String[] {"predict", "--json", copy.toString()}
                : example.endsWith("workload.yaml")
                    ? new String[] {"config", "--json", "-P", "workload=" + copy}
                    : new String[] {"config", "--json", "-c", copy.toString()};
        String text = Files.readString(example).replace("[1, 2, 3, 5, 7, 9]", "[1]");
        Files.writeString(copy, text);
        JsonNode expected = Json.parse(shell.run(0, command));

        Files.writeString(copy, "\uFEFF" + text.replace("\n", " \r\n"), Charset.forName(charset));

        assertThat(Json.parse(shell.run(0, command))).as("%s", example).isEqualTo(expected);
      }
    }
  }

  @Test
  void shouldPassALargeHeapAShortDelayAndTheHomeDirectoryOn() throws IOException {
    RunConfig config = read("nodeHeap: 6GiB / linkDelay: 0.25ms / output: ~/out / work: ./~");

    assertThat(PlannedRun.tune(config, ClusterSpec.of("isr", 1, config.topology())).jvm().heapMiB())
        .isEqualTo(6_144);
    assertThat(Delay.parse(CellKeys.linkDelay(config).orElseThrow()).meanNs()).isEqualTo(250_000);
    assertThat(config.output()).isEqualTo(temp.resolve("out"));
    assertThat(config.work()).isEqualTo(Path.of("./~"));
  }

  @Test
  void shouldSwapTheBackendWithOneKeyAndNoteTheUnusedOnes() throws IOException {
    String file = write("isr: /   min.insync.replicas: 3 /   linger: 1ms");

    Typed outcome = rvi("config", "--json", "-c", file, "-P", "backend=raft");

    assertThat(outcome.json().has("isr.linger")).isFalse();
    assertThat(outcome.err()).contains("note: not used", "isr.min.insync.replicas, isr.linger");
  }

  @Test
  void shouldPredictWithAConstantDelay() throws IOException {
    String typed = "replicas: 1 / Flush: Each / fsync: 0.5ms / linkBytesPerSecond: 12.5GiB";
    String plain =
        "replicas: 1 / flush: each / fsync: {median: 500us} / linkBytesPerSecond: 12800MiB";

    assertThat(rvi("predict", "--json", write(typed)).json())
        .isEqualTo(rvi("predict", "--json", write(plain)).json());
  }

  @Test
  void shouldReadANodeSpecLikeAConfiguration() throws IOException {
    String file =
        write(
            "backend: ISR / cluster: c / id: 1 / listen: &me 127.0.0.1:9000 / peers: {1: *me}"
                + " / dataDir: d / settings: {flush: None, linger.ms: 5} / comment: mine");
    List<String> notes = new ArrayList<>();

    JsonNode spec = Json.parse(ServerSpecs.node(Path.of(file), "", notes::add));

    assertThat(spec.path("peers").path("1").asString()).isEqualTo("127.0.0.1:9000");
    assertThat(spec.path("settings")).hasToString("{\"flush\":\"none\",\"linger\":\"5ms\"}");
    assertThat(notes).singleElement().asString().contains("comment", "line 8", "not used");
  }

  @Test
  void shouldStoreAPipedConfigurationAsReadAndWithoutItsDirectory() throws Exception {
    String source =
        write(
            "preset: smoke / backend: memory / topology: embedded / experiment: latency"
                + " / replicas: 1 / flush: none / warmup: 0.2s / duration: 1s / saturation: 0");
    String pipe = temp.resolve("piped.yaml").toString();
    Path results = temp.resolve("results");
    assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("cp", source, pipe).start();
    try {
      Typed run = rvi("run", "-c", pipe, "-o", results.toString(), "-P", "work=" + temp + "/w");
      assertThat(run.code()).as(run.err()).isZero();
    } finally {
      writer.destroy();
    }

    try (Stream<Path> found = Files.list(results)) {
      Bundle bundle = Bundle.open(found.filter(Files::isDirectory).findFirst().orElseThrow());
      assertThat(bundle.read("config/input.yaml")).contains("backend: \"memory\"");
      assertThat(bundle.read("config/resolved.json")).contains("file piped.yaml");
      for (String file :
          List.of(
              "config/resolved.json",
              "report/report.md",
              "report/reference.md",
              "report/report.html")) {
        assertThat(bundle.read(file)).doesNotContain(temp.getFileName().toString());
      }
    }
  }

  private RunConfig read(String yaml) throws IOException {
    return new RunConfigReader(Lab.backends())
        .read(new ConfigSources(Path.of(write(yaml)), Map.of("HOME", temp.toString()), List.of()));
  }

  private String write(String yaml) throws IOException {
    return Files.writeString(temp.resolve("run.yaml"), yaml.replace(" / ", "\n")).toString();
  }
}
