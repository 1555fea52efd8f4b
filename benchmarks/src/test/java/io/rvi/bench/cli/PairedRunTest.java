package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.FloorFinding;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.report.Export;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleShelf;
import io.rvi.bench.result.ResultId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole paired run on two real backends in one JVM, from its plan to a citation. */
@Tag("slow")
final class PairedRunTest {
  private static final String RATIO = "ratio/memory-n3-none-1024/p50.against-isr.within-run";

  @TempDir Path temp;

  @Test
  void shouldPublishVerifyAndCiteRatiosWithinOneRun() throws IOException {
    Shell shell = new Shell();
    Path config =
        Files.writeString(
            temp.resolve("run.yaml"),
            """
    preset: smoke
    experiment: latency
    backend: isr, memory
    replicas: 3
    failureDetection: 5s
    ratePerSecond: 100
    highRatePerSecond: 300
    warmup: 500ms
    duration: 2s
    latencyRounds: 10
    saturation: 0ms
    latencyInOneJvm: true
    """);

    String summary =
        shell.run(
            ExitCode.FINE,
            "run",
            "-c",
            config,
            "-o",
            temp.resolve("out"),
            "-P",
            "work=" + temp.resolve("work"));

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("out")).directories().get(0));
    shell.run(ExitCode.FINE, "verify", bundle.directory());
    Findings findings = RunJson.findings(bundle.read(RunJson.FINDINGS_PATH));
    assertThat(findings.floors())
        .hasSize(4)
        .extracting(FloorFinding::pacedOperations)
        .as("15 appends in each of ten slices")
        .containsOnly(150L);
    assertThat(bundle.figures())
        .extracting(figure -> figure.id().toString())
        .contains(
            "ratio/floor-n3-a2-none-1024/p50.against-majority.within-run",
            "ratio/floor-n3-a2-none-1024-jitter/p50.against-majority.within-run");
    assertThat(findings.cells())
        .map(cell -> Objects.requireNonNull(cell.highRateLoad()))
        .hasSize(2)
        .allSatisfy(
            load -> {
              assertThat(load.p50().samples()).isBetween(590L, 610L);
              assertThat(Objects.requireNonNull(load.audit()).records().intact())
                  .isGreaterThanOrEqualTo(load.counts().of(Outcome.COMMITTED));
            });
    assertThat(Export.of(bundle, Export.Format.HGRM))
        .containsKey("isr-n3-none-1024-f00-latency.high-rate.hgrm");
    // A stall of the machine can saturate a load, which then has no ratio.
    assumeTrue(
        findings.cells().stream()
            .flatMap(cell -> Stream.of(cell.load(), cell.highRateLoad()))
            .noneMatch(load -> load != null && load.saturated()));
    String id = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(shell.run(ExitCode.FINE, "cite", id + "#" + RATIO, "-o", temp.resolve("out")))
        .contains("interval within one run", "one JVM");
    String atHighRate = id + "#ratio/memory-n3-none-1024/high-rate.p50.against-isr.within-run";
    assertThat(shell.run(ExitCode.FINE, "cite", atHighRate, "-o", temp.resolve("out")))
        .contains("300 appends/s")
        .doesNotContain("100 appends/s");
    assertThat(shell.errors() + summary)
        .contains("Backends in pairs", "All against majority", "Latency at 300 appends/s");
  }
}
