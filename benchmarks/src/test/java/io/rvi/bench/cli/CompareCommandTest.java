package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.jmh.JmhExperiment;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests what {@code compare} shows by default, and what it shows only with {@code --all}. */
@Tag("slow")
final class CompareCommandTest {
  private static final Path STANDARD = Checkout.bundle("20261218T173512Z-b20d1058");
  private static final Path OUTAGES = Checkout.bundle("20261220T075151Z-7529669e");
  private static final String REFERENCE = "rvi:031565d3a2ff";
  private static final CitedFigure CONSTANT =
      new CitedFigure(new FigureId("cost", "majority-w1", "replicas"), Figure.of(3.0, "", 0));
  private static final Plan PLAN =
      Plans.of(
          "test",
          1,
          1,
          LoadSpec.builder(1).measured(Duration.ofSeconds(1)).lossRecords(0).build(),
          List.of(cell("isr", 3), cell("isr", 5), cell("raft", 3), cell("raft", 5)),
          null);

  private final Shell rvi = new Shell();
  @TempDir Path temp;

  @Test
  void shouldFitTheLargestChangesOnOneScreenAtAnyWidth() throws IOException {
    Map<String, Integer> many =
        IntStream.range(1, 40).boxed().collect(Collectors.toMap(i -> "m".repeat(i), i -> i));
    Bundle a = Bundle.open(bundle("1", many));
    Bundle b = Bundle.open(bundle("2", many));
    ComparisonText text = new ComparisonText(Compared.bundles(a, b));

    for (int columns : List.of(80, 160)) {
      List<String> lines = text.screen(columns);
      assertThat(
              lines.stream().mapToDouble(line -> Math.ceil(line.length() / (double) columns)).sum())
          .isBetween(18.0, 23.0);
      assertThat(String.join("\n", lines))
          .contains("B/A", "--all")
          .doesNotContainPattern("absent|\\.\\d{5}");
    }
  }

  @Test
  void shouldPrintTheMainTableInMarkdownWithTheConditionsOfBothRuns() {
    Path loopback = Checkout.bundle("20270103T150346Z-7c4105a0");
    Path delayed = Checkout.bundle("20270105T075009Z-b37340be");

    assertThat(rvi.run(0, "compare", delayed, loopback, "--style", "markdown"))
        .startsWith("|")
        .containsSubsequence(
            "| Median latency",
            "A is rvi:e152dd4289df",
            "a simulated round trip of 1ms",
            "B is rvi:60e9d21def80",
            "loopback network",
            "Conditions that differ")
        .doesNotContain("Baseline", "payload byte", "--all");
  }

  @Test
  void shouldPrintFiguresOutsideTheMainTableInMarkdownAndRefuseOtherStyles() throws IOException {
    Path a = bundle("1", Map.of("up", 10));
    Path b = bundle("1", Map.of("up", 20));

    assertThat(rvi.run(0, "compare", a, b, "--style", "markdown"))
        .containsPattern("/up \\| 10.* \\| 20.* \\| 2.000");
    rvi.run(2, "compare", a, b, "--style", "bibtex");
    assertThat(rvi.errors()).contains("--style must be text or markdown");
    rvi.run(2, "compare", a, b, "--style", "markdown", "--json");
  }

  @Test
  void shouldRankSharedResultsByRelativeChangeAndKeepTheRestForAll() throws IOException {
    Path a =
        bundle(
            "1",
            Map.of(
                "same", 0, "up", 10, "down", 30, "lost", 0, "f00.t01", 1, "trials", 1, "own", 1));
    Path b =
        bundle("1", Map.of("same", 0, "up", 20, "down", 10, "lost", 1, "f00.t01", 9, "trials", 9));

    assertThat(rvi.run(0, "compare", a, b))
        .containsSubsequence("/lost", "/down", "/up", "/same", "other 3 figures")
        .doesNotContain("Conditions", "/own", "/f00", "/trials");
    assertThat(rvi.run(0, "compare", a, b, "--all"))
        .contains("/own", "B absent", "/f00", "/trials");
    assertThat(Json.parse(rvi.run(0, "compare", a, b, "--json")).path("figures")).hasSize(7);
  }

  @Test
  void shouldTellTwoBuildsOfAnOutsideBackendApart() throws IOException {
    assertThat(rvi.run(0, "compare", bundle("1", Map.of()), bundle("2", Map.of())))
        .containsPattern("backendPath/outside\\.jar: 1+\\S* against 2+")
        .contains("share no measurement");
  }

