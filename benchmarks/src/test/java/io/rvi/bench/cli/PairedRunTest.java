package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a whole paired run, from its plan to a citation. The ISR and in-memory backends run side by
 * side in one JVM, and take turns under load.
 */
@Tag("slow")
@Tag("thorough")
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
    flush: none
    experiment: latency
    backend: isr, memory
    replicas: 3
    failureDetection: 5s
    ratePerSecond: 100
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
    Findings findings = RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class);
    assumeTrue(
        findings.baselines().stream()
            .noneMatch(one -> String.valueOf(one.failure()).contains("could not sustain")));
    assertThat(findings.baselines())
        .hasSize(4)
        .extracting(BaselineFinding::pacedOperations)
        .as("15 appends in each of ten slices")
        .containsOnly(150L);
    assertThat(bundle.figures())
        .extracting(figure -> figure.id().toString())
        .contains(
            "ratio/floor-n3-a2-none-1024/p50.against-majority.within-run",
            "ratio/floor-n3-a2-none-1024-jitter/p50.against-majority.within-run");
    // A stall of the machine can make a load miss its target rate. Such a load has no ratio.
    assumeTrue(
        findings.cells().stream()
            .noneMatch(cell -> cell.load() != null && cell.load().saturated()));
    String id = "rvi:" + bundle.digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
    assertThat(shell.run(ExitCode.FINE, "cite", id + "#" + RATIO, "-o", temp.resolve("out")))
        .contains("interval within one run", "one JVM");
    assertThat(summary).contains("Median latency");
    assertThat(bundle.read("report/report.html"))
        .contains("Backends in pairs", "All against majority");
  }
}
