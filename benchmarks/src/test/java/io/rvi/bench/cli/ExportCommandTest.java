package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.export.Export;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests exports of the committed bundles. */
@Tag("slow")
final class ExportCommandTest {
  private static final String LATENCY = "rvi:338679cd5bb8";
  private static final String DEPLOYMENT = "rvi:3789722bb5a3";

  @TempDir private Path temp;

  @ParameterizedTest
  @ValueSource(strings = {"omb-strict", "hgrm", "csv"})
  void shouldNameTheBundleAndNeverOverwriteAnothersFiles(String format) throws IOException {
    assertThat(export(LATENCY, format).code()).isZero();
    assertThat(export(LATENCY, format).code()).as("the same bundle again").isZero();
    Map<Path, String> before = files();

    assertThat(before.values()).isNotEmpty().allMatch(text -> text.contains("rvi-338679cd5bb8"));
    assertThat(export("rvi:36083275bfeb", format).errors(ExitCode.USAGE))
        .singleElement()
        .asString()
        .contains("was not exported from rvi-36083275bfeb", "--to");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void shouldExportBothLoadsOfADeployment() throws Exception {
    Bundle bundle = new BundleShelf(Checkout.released()).find(DEPLOYMENT);
    JsonNode loadSpec = Json.parse(bundle.read("plan.json")).required("shape");
    JsonNode found = Json.parse(bundle.read("raw/raft-n3-group-1024/f00/deployment.json"));
    Map<String, String> files = Export.of(bundle, Export.Format.OMB_STRICT);
    JsonNode steady =
        Json.parse(files.getOrDefault("raft-n3-group-1024-f00-deployment-steady.json", ""));

    assertThat(files).hasSize(12).containsKey("raft-n3-group-1024-f00-deployment-disturbed.json");
    assertThat(steady.required("partitions").asInt()).isEqualTo(12);
    assertThat(steady.required("publishRate").valueStream().map(JsonNode::asDouble))
        .isNotEmpty()
        .allSatisfy(
            rate ->
                assertThat(rate)
                    .isCloseTo(loadSpec.required("ratePerSecond").asDouble(), withinPercentage(1)));
    assertThat(steady.required("aggregatedEndToEndLatency50pct").asDouble()).isPositive();
    assertThat(
            Export.of(bundle, Export.Format.HGRM)
                .get("raft-n3-group-1024-f00-deployment-steady.hgrm"))
        .containsPattern("Total count += +" + found.at("/load/p50/samples") + "]");
  }

  @Test
  void shouldExportEveryLoadOfEveryExperiment() throws Exception {
    Bundle bundle = new BundleShelf(Checkout.released()).find("rvi:560f7540229d");
    JsonNode climb = Json.parse(bundle.read("raw/findings.json")).at("/rate/0");
    JsonNode offered = climb.at("/rungs/0");
    Map<String, String> files = Export.of(bundle, Export.Format.HGRM);

    assertThat(files)
        .hasSize(
            (int) bundle.files("raw/").stream().filter(path -> path.endsWith(".csv.gz")).count());
    assertThat(
            files.get(
                "rate-"
                    + climb.path("cell").asString()
                    + "-f00-rung-"
                    + offered.path("rate")
                    + ".hgrm"))
        .containsPattern("Total count += +" + offered.at("/load/p50/samples") + "]");
  }

  private Typed export(String bundle, String format) {
    return Typed.rvi(
        "export",
        bundle,
        "-o",
        Checkout.released().toString(),
        "--format",
        format,
        "--to",
        temp.toString());
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.list(temp)) {
      for (Path file : files.toList()) {
        texts.put(file, Files.readString(file));
      }
    }
    return texts;
  }
}