  @Test
  void shouldCompareCounterpartsOfTwoBackendsAndCallThemUnpaired() throws IOException {
    Path isr = bundle("1", List.of(CONSTANT, p50("isr-n3", 2, "ms"), p50("isr-n5", 3, "ms")));
    Path raft = bundle("1", List.of(CONSTANT, p50("raft-n3", 5, "ms")));

    assertThat(rvi.run(0, "compare", isr, raft))
        .contains("unpaired", "1 of 1 counterparts")
        .containsPattern("isr-n3.* against raft-n3-none-1024  A 2 ms†  B 5 ms†  B/A 2.500")
        .doesNotContain("cost/");
    assertThat(rvi.run(0, "compare", isr, raft, "--all")).containsOnlyOnce("raft-n3-none-1024");
    JsonNode json = Json.parse(rvi.run(0, "compare", isr, raft, "--json"));
    assertThat(json.path("match").asString()).isEqualTo("counterparts");
    assertThat(json.at("/counterparts/0/ratio").asDouble()).isEqualTo(2.5);
    assertThat(json.path("figures")).hasSize(4);
  }

  @Test
  void shouldSayThatOnlyConstantsAndBaselinesAreShared() throws IOException {
    CitedFigure baseline =
        CitedFigure.of(new FigureId("floor", "floor-n3", "floor.response.p50"), 1, "ms");
    Path three = bundle("1", List.of(CONSTANT, baseline, p50("isr-n3", 2, "ms")));
    Path five = bundle("1", List.of(CONSTANT, baseline, p50("raft-n5", 5, "ms")));

    assertThat(rvi.run(0, "compare", three, five))
        .contains("share no measurement", "same replicas")
        .doesNotContain("B/A");
    rvi.run(0, "compare", three, five, "--json");
    assertThat(rvi.errors()).contains("share no measurement");
  }

  @ParameterizedTest
  @CsvSource({
    "420, us, 0.612, ms, B/A 1.457",
    "24000, ops/s, 12, ops/ms, B/A 0.500",
    "1, min, 30, s, B/A 0.500",
    "420, us, 420, ops/s, units differ"
  })
  void shouldConvertUnitsOrGiveNoRatio(
      double first, String unit, double second, String otherUnit, String expected)
      throws IOException {
    Path a = bundle("1", List.of(p50("isr-n3", first, unit)));
    Path b = bundle("1", List.of(p50("isr-n3", second, otherUnit)));

    assertThat(rvi.run(0, "compare", a, b)).contains(expected + "\n");
  }

  @Test
  void shouldCompareTwoResultIds() {
    String isr = REFERENCE + "#latency/isr-n3-none-1024/append.response.p50";
    String kafka = isr.replace("isr", "kafka");

    JsonNode row = Json.parse(inResults(0, "compare", isr, kafka, "--json")).at("/figures/0");

    assertThat(row.at("/b/id").asString()).contains("kafka");
    assertThat(row.path("ratio").asDouble())
        .isEqualTo(row.at("/b/value").asDouble() / row.at("/a/value").asDouble());
    assertThat(inResults(0, "compare", isr, kafka))
        .contains("against kafka-n3-none-1024", "B/A", "unpaired");
    inResults(2, "compare", isr, REFERENCE);
    assertThat(rvi.errors()).contains("two bundles or two result ids");
  }

  @Test
  @Tag("thorough")
  void shouldTellDiskLossesFromCrashes() {
    String losses = "rvi:25d3670868ee#tolerance/raft-n3-none-1024/permanent-loss.measured";
    String crashes = losses.replace("permanent-loss", "writes-resume");

    assertThat(inResults(0, "compare", losses, losses)).contains("A 1 disk loss  B 1 disk loss ");
    assertThat(inResults(0, "show", losses)).contains("measured: 1 disk loss\n");
    inResults(2, "compare", losses, crashes);
    assertThat(rvi.errors()).contains("disk losses", "crashes", "same kind");
  }

