package io.rvi.bench.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.report.SampleRun;
import io.rvi.bench.report.SharedRuns;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
final class ExportTest {
  @TempDir static Path temp;

  private static Bundle bundle;

  @BeforeAll
  static void write() throws IOException {
    bundle = SampleRun.write(temp, 2);
  }

  @Test
  void shouldUseTheFieldNamesOfTheOpenMessagingBenchmark() throws IOException {
    Map<String, String> files = Export.of(bundle, Export.Format.OMB);

    assertThat(files).hasSize(loads()).containsKey("raft-n3-none-1024-f01.json");
    JsonNode root = Json.parse(files.getOrDefault("raft-n3-none-1024-f01.json", ""));
    for (String name :
        List.of("workload", "driver", "messageSize", "topics", "partitions", "producersPerTopic")) {
      assertThat(root.has(name)).as(name).isTrue();
    }
    for (String prefix : List.of("publishLatency", "publishDelayLatency", "endToEndLatency")) {
      for (String suffix : List.of("Avg", "50pct", "95pct", "99pct", "999pct", "9999pct", "Max")) {
        assertThat(root.path(prefix + suffix).isArray()).as(prefix + suffix).isTrue();
        String aggregated =
            "aggregated"
                + prefix.substring(0, 1).toUpperCase(Locale.ROOT)
                + prefix.substring(1)
                + suffix;
        assertThat(root.path(aggregated).isNumber()).as(aggregated).isTrue();
      }
    }
    assertThat(root.path("driver").asString("")).isEqualTo("raft");
    assertThat(root.path("publishRate").get(0).asDouble(0)).isEqualTo(500);
    assertThat(root.path("aggregatedPublishLatencyQuantiles").size()).isGreaterThan(10);
    assertThat(root.path("aggregatedPublishLatency50pct").asDouble(0)).isBetween(0.5, 1.5);
  }

  @Test
  void shouldGiveTheChartScriptOneWorkloadAndAValuePerSample() throws IOException {
    Map<String, String> files = Export.of(bundle, Export.Format.OMB);
    JsonNode isr = Json.parse(files.getOrDefault("isr-n3-none-1024-f00.json", ""));
    JsonNode raft = Json.parse(files.getOrDefault("raft-n3-none-1024-f00.json", ""));

    assertThat(isr.required("workload")).isEqualTo(raft.required("workload"));
    assertThat(isr.valueStream().filter(JsonNode::isArray).map(JsonNode::size)).containsOnly(1);
    assertThat(isr.propertyNames()).contains("publishLatency99999pct");
  }

  @Test
  void shouldGiveTheStatisticsOfAHistogram(@TempDir Path other) throws IOException {
    Histogram expected = new Histogram(5);
    Path file = other.resolve("latency.csv.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write("after_last_ns,late_ns,response_ns,outcome\n".getBytes(UTF_8));
      for (long us : new SplittableRandom(1).longs(2_000, 0, 5_000_000).toArray()) {
        expected.recordValue(us);
        out.write(("1,0," + us * 1_000 + ",committed\n").getBytes(UTF_8));
      }
    }
    OmbExport.Subject subject = new OmbExport.Subject("w", "raft", 1, Layout.SINGLE, 0, 2_000, 1);

    JsonNode root = Json.parse(OmbExport.json(file, file, subject, false));

    assertThat(root.at("/publishLatencyAvg/0").asDouble()).isEqualTo(expected.getMean() / 1e3);
    assertThat(root.at("/publishLatencyMax/0").asDouble()).isEqualTo(expected.getMaxValue() / 1e3);
    for (String level : List.of("50", "75", "95", "99", "99.9", "99.99", "99.999")) {
      assertThat(root.at("/publishLatency" + level.replace(".", "") + "pct/0").asDouble())
          .isEqualTo(expected.getValueAtPercentile(Double.parseDouble(level)) / 1e3);
    }
  }

  /**
   * Expects the 62 fields of OMB's TestResult at commit 8559989. OMB's reader rejects other fields.
   */
  @Test
  void shouldGiveTheJavaReaderExactlyItsFields() throws IOException {
    String known =
        "workload|driver|messageSize|topics|partitions|(producers|consumers)PerTopic|backlog"
            + "|(publish|publishError|consume)Rate"
            + "|(publish|publishDelay|endToEnd|aggregated(Publish|PublishDelay|EndToEnd))"
            + "Latency(Avg|Max|(50|75|95|9{2,4})pct)"
            + "|aggregated(Publish|PublishDelay|EndToEnd)LatencyQuantiles";
    String json = Export.of(bundle, Export.Format.OMB_STRICT).values().iterator().next();

    assertThat(Json.parse(json).propertyNames()).hasSize(62).allMatch(name -> name.matches(known));
  }

  @Test
  void shouldExportTheSamplesAndMedianOfTheReport() throws IOException {
    Map<String, String> files = Export.of(bundle, Export.Format.HGRM);

    assertThat(files).hasSize(loads());
    assertThat(files.keySet()).filteredOn(name -> name.matches(".*-f0\\d\\.hgrm")).hasSize(14);
    for (JsonNode found : Json.parse(bundle.read(RunFiles.FINDINGS)).required("cells")) {
      String name = found.path("cell").asString() + "-f0" + found.path("fork").asInt() + ".hgrm";
      String text = files.getOrDefault(name, "");
      String median = text.replaceFirst("(?s).*\\s(\\S+) 0\\.500000000000 .*", "$1");
      assertThat(text).containsPattern("Total count += +" + found.at("/load/p50/samples") + "]");
      assertThat(Double.parseDouble(median))
          .isCloseTo(found.at("/load/p50/valueNs").asDouble() / 1e6, withinPercentage(0.5));
    }
  }

  @Test
  void shouldCountFailedOperationsBelowTheDistribution(@TempDir Path other) throws IOException {
    Bundle copy = SharedRuns.copy(bundle.directory(), other);
    Path file = copy.directory().resolve("raw/isr-n3-none-1024/f00/latency.csv.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(
          """
          after_last_ns,late_ns,response_ns,outcome
          0,0,,timed_out
          1000000000,0,5000,committed
          1,0,,timed_out
          """
              .getBytes(UTF_8));
    }

    assertThat(Export.of(copy, Export.Format.HGRM).get("isr-n3-none-1024-f00.hgrm"))
        .containsPattern("Total count += +1]")
        .contains("#[Failed operations, not included = 1]");
  }

  @Test
  void shouldWriteEveryFigureAsCsv() throws IOException {
    String csv = Export.of(bundle, Export.Format.CSV).getOrDefault("figures.csv", "");

    assertThat(csv.lines()).hasSize(1 + bundle.figures().size());
  }

  private static int loads() throws IOException {
    return (int) bundle.files("raw/").stream().filter(path -> path.endsWith(".csv.gz")).count();
  }
}
