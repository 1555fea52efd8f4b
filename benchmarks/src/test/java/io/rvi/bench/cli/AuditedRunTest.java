package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.FlawedBackends;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the audit of a load affects a run's exit code, bundle and citations. The audit checks
 * that no acknowledged record is lost and that no replica drops out.
 */
@Tag("slow")
final class AuditedRunTest {
  /**
   * The settings that all tests share. They use several partitions because such a run measures no
   * baseline, which makes the tests faster.
   */
  private static final String COMMON =
      "preset=smoke topology=embedded replicas=3 crashes=false duration=1s warmup=100ms"
          + " rates=4500 rateTime=1s rateSteps=0 partitions=2 ";

  private final Shell shell = new Shell();
  @TempDir private Path temp;

  @Test
  void shouldExitWithFourWhenALoadLosesAcknowledgedRecords() throws IOException {
    String backend = FlawedBackends.StoresNothing.NAME;
    String cell = backend + "-n3-group-1024";

    Bundle bundle =
        run(ExitCode.SAFETY, "experiment=latency,rate saturation=100ms backend=" + backend);

    assertThat(bundle.reasons())
        .filteredOn(reason -> reason.contains("PROMISE BROKEN"))
        .satisfiesExactlyInAnyOrder(
            reason ->
                assertThat(reason).startsWith(cell).contains("latency load", "throughput load"),
            reason -> assertThat(reason).startsWith("rate, " + cell));
    assertThat(cite(bundle, cell)).contains("a safety guarantee was violated");
    shell.run(0, "verify", bundle.directory());
  }

  @Test
  void shouldCiteAFigureWithTheReplicaThatKeptDroppingOut() throws IOException {
    String backend = FlawedBackends.DropsAReplica.NAME;

    Bundle bundle = run(ExitCode.FINE, "experiment=latency saturation=0s backend=" + backend);

    assertThat(bundle.reasons())
        .filteredOn(reason -> reason.contains("REPLICA DROPPED"))
        .singleElement()
        .asString()
        .containsPattern("node \\S+ left the in-sync set");
    // A stall of the machine can make so short a load miss its rate, and it then has no latency.
    String cell = backend + "-n3-group-1024";
    Findings findings = RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class);
    assertThat(cite(bundle, cell))
        .contains(
            findings.loads(cell).get(0).saturated()
                ? List.of("was n/a (the rate was missed")
                : List.of("replica dropped", "(do not cite)"));
    shell.run(0, "verify", bundle.directory());
  }

  private String cite(Bundle bundle, String cell) throws IOException {
    String digest = bundle.digest().orElseThrow().substring(0, 12);
    String id = "rvi:" + digest + "#latency/" + cell + "/append.response.p50";
    return shell.run(0, "cite", id, "-o", temp.resolve("results"));
  }

  private Bundle run(int exitCode, String keys) throws IOException {
    Path results = temp.resolve("results");
    Stream<String> options =
        Stream.concat(
                Stream.of((COMMON + keys).split(" ")),
                Stream.of("output=" + results, "work=" + temp.resolve("work")))
            .flatMap(key -> Stream.of("-P", key));
    shell.run(exitCode, Stream.concat(Stream.of("run"), options).toArray());
    return Bundle.open(new BundleShelf(results).directories().get(0));
  }
}