  @Test
  void shouldCountJmhForksAsRepetitionsWhateverTheirUnit() throws IOException {
    Path micros = jmh(10, 400, "us");

    assertThat(rvi.run(0, "compare", micros, jmh(10, 0.8, "ms")))
        .containsPattern("AppendLatency.p50 .* B/A 2.000 \\[1.9.*\\] B is slower")
        .containsPattern("AppendLatency.mean .* B/A 2.000 \\[1.9.*\\] B is slower")
        .containsPattern("AppendLatency.p99 .* B/A 2.000\\R");
    assertThat(rvi.run(0, "compare", micros, jmh(5, 0.8, "ms"))).contains("B is slower");
    assertThat(rvi.run(0, "compare", micros, jmh(4, 0.8, "ms")))
        .contains("B/A", "needs 5 forks")
        .doesNotContain("[");
  }

  @Test
  void shouldCallAHigherThroughputFaster() throws IOException {
    Path low = throughput(1_000, "ops/s");
    Path high = throughput(2, "ops/ms");

    assertThat(rvi.run(0, "compare", low, high)).containsPattern("B/A 2.000 .* B is faster");
    JsonNode row = Json.parse(rvi.run(0, "compare", high, low, "--json")).at("/figures/0");
    assertThat(row.at("/comparison/estimate").asDouble()).isCloseTo(0.5, within(1e-6));
    assertThat(row.at("/comparison/verdict").asString()).isEqualTo("slower");
  }

  @Test
  void shouldShowTheMainTableAsBeforeAfterAndRatio() {
    assertThat(inResults(0, "compare", "rvi:cf78e5c97074", "rvi:16591392fe87"))
        .containsSubsequence("Before (A)", "After (B)", "B/A", "edian latency", "p99")
        .containsPattern("raft \\(3 replicas.* ms.* ms.* \\d\\.\\d\\d \\(\\S+ to \\S+\\) \\w+")
        .contains("pooled p99", "does not say which of the differing conditions")
        .doesNotContain("cost/");
  }

  @Test
  void shouldNameAProblemThatHasNoMark() {
    String withVoidTrial = "rvi:384362187d25";

    assertThat(inResults(0, "compare", withVoidTrial, withVoidTrial))
        .contains("Caution in A: a trial did not go as planned", "Caution in B: ");
  }

  @Test
  @Tag("thorough")
  void shouldKeepTheDaggers() {
    assertThat(rvi.run(0, "compare", STANDARD, STANDARD)).contains("ms†", "† Not citable");
    assertThat(rvi.run(0, "compare", STANDARD, STANDARD, "--all")).contains("ms†", "† Not citable");
  }

  @Test
  void shouldGiveTheValueInEffectOfASettingThatOnlyOneRunSet() throws IOException {
    Path unset = withBatches("65536B", "");
    Path same = withBatches("65536B", "64KiB");
    Path small = withBatches("4096B", "4KiB");

    assertThat(rvi.run(0, "compare", unset, small)).contains("isr.batchBytes: 64KiB against 4KiB");
    assertThat(rvi.run(0, "compare", unset, same)).doesNotContain("batchBytes");
  }

  @ParameterizedTest
  @CsvSource({"''", "none"})
  void shouldSeeNoDifferenceBetweenAnAbsentAndAnEmptySetting(String value) throws IOException {
    ObjectNode keys = (ObjectNode) Json.parse(Bundle.open(OUTAGES).read("config/resolved.json"));
    keys.putObject("newKey").put("value", value).put("origin", "default").put("meaning", "");
    BundleWriter writer = start("1", Json.text(keys));
    FigureFiles.write(List.of(CONSTANT), writer);
    writer.close(Validity.VALID, List.of());
    Path older = bundle("1", List.of(CONSTANT));

    assertThat(rvi.run(0, "compare", older, writer.directory())).doesNotContain("newKey");
    assertThat(rvi.run(0, "compare", writer.directory(), older, "--json")).doesNotContain("newKey");
  }

  private Path withBatches(String inEffect, String set) throws IOException {
    ObjectNode keys = (ObjectNode) Json.parse(Bundle.open(OUTAGES).read("config/resolved.json"));
    if (!set.isEmpty()) {
      keys.putObject("isr.batchBytes").put("value", set).put("origin", "file").put("meaning", "");
    }
    BundleWriter writer = start("1", Json.text(keys));
    ObjectNode sheet = Json.object();
    sheet.putObject("batchBytes").put("isr", inEffect).put("equal", true).put("inherent", false);
    writer.add(BundleDirectory.CONFIG, "parity.json", Json.text(sheet));
    FigureFiles.write(List.of(CONSTANT), writer);
    writer.close(Validity.VALID, List.of());
    return writer.directory();
  }

