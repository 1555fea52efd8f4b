package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.export.Export;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a whole run at two rates, from its plan to a citation. */
@Tag("slow")
final class HighRateRunTest {
  private static final String CELL = "memory-n3-group-1024";

  @TempDir Path temp;

  @Test
  void shouldReadBackVerifyExportAndCiteTheHighRate() throws IOException {
    Shell shell = new Shell();
    Path out = temp.resolve("out");
    // With two partitions, the run skips its baselines, which apply only to one partition.
    Path config =
        Files.writeString(
            temp.resolve("run.yaml"),
            """
            preset: smoke
            experiment: latency
            backend: memory
            topology: embedded
            replicas: 3
            partitions: 2
            consumers: 1
            failureDetection: 5s
            ratePerSecond: 100
            highRatePerSecond: 500
            warmup: 300ms
            duration: 1s
            latencyRounds: 5
            saturation: 0ms
            """);

    String summary =
        shell.run(ExitCode.FINE, "run", "-c", config, "-o", out, "-P", "work=" + temp.resolve("w"));

    String printed = shell.errors() + summary;
    Bundle bundle = Bundle.open(new BundleShelf(out).directories().get(0));
    shell.run(ExitCode.FINE, "verify", bundle.directory());
    LoadFinding high =
        Objects.requireNonNull(
            RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class)
                .cells()
                .get(0)
                .highRateLoad());
    assertThat(printed)
        .contains(high.saturated() ? "Rate reached" : "Median latency (500 appends/s)");
    assertThat(high.p50().samples()).isEqualTo(500);
    assertThat(Objects.requireNonNull(high.audit()).records().intact())
        .isGreaterThanOrEqualTo(high.counts().of(Outcome.COMMITTED));
    assertThat(Export.of(bundle, Export.Format.HGRM))
        .containsOnlyKeys(CELL + "-f00.hgrm", CELL + "-f00-latency.high-rate.hgrm");
    String ids = BundleText.key(bundle) + "#latency/" + CELL + "/";
    for (String metric : new String[] {"append.achieved", "end-to-end.unreceived"}) {
      assertThat(shell.run(ExitCode.FINE, "cite", ids + "high-rate." + metric, "-o", out))
          .contains(", 500 appends/s");
      assertThat(shell.run(ExitCode.FINE, "cite", ids + metric, "-o", out))
          .contains(", 100 appends/s");
    }
  }
}
