package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.export.Export;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.FlawedBackends;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Step;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs loads that store histograms or a timeline. A rate above 20,000 makes a short load long. */
@Tag("slow")
@Tag("thorough")
final class LongRunTest {
  /** With several partitions, a run measures no baseline. */
  private static final String COMMON =
      "preset=smoke experiment=latency topology=embedded replicas=3 partitions=2 recordBytes=32"
          + " warmup=100ms saturation=0s failureDetection=5s ";

  private static final String CELL = "memory-n3-group-32";
  private static final String RAW = "raw/" + CELL + "/f00/";
  private static final String CHART = "report/figures/latency-over-time";

  private final Shell shell = new Shell();
  @TempDir private Path temp;

  @Test
  void shouldStoreHistogramsFromWhichTheFindingsFollow() throws IOException {
    Bundle bundle =
        run(ExitCode.FINE, "backend=memory ratePerSecond=24000 duration=1500ms consumers=1");

    LoadFinding load = load(bundle);
    assertThat(load.counts().total()).isEqualTo(36_000);
    assertThat(Objects.requireNonNull(load.endToEnd()).counts().total()).isEqualTo(36_000);
    assertThat(bundle.files(RAW))
        .containsExactly(RAW + "latency.hlog", RAW + "latency.timeline.json");
    assertThat(shell.run(ExitCode.FINE, "show", bundle.directory(), "--all"))
        .containsIgnoringWhitespaces("due in groups of 20", "records were read back intact");
    assertThat(Export.of(bundle, Export.Format.HGRM)).containsOnlyKeys(CELL + "-f00.hgrm");
    JsonNode omb =
        Json.parse(
            shell.run(ExitCode.FINE, "export", bundle.directory(), "--format", "omb-strict"));
    assertThat(omb.propertyNames()).hasSize(62);
    assertThat(omb.at("/publishRate/0").asDouble() + omb.at("/publishErrorRate/0").asDouble())
        .isCloseTo(24_000, within(1e-6));
    assertThat(omb.required("aggregatedEndToEndLatency50pct").asDouble()).isPositive();
    shell.run(ExitCode.FINE, "verify", bundle.directory());

    Path log = bundle.directory().resolve(RAW + "latency.hlog");
    List<String> lines = Files.readAllLines(log);
    Files.write(log, lines.subList(0, lines.size() - 4));
    RunData cut =
        new RunData(
            RunFiles.plan(bundle),
            RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class),
            bundle.directory());
    assertThat(new RunReport(cut).check()).anyMatch(one -> one.startsWith(RAW + "latency.hlog"));
  }

  @Test
  void shouldExitWithFourWhenALongLoadLosesRecords() throws IOException {
    Bundle bundle =
        run(
            ExitCode.SAFETY,
            "ratePerSecond=24000 duration=1500ms partitions=1 backend="
                + FlawedBackends.StoresNothing.NAME);

    assertThat(bundle.reasons())
        .anyMatch(one -> one.contains("PROMISE BROKEN") && one.contains("of load-0"));
    assertThat(RunFiles.plan(bundle).steps()).noneMatch(Step.BaselineStep.class::isInstance);
    shell.run(ExitCode.FINE, "verify", bundle.directory());
  }

  @Test
  void shouldDrawALoadOfTwentySecondsOverTime() throws IOException {
    Bundle bundle = run(ExitCode.FINE, "backend=memory ratePerSecond=30 duration=20s");

    List<String> rows = bundle.read(CHART + ".csv").lines().skip(1).toList();
    assertThat(rows).hasSize(20);
    assertThat(
            rows.stream()
                .mapToLong(row -> Long.parseLong(row.split("\",", -1)[1].split(",", -1)[1]))
                .sum())
        .isEqualTo(load(bundle).counts().total());
    assertThat(bundle.read(CHART + ".svg"))
        .contains("30 appends/s", "Longest JVM pause", "Compilation", "Bursts of write-back");
    assertThat(shell.run(ExitCode.FINE, "report", bundle.directory()))
        .contains("How does latency vary over time?", "need not be the cause");
    shell.run(ExitCode.FINE, "verify", bundle.directory());
  }

  private static LoadFinding load(Bundle bundle) throws IOException {
    return Objects.requireNonNull(
        RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).cells().get(0).load());
  }

  private Bundle run(int exitCode, String keys) throws IOException {
    Path results = temp.resolve("results");
    shell.run(exitCode, Shell.runCommand(COMMON + keys, results, temp.resolve("work")));
    return Bundle.open(new BundleShelf(results).directories().get(0));
  }
}
