package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a simulated disk, from its configuration key to citations. The tests check only lower
 * bounds on times, so a busy machine cannot make them fail.
 */
@Tag("harness")
@Tag("thorough")
final class FsyncDelayTest {
  private static final String WORDS = "simulated disk (flushes take 40ms)";

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource({
    "topology=embedded, topology=shared",
    "latencyInOneJvm=true, latencyInOneJvm=false",
    "backend=etcd, backend etcd"
  })
  void shouldRefuseWhatItCannotDelay(String property, String remedy) {
    SmallRun plan = SmallRun.of("plan", temp, "fsyncDelay=2ms", "flush=group", property);

    plan.expect(ExitCode.CONFIGURATION, "fsyncDelay", remedy);
  }

  @Test
  @Tag("slow")
  void shouldDelayIsrAndItsBaselineAndSaySo() throws IOException {
    check("isr");
  }

  @ParameterizedTest
  @Tag("clusters")
  @ValueSource(strings = {"raft", "ratis", "kafka"})
  void shouldDelayTheOtherBackends(String backend) throws IOException {
    check(backend);
  }

  private void check(String backend) throws IOException {
    SmallRun.of(
            "run",
            temp,
            "backend=" + backend,
            "fsyncDelay=40ms",
            "flush=each",
            // A Kafka append takes six flushes on each node. Waiting appends share a request.
            "ratePerSecond=5",
            "duration=12s")
        .expect(ExitCode.FINE, "simulated disk");

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    CitedFigure median =
        bundle.figures().stream()
            .filter(one -> one.id().metric().equals("append.response.p50"))
            .findFirst()
            .orElseThrow();
    assertThat(median.value()).isGreaterThan(40);
    assertThat(RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).baselines())
        .isNotEmpty()
        .allMatch(baseline -> baseline.closedP50Ns() > 40_000_000);
    assertThat(new FigureBasis(bundle).citation(median)).contains(WORDS);
    assertThat(bundle.conditions()).contains(WORDS);
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    assertThat(new Shell().run(ExitCode.FINE, "review", "-o", temp.resolve("results").toString()))
        .containsIgnoringWhitespaces("a simulated disk's times decide nothing");
  }
}
