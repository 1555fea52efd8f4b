package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.testing.Reports;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests the deployment experiment and the {@code three-zones} preset through the command line. */
@Tag("slow")
@Tag("harness")
final class DeploymentRunTest {
  private final Shell shell = new Shell();

  @TempDir Path temp;

  private String rvi(int code, String arguments) {
    return shell.run(code, (Object[]) arguments.split(" "));
  }

  private Bundle run(String options) throws Exception {
    Path results = temp.resolve("results");
    rvi(
        0,
        "run --preset three-zones -P repetitions=1 -P warmup=1s -P duration=1s"
            + " -P output="
            + results
            + " -P work="
            + temp.resolve("work")
            + " "
            + options);
    rvi(0, "verify -o " + results);
    return Bundle.open(new BundleShelf(results).directories().get(0));
  }

  private static double value(Bundle bundle, String cell, String metric) throws Exception {
    return BundleFigures.value(bundle, "deployment", cell, metric);
  }

  private static List<String> cells(String plan) {
    return Pattern.compile("(\\S+)(?=( and \\S+)* under deployment)")
        .matcher(plan)
        .results()
        .map(one -> one.group(1))
        .distinct()
        .toList();
  }

  @Test
  void shouldPlanThreeConfigurationsWithinAnHour() {
    String plan = rvi(0, "plan --preset three-zones");

    assertThat(cells(plan))
        .containsExactlyInAnyOrder(
            "isr-n3-m2-none-1024", "isr-n3-m2-group-1024", "raft-n3-group-1024");
    assertThat(PlannedMinutes.of(plan).slow()).isLessThanOrEqualTo(60);
  }

  @Test
  void shouldPlanTwoZoneLossesAndTwoKillsForEachCluster() {
    assertThat(rvi(0, "plan --preset three-zones")).contains("4 failures each");
  }

  @ParameterizedTest
  @CsvSource({
    "replicas=5, isr-n5-m2-none-1024 isr-n5-m2-group-1024 raft-n5-group-1024",
    "backend=raft, raft-n3-group-1024",
    "backend=kafka, kafka-n3-m2-none-1024 kafka-n3-m2-group-1024",
    "'backend=kafka,raft', kafka-n3-m2-none-1024 kafka-n3-m2-group-1024 raft-n3-group-1024",
    "'backend=isr,kafka', isr-n3-m2-none-1024 isr-n3-m2-group-1024 kafka-n3-m2-none-1024 kafka-n3-m2-group-1024",
    "flush=none, isr-n3-m2-none-1024 raft-n3-none-1024",
    "deployments=ISR/Group, isr-n3-m2-group-1024 raft-n3-group-1024"
  })
  void shouldLetOtherKeysOverrideThePresetsChoice(String property, String expected) {
    assertThat(cells(rvi(0, "plan --preset three-zones -P " + property)))
        .containsExactlyInAnyOrder(expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"seed=1", "backend=raft", "'backend=kafka,raft'"})
  void shouldNotNoteThePresetsKeysOfOtherBackends(String property) {
    rvi(0, "config --preset three-zones -P " + property);

    assertThat(shell.errors()).isEmpty();
  }

  @Test
  void shouldNoteTheUsersKeyOfAnotherBackend() {
    rvi(0, "config --preset three-zones -P kafka.min.insync.replicas=2");

    assertThat(shell.errors())
        .contains("not used, because kafka is not selected: kafka.min.insync.replicas");
  }

  @ParameterizedTest
  @CsvSource({
    "deployments=raft, is not backend/flush",
    "deployments=raft/each, is not in this run",
    "deploymentPause=1s, 1ms to 400ms",
    "partitions=120, raise ratePerSecond to 400"
  })
  void shouldRefuseWhatItCannotMeasure(String property, String remedy) {
    rvi(3, "plan --preset three-zones -P " + property);
    assertThat(shell.errors()).contains(property.split("=", 2)[0], remedy);
  }

  @Test
  void shouldReportCiteAndVerifyANodesDeath() throws Exception {
    Bundle bundle = run("-P backend=memory -P topology=embedded -P flush=group -P linkDelay=0ms");
    String cell = "memory-n3-group-1024";

    assertThat(value(bundle, cell, "records.at-risk")).isPositive();
    assertThat(value(bundle, cell, "records.lost")).isZero();
    assertThat(Reports.markdown(bundle))
        .contains("fsynced on a majority of 2")
        .containsAnyOf("| Median latency across zones", "missed the rate of")
        .contains("lose their leader in a node crash")
        .contains("Failures hit clusters of their own.")
        .doesNotContain("in a zone loss", "loss of a zone");
    String id = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(
            rvi(
                0,
                "cite -o "
                    + temp.resolve("results")
                    + " "
                    + id
                    + "#deployment/"
                    + cell
                    + "/node-kill.led"))
        .contains("2 trials on 1 cluster", "12 partitions", "failure detection");
  }

  @Tag("clusters")
  @ParameterizedTest
  @CsvSource({"isr, isr-n3-m2-group-1024, 1, 100", "raft, raft-n3-group-1024, 2, 33"})
  void shouldMeasureRealZones(String backend, String cell, int trials, int stalledAtLeast)
      throws Exception {
    Bundle bundle =
        run(
            "-P backend="
                + backend
                + " -P deploymentTrials="
                + trials
                + " -P flush=group -P partitions=3 -P ratePerSecond=30"
                + " -P failureDetection=2s -P resumeMax=30s -P linkDelay=10ms");
    assertThat(bundle.read("report/report.html")).contains("round trip of an idle link");

    // Assert only the lower bounds that the protocols imply, because those hold on a machine of any
    // speed.
    JsonNode found = Json.parse(bundle.read("raw/" + cell + "/f00/deployment.json"));
    assertThat(found.at("/load/serviceP50Ns").asLong()).isGreaterThanOrEqualTo(20_000_000);
    assertThat(value(bundle, cell, "cross-zone.servers")).isGreaterThan(1);
    assertThat(value(bundle, cell, "cross-zone.clients")).isGreaterThan(0.5);
    assertThat(value(bundle, cell, "node-kill.stalled")).isGreaterThanOrEqualTo(stalledAtLeast);
    assertThat(value(bundle, cell, "zone-loss.stalled")).isGreaterThanOrEqualTo(stalledAtLeast);
    assertThat(value(bundle, cell, "records.lost")).isZero();
    assertThat(found.path("trials")).hasSize(2 * trials);
    assertThat(found.path("pauseAudits")).hasSize(3);
    assertThat(Reports.markdown(bundle))
        .contains(
            "in a zone loss", "No acknowledged record was found missing", "nodes ran without C2");
  }
}
