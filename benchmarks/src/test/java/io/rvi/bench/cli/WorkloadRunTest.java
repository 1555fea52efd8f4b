package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.export.Export;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.FlawedBackends;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Step;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Reports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the settings for partitions, producers and consumers, from the command line to a citation.
 */
@Tag("slow")
final class WorkloadRunTest {
  private static final String CELL = "memory-n3-group-1024";
  private static final String WORKLOAD = "6 partitions, 2 producers, 3 consumers";
  private static final String COMMON =
      "preset=smoke backend=memory topology=embedded replicas=3 experiment=latency warmup=100ms"
          + " duration=1s saturation=0s ratePerSecond=3000 ";

  @TempDir private static Path temp;
  private static Bundle bundle;
  private static String summary;

  private final Shell shell = new Shell();

  @BeforeAll
  static void run() throws IOException {
    summary =
        rvi(
            new Shell(),
            "run",
            "spread",
            "partitions=6 producers=2 consumers=3 saturation=300ms experiment=latency,rate"
                + " rates=4500 rateTime=1s rateSteps=0");
    bundle = bundle("spread");
  }

  @Test
  void shouldReportEndToEndLatencyOfEveryAppend() throws IOException {
    LoadFinding load = load(bundle);
    LoadFinding received = Objects.requireNonNull(load.endToEnd());

    assertThat(received.p99().samples()).isEqualTo(load.p99().samples()).isGreaterThan(2_990);
    assertThat(figure(bundle, "latency/" + CELL + "/end-to-end.unreceived").value()).isZero();
    assertThat(bundle.figures().stream().map(figure -> figure.id().toString()))
        .contains(
            "latency/" + CELL + "/end-to-end.p50",
            "latency/" + CELL + "/end-to-end.p99",
            "rate/" + CELL + "/4500.end-to-end.p99");
    assertThat(summary)
        .containsIgnoringWhitespaces(
            load.saturated() || received.saturated() ? "3000" : "p50 time to a consumer", WORKLOAD);
    assertThat(bundle.read("report/report.html")).contains("End-to-end latency by rate");
    assertThat(Reports.markdown(bundle))
        .contains("(3000 appends/s", WORKLOAD, "3072 appends in flight");
    // A caption may wrap between any two words.
    assertThat(bundle.read("report/figures/throughput-by-replicas.svg").replaceAll("<[^>]*>", ""))
        .contains("6 partitions");
    shell.run(0, "verify", bundle.directory());
  }

  @Test
  void shouldCheckEndToEndFindingsAgainstTheirRawFiles() throws IOException {
    String findings = bundle.read(RunFiles.FINDINGS);

    assertThat(check(findings.replaceAll("(?s)(\"endToEnd\" : \\{.*?\"valueNs\" : )", "$11")))
        .satisfiesExactly(
            one -> assertThat(one).contains("/latency.end-to-end.csv.gz: quantile 0.5"),
            one -> assertThat(one).contains("/rung-4500.end-to-end.csv.gz: quantile 0.5"));
  }

  @Test
  void shouldNameTheWorkloadInCitationsAndExports() throws IOException {
    String digest = "rvi:" + bundle.digest().orElseThrow().substring(0, 12);
    for (String figure :
        List.of(
            "latency/%s/end-to-end.p50",
            "throughput/%s/append.saturation", "rate/%s/4500.achieved")) {
      String id = digest + "#" + figure.replace("%s", CELL);
      assertThat(shell.run(0, "cite", id, "-o", temp.resolve("spread")))
          .contains(WORKLOAD)
          .doesNotContain("one producer");
    }
    JsonNode omb =
        Json.parse(Export.of(bundle, Export.Format.OMB).getOrDefault(CELL + "-f00.json", ""));
    assertThat(Stream.of("partitions", "producersPerTopic", "consumersPerTopic"))
        .map(name -> omb.required(name).asInt())
        .containsExactly(6, 2, 3);
    assertThat(omb.required("consumeRate")).isEqualTo(omb.required("publishRate"));
    assertThat(omb.required("aggregatedEndToEndLatency50pct").asDouble()).isPositive();
  }

  @Test
  void shouldApplyNeitherTheBaselineNorTheClaims() throws IOException {
    assertThat(Plans.withSteps(bundle.read(RunFiles.PLAN)).steps())
        .noneMatch(Step.BaselineStep.class::isInstance);
    assertThat(figure(bundle, "floor/" + CELL + "/floor.response.p50").note())
        .contains("only to one partition");
    assertThat(RunFiles.read(bundle.read("derived/claims.json"), Claims.class).claims())
        .filteredOn(claim -> claim.id().matches("C(15|16|18|28|40)"))
        .hasSize(5)
        .allMatch(claim -> claim.status() == Claims.Status.NOT_RUN)
        .allMatch(claim -> claim.toString().contains("only to one partition"));
  }

