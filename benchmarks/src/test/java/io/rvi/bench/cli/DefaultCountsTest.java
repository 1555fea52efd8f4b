package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the overlapping failure trials of a JMH command that names no benchmark. */
@Tag("slow")
final class DefaultCountsTest {
  @TempDir private Path temp;

  @Test
  void shouldGiveEveryFlushClassTheCountOfOneTrialAndNoStall() throws IOException {
    Typed run = jmh("-p backend=memory -p replicas=1,3 -p flush=group,none");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.err()).contains("in 2 trials", "memory-n3-group-1024: crashes survived 1");
    assertThat(run.out()).contains("were counted only without fsync");
    Bundle bundle = bundle();
    Map<String, Double> crashes = new TreeMap<>();
    bundle.figures().stream()
        .filter(one -> one.id().metric().equals("FailuresTolerated.writesResumeAfter"))
        .forEach(one -> crashes.put(one.id().cell(), one.value()));
    assertThat(crashes)
        .isEqualTo(
            Map.of(
                "memory-n1-group-1024", 0.0,
                "memory-n1-none-1024", 0.0,
                "memory-n3-group-1024", 1.0,
                "memory-n3-none-1024", 1.0));
    assertThat(bundle.read("raw/jmh.json")).doesNotContain("utage", "healthyGap");
    assertThat(new Rederivation(bundle).verify()).isEmpty();
  }

  @Test
  @Tag("thorough")
  void shouldReportAContradictionWithoutRepeatingItsTrial() throws IOException {
    Typed run =
        jmh(
            "-p backend=claims-in-sync -p replicas=2 -p flush=none"
                + " -p settings=memory.replication=majority;failureDetection=100ms");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OUTSIDE_BAND);
    assertThat(run.err()).contains("crashes survived 0").doesNotContain("will be repeated alone");
    assertThat(new Rederivation(bundle()).verify()).isEmpty();
  }

  /** So few turns cannot show that a limit is met, so the load takes all of the extra time. */
  @Test
  @Tag("thorough")
  void shouldVerifyALoadThatTookMoreTurnsThanPlanned() throws IOException {
    Typed run =
        jmh(
            "-p backend=memory -p replicas=1 -p flush=none -p ratePerSecond=300 -p p99=1min"
                + " -p extraSeconds=1");

    assertThat(run.code()).as(run.err()).isZero();
    Bundle bundle = bundle();
    List<String> samples =
        bundle.files("raw/jmh/").stream().filter(name -> name.endsWith("latency.csv.gz")).toList();
    assertThat(samples).hasSize(1);
    assertThat(OperationTimes.read(bundle.directory().resolve(samples.get(0)), 0).intended())
        .isEqualTo(600);
    assertThat(new Rederivation(bundle).verify()).isEmpty();
  }

  private Typed jmh(String options) {
    String line =
        "jmh -f 1 -p seconds=1 -p warmUpSeconds=0 -p resumeMaxMs=500 -p lossRecords=0"
            + " -p topology=embedded -p dataDir=DIR/data -p rawDir=DIR/raw -p output=DIR/own ";
    return Typed.rvi((line.replace("DIR", temp.toString()) + options).split(" ", -1));
  }

  private Bundle bundle() throws IOException {
    return Bundle.open(new BundleShelf(temp.resolve("own")).directories().get(0));
  }
}
