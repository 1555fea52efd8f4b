package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.experiment.rate.RateExperiment;
import io.rvi.bench.export.Export;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Short rate sweeps on the in-memory backend. The sustained rate depends on the machine, so only
 * machine-independent properties are asserted.
 */
@Tag("slow")
final class RateRunTest {
  private static final String CELL = "memory-n3-none-1024";
  private static final String RAW = "raw/rate-" + CELL + "/f00/";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path temp;

  @Test
  void shouldLeaveRatesThatAreReadAgainFromTheirRawFiles() throws Exception {
    assertThat(rvi("run", "rates=200,1500", "rateTime=3s", "rateSteps=1", "rateLatencyMax=1s"))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    assertThat(bundle.validity()).isEqualTo(Validity.DEGRADED);
    assertThat(bundle.reasons())
        .anyMatch(reason -> reason.equals(CELL + ": ONE JVM: NOT CITABLE"))
        .anyMatch(reason -> reason.startsWith("PREVIEW"));
    assertThat(bundle.files(RAW)).contains(RAW + "rung-200.csv.gz", RAW + "rung-200.hlog");
    assertThat(bundle.read("derived/rates.csv"))
        .contains(CELL + ",200,false,1,", CELL + ",1500,false,1,");
    assertThat(bundle.read("derived/rate-trials.csv")).contains(RAW + "rung-1500.csv.gz");
    JsonNode sustained = Json.parse(bundle.read("derived/rates.json")).path("sustained").path(0);
    assertThat(sustained.path("cell").asString()).isEqualTo(CELL);
    assertThat(bundle.figures().stream().map(CitedFigure::id).map(Object::toString))
        .contains("rate/" + CELL + "/1500.p99.9", "rate/" + CELL + "/sustained");
    assertThat(bundle.read("report/report.html"))
        .contains("id=\"offered-rate\"", "Rates under a bound on p99");
    if (BundleFigures.value(bundle, "rate", CELL, "1500.held") > 0) {
      assertThat(out.toString(UTF_8)).contains("Highest offered rate that met", "1500 records/s");
    }

    shouldNoticeOperationsThatDoNotCarryTheFindings(bundle, RAW + "rung-1500.csv.gz");
  }

  private static void shouldNoticeOperationsThatDoNotCarryTheFindings(Bundle bundle, String path)
      throws IOException {
    try (OutputStream raw =
        new GZIPOutputStream(Files.newOutputStream(bundle.directory().resolve(path)))) {
      raw.write("intended_ns,sent_ns,ended_ns,outcome\n0,0,1,committed\n".getBytes(UTF_8));
    }

    assertThat(new Rederivation(bundle).verify())
        .anySatisfy(finding -> assertThat(finding).startsWith(path));
  }

  @Test
  void shouldCountEveryAppendOfAGroupInTablesAndExports() throws Exception {
    assertThat(rvi("run", "rates=24000", "rateTime=1500ms", "rateSteps=0"))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    JsonNode outcomes = Json.parse(bundle.read("derived/rates.json")).at("/rows/0/outcomes");
    assertThat(outcomes.valueStream().mapToLong(JsonNode::asLong).sum()).isEqualTo(24_000);
    JsonNode omb = Json.parse(Export.of(bundle, Export.Format.OMB).values().iterator().next());
    assertThat(omb.at("/publishRate/0").asDouble() + omb.at("/publishErrorRate/0").asDouble())
        .isEqualTo(24_000);
  }

  @Test
  void shouldPlanClimbsAndRefuseThoseThatCouldDecideNothing() {
    assertThat(rvi("plan", "rates=200,3000", "rateTime=2s")).isEqualTo(ExitCode.FINE);
    assertThat(out.toString(UTF_8)).contains("1. rate-" + CELL + ", repetition 1, at most 4 rates");

    assertThat(rvi("plan", "rates=200,400", "rateTime=2s")).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8))
        .contains("rateTime: at none of rates are there the 2990 appends that a p99 takes");
  }

  @Test
  void shouldTakeAClimbThatFailedForAnInvalidRun() {

    RateFinding failed = new RateFinding(CELL, 1, List.of(), "not level before 500/s");

    RunVerdict verdict = judged(List.of(failed));

    assertThat(verdict.validity()).isEqualTo(Validity.INVALID);
    assertThat(ExitCode.of(verdict)).isEqualTo(ExitCode.RUN_INVALID);
    assertThat(verdict.reasons())
        .containsExactly("rate, " + CELL + ", cluster 2: FAILED: not level before 500/s");
    assertThat(judged(List.of()).validity()).isEqualTo(Validity.VALID);
  }

  private int rvi(String command, String... properties) {
    List<LogBackend> backends =
        ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            120);
    Map<String, String> environment =
        Map.of(
            "RVI_BACKEND", "memory",
            "RVI_TOPOLOGY", "embedded",
            "RVI_REPLICAS", "3",
            "RVI_EXPERIMENT", "rate",
            "RVI_FAILURE_DETECTION", "100ms",
            "RVI_WARMUP", "200ms",
            "RVI_FLUSH", "none",
            "RVI_OUTPUT", temp.resolve("results").toString(),
            "RVI_WORK", temp.resolve("work").toString());
    List<String> arguments = new ArrayList<>(List.of(command));
    Arrays.stream(properties).forEach(property -> arguments.addAll(List.of("-P", property)));
    return new Cli(new Context(terminal, environment, backends)).run(arguments);
  }

  private static RunVerdict judged(List<RateFinding> sweeps) {
    LoadSpec loadSpec = LoadSpec.builder(100).lossRecords(0).build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(), null);
    Findings found =
        new Findings(List.of(), List.of(), List.of(), List.of(), List.of(), sweeps, true);
    RunVerdict verdict = new RunVerdict();
    new RateExperiment().judge(new RunData(plan, found, null), verdict);
    return verdict;
  }
}