  @Test
  void shouldCountRecordsThatNeverReachAConsumerAndShowTheWorkloadFirstInAComparison()
      throws IOException {
    String backend = FlawedBackends.StoresNothing.NAME;
    rvi(
        shell,
        ExitCode.SAFETY,
        "run",
        "lossy",
        "backend=" + backend + " consumers=1 request.deadline=200ms ratePerSecond=3100");
    Bundle lossy = bundle("lossy");
    LoadFinding load = load(lossy);
    LoadFinding received = Objects.requireNonNull(load.endToEnd());

    // The backend acknowledges every tenth append without storing it.
    assertThat(received.counts().total()).isEqualTo(load.counts().total());
    assertThat(received.p99().atLeast()).isTrue();
    assertThat(figure(lossy, "latency/" + backend + "-n3-group-1024/end-to-end.unreceived").value())
        .isBetween(300.0, (double) load.counts().total());
    assertThat(lossy.reasons()).anyMatch(reason -> reason.contains("missed records"));
    assertThat(shell.run(0, "compare", bundle.directory(), lossy.directory()))
        .contains("consumers: 3 against 1\n  partitions: 6 against 1\n  producers: 2 against 1");
  }

  @Test
  void shouldPlanAClusterPerReplicaCountAndNameWhatIgnoresTheKeys() {
    String both = "replicas=1,3 experiment=latency,tolerance ";

    assertThat(clusters(both + "partitions=2")).hasSize(2);
    assertThat(shell.errors()).contains("do not apply to tolerance:", "no baseline");
    assertThat(clusters(both + "producers=2")).hasSize(1);
    assertThat(clusters(both + "partitions=1")).hasSize(1);
    // The only notes are for the two keys that override values in COMMON.
    assertThat(shell.errors().lines())
        .hasSize(2)
        .allMatch(note -> note.contains("overridden by a later option"));
  }

  @Test
  @Tag("thorough")
  void shouldPoolShortRepetitionsAndVerifyTheirSlowestTimes() throws IOException {
    rvi(shell, "run", "short", "repetitions=3 ratePerSecond=1200");
    Bundle pooled = bundle("short");
    String findings = pooled.read(RunFiles.FINDINGS);
    RunData edited =
        new RunData(
            Plans.withSteps(pooled.read(RunFiles.PLAN)),
            RunFiles.read(
                findings.replaceFirst("(\"responseNs\" : \\[\\s*)", "$11"), Findings.class),
            pooled.directory());

    shell.run(0, "verify", pooled.directory());
    assertThat(new RunReport(edited).check()).singleElement().asString().contains("slowest times");
    Findings sliced =
        RunFiles.read(findings.replaceFirst("(\"slowestNs\" : \\[\\s*)", "$11"), Findings.class);
    assertThat(new RunReport(new RunData(edited.plan(), sliced, pooled.directory())).check())
        .singleElement()
        .asString()
        .contains("slices");
    assertThat(bundle.read(RunFiles.FINDINGS)).doesNotContain("\"slowest\"");
    // Also accept a missed rate, because a stall of the machine can make a load fall behind.
    for (String metric : List.of("p98", "p99")) {
      assertThat(figure(pooled, "latency/" + CELL + "/append.response." + metric).note())
          .matches("pooled over 3\\d{3} operations|the rate was missed.*");
    }
  }

  @Test
  void shouldRefuseMoreConsumersThanPartitions() {
    shell.run(ExitCode.CONFIGURATION, "plan", "-P", "partitions=2", "-P", "consumers=3");

    assertThat(shell.errors()).contains("consumers (command line): 3 exceeds partitions, 2");
  }

  private List<Cell> clusters(String keys) {
    Plan plan = Plans.withSteps(rvi(shell, "plan --json", "unused", keys));
    return plan.cells().stream().map(new SharedClusters(plan)::clusterOf).distinct().toList();
  }

  private static List<String> check(String text) throws IOException {
    Plan plan = Plans.withSteps(bundle.read(RunFiles.PLAN));
    Findings findings = RunFiles.read(text, Findings.class);
    return new RunReport(new RunData(plan, findings, bundle.directory())).check();
  }

  private static LoadFinding load(Bundle of) throws IOException {
    return Objects.requireNonNull(
        RunFiles.read(of.read(RunFiles.FINDINGS), Findings.class).cells().get(0).load());
  }

  private static CitedFigure figure(Bundle of, String id) throws IOException {
    return of.figures().stream()
        .filter(one -> one.id().toString().equals(id))
        .findAny()
        .orElseThrow();
  }

  private static Bundle bundle(String output) throws IOException {
    return Bundle.open(new BundleShelf(temp.resolve(output)).directories().get(0));
  }

  private static String rvi(Shell shell, String command, String output, String keys) {
    return rvi(shell, ExitCode.FINE, command, output, keys);
  }

  private static String rvi(Shell shell, int exitCode, String command, String output, String keys) {
    Stream<String> paths =
        Stream.of("output=" + temp.resolve(output), "work=" + temp.resolve("work"));
    Stream<String> options =
        Stream.concat(Stream.of((COMMON + keys).split(" ")), paths)
            .flatMap(key -> Stream.of("-P", key));
    return shell.run(exitCode, Stream.concat(Stream.of(command.split(" ")), options).toArray());
  }
}