  private Path throughput(double rate, String unit) throws IOException {
    ObjectNode entry = Json.object().put("mode", "thrpt");
    ArrayNode forks = entry.putObject("primaryMetric").put("scoreUnit", unit).putArray("rawData");
    for (int fork = 0; fork < 5; fork++) {
      forks.addArray().add(rate * (0.98 + 0.01 * fork));
    }
    return jmh("AppendThroughput", 5, entry);
  }

  private String inResults(int exitCode, String... arguments) {
    return rvi.run(
        exitCode,
        Stream.concat(Stream.of(arguments), Stream.of("-o", Checkout.released().toString()))
            .toArray());
  }

  private static CitedFigure p50(String cell, double value, String unit) {
    return CitedFigure.of(
        new FigureId("latency", cell + "-none-1024", "append.response.p50"), value, unit);
  }

  /**
   * Writes the bundle of a sample-mode benchmark. The bundle uses the first format version of
   * {@code config/jmh.json}, which kept times in the benchmark's unit.
   */
  private Path jmh(int forks, double time, String unit) throws IOException {
    ObjectNode entry = Json.object().put("mode", "sample");
    ObjectNode metric = entry.putObject("primaryMetric").put("scoreUnit", unit + "/op");
    metric.putObject("scorePercentiles").put("50.0", time).put("99.0", 3 * time);
    ArrayNode histograms = metric.putArray("rawDataHistogram");
    for (int fork = 0; fork < forks; fork++) {
      ArrayNode samples = histograms.addArray().addArray();
      samples.addArray().add(3 * time).add(10);
      samples.addArray().add(time * (0.98 + 0.005 * fork)).add(90);
    }
    return jmh("AppendLatency", forks, entry);
  }

  private Path jmh(String name, int forks, ObjectNode entry) throws IOException {
    String benchmark = "io.rvi.bench.jmh." + name + ".append";
    entry.put("benchmark", benchmark);
    ObjectNode plan = Json.object().put("version", 1);
    ObjectNode combination = plan.putArray("combinations").addObject();
    combination.put("benchmark", benchmark).put("forks", forks).putObject("params");
    combination.putArray("cells").add(Json.parse(RunFiles.write(cell("isr", 3))));
    BundleWriter writer = start("1");
    writer.add(BundleDirectory.CONFIG, "jmh.json", Json.text(plan));
    writer.add(BundleDirectory.RAW, "jmh.json", "[" + entry + "]");
    Findings none = new Findings(List.of(), List.of(), List.of(), true);
    writer.add(BundleDirectory.RAW, "findings.json", RunFiles.write(none));
    FigureFiles.write(
        new JmhExperiment()
            .headlineFigures(new RunData(PLAN, none, writer.directory())).stream()
                .map(DescribedFigure::figure)
                .toList(),
        writer);
    writer.close(Validity.VALID, List.of());
    return writer.directory();
  }

  private static Cell cell(String backend, int replicas) {
    return new Cell(backend, replicas, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), false);
  }

  private Path bundle(String hashDigit, Map<String, Integer> values) throws IOException {
    List<CitedFigure> figures = new ArrayList<>();
    values.forEach(
        (metric, value) -> figures.add(CitedFigure.of(new FigureId("a", "b", metric), value, "")));
    return bundle(hashDigit, figures);
  }

  private Path bundle(String hashDigit, List<CitedFigure> figures) throws IOException {
    BundleWriter writer = start(hashDigit);
    FigureFiles.write(figures, writer);
    writer.close(Validity.VALID, List.of());
    return writer.directory();
  }

  private BundleWriter start(String hashDigit) throws IOException {
    return start(hashDigit, Bundle.open(OUTAGES).read("config/resolved.json"));
  }

  private BundleWriter start(String hashDigit, String resolved) throws IOException {
    Bundle model = Bundle.open(OUTAGES);
    BundleWriter writer =
        BundleWriter.create(temp, Instant.EPOCH, RunFiles.write(PLAN).getBytes(UTF_8));
    writer.add(BundleDirectory.CONFIG, "resolved.json", resolved);
    writer.add(BundleDirectory.ENV, "environment.json", model.read("env/environment.json"));
    String jarHash = hashDigit.repeat(64);
    ObjectNode backends = Json.object().put("version", 1);
    backends.putObject("backends");
    backends.putArray("backendPath").addObject().put("name", "outside.jar").put("sha256", jarHash);
    writer.add(BundleDirectory.CONFIG, "backends.json", Json.text(backends));
    return writer;
  }
}
