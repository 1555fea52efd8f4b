package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.FlawedBackends.FillsUp;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs loads that would outlast the time limit if a refusal did not stop them. */
final class RefusedLoadTest {
  /** With several partitions, a run measures no baseline. A warm-up of 1 ms leaves room. */
  private static final String COMMON =
      "preset=smoke experiment=latency topology=embedded replicas=3 partitions=2 recordBytes=32"
          + " warmup=1ms saturation=0s duration=15min failureDetection=5s backend="
          + FillsUp.NAME
          + " ";

  private final Shell shell = new Shell();
  @TempDir private Path temp;
  private String output = "";

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ratePerSecond=4000 latencyRounds=3",
        "ratePerSecond=1000 duration=60s latencyRounds=30 consumers=1",
        "ratePerSecond=24000",
        "ratePerSecond=5000 duration=2h consumers=1"
      })
  @Tag("thorough")
  void shouldStopAndReportTheBackendsError(String keys) throws IOException {
    Bundle bundle = run(ExitCode.FINE, keys);

    LoadFinding load = assertRefused(bundle, FillsUp.ERROR);
    long committed = load.counts().of(Outcome.COMMITTED);
    List<Timeline.Latency> drawn =
        RunFiles.read(
                bundle.read("raw/fills-up-n3-group-32/f00/latency" + Timeline.EXTENSION),
                Timeline.class)
            .points()
            .stream()
            .map(Timeline.Point::latency)
            .toList();
    assertThat(load.counts().of(Outcome.NOT_COMMITTED)).isPositive();
    assertThat(drawn).allMatch(one -> one.failed() == 0);
    assertThat(drawn.stream().mapToLong(Timeline.Latency::operations).sum()).isEqualTo(committed);
  }

  @Tag("slow")
  @Test
  void shouldFailIfABurstCommitsNothing() throws IOException {
    Bundle bundle = run(ExitCode.RUN_INVALID, "ratePerSecond=100 duration=1s saturation=45min");

    assertThat(bundle.reasons()).anyMatch(one -> one.contains(FillsUp.ERROR));
  }

  @Tag("slow")
  @Test
  void shouldKeepTheLatenciesIfRetentionCouldHaveEndedABurstsRefusal() throws IOException {
    Bundle bundle =
        run(ExitCode.FINE, "ratePerSecond=100 duration=1s saturation=45min log.retention.ms=1h");

    assertThat(bundle.validity()).isEqualTo(Validity.DEGRADED);
    assertThat(bundle.reasons()).anyMatch(one -> one.contains(FillsUp.ERROR));
    shell.run(ExitCode.FINE, "verify", bundle.directory());
  }

  @Tag("slow")
  @Test
  void shouldNameTheErrorThatEndedARateSweep() throws IOException {
    Bundle bundle =
        run(ExitCode.FINE, "experiment=rate rates=1000 rateTime=9s rateSteps=0 duration=1s");

    assertThat(output).containsIgnoringWhitespaces("appends refused: " + FillsUp.ERROR);
    shell.run(ExitCode.FINE, "verify", bundle.directory());
  }

  /** A batch holds one record, so that each append takes an entry of the index. */
  @Tag("clusters")
  @Tag("harness")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @Test
  void shouldForeseeAndNameTheFullIndexOfARaftNode() throws IOException {
    Bundle bundle =
        run(
            ExitCode.FINE,
            "backend=raft topology=processes replicas=1 nodeHeap=64MiB batchBytes=32"
                + " optimizingCompiler=true ratePerSecond=8000 duration=2h");

    assertThat(output).containsIgnoringWhitespaces("raft may exhaust the heap");
    LoadFinding load = assertRefused(bundle, "restart it with a larger heap");
    assertThat(Objects.requireNonNull(load.audit()).records().lost()).isZero();
  }

  private LoadFinding assertRefused(Bundle bundle, String error) throws IOException {
    LoadFinding load =
        Objects.requireNonNull(
            RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class).cells().get(0).load());
    assertThat(load.openLoopRefusal().orElseThrow().code()).isEqualTo(ErrorCode.STORAGE);
    assertThat(load.saturated()).isTrue();
    assertThat(bundle.validity()).isEqualTo(Validity.DEGRADED);
    for (String text : List.of(output, bundle.read("report/report.md"))) {
      assertThat(text).containsIgnoringWhitespaces(error).doesNotContain("keep up", "fell behind");
    }
    shell.run(ExitCode.FINE, "verify", bundle.directory());
    return load;
  }

  private Bundle run(int exitCode, String keys) throws IOException {
    Path results = temp.resolve("results");
    output =
        shell.run(exitCode, Shell.runCommand(COMMON + keys, results, temp.resolve("work")))
            + shell.errors();
    return Bundle.open(new BundleShelf(results).directories().get(0));
  }
}
