package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the sweep of failure detection times, from its configuration keys to the bundle. */
@Tag("harness")
final class DetectionRunTest {
  private final Shell shell = new Shell();

  @TempDir Path temp;

  private static List<String> arguments(String command, String settings) {
    return Stream.concat(
            Stream.of(command),
            Stream.of(("experiment=detection " + settings).split(" "))
                .flatMap(setting -> Stream.of("-P", setting)))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "backend=isr topology=embedded, topology=processes",
    "backend=isr outageReplicas=1, 2 or more",
    "detectionTimes=50ms, 100ms to 60s",
    "detectionTimes=100ms, zookeeper.tick",
    "backend=isr isr.zookeeper.session.timeout=2s, has no effect",
    "detectionTimes=60s, fewer pauses"
  })
  void shouldRefuseASweepThatCannotWork(String settings, String remedy) {
    shell.run(ExitCode.CONFIGURATION, arguments("plan", settings).toArray());

    assertThat(shell.errors()).contains(remedy);
  }

  @Test
  @Tag("clusters")
  void shouldRaiseAlarmsOnlyWhereThePauseOutlastsTheDetection() throws Exception {
    List<String> run =
        arguments(
            "run",
            "replicas=3 detectionTimes=300ms,2s detectionPause=900ms detectionPauses=1"
                + " detectionKills=1 warmup=1s outageRatePerSecond=100");
    Stream<String> places =
        Stream.of("-P", "output=" + temp.resolve("out"), "-P", "work=" + temp.resolve("work"));
    shell.run(ExitCode.FINE, Stream.concat(run.stream(), places).toArray());

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("out")).directories().get(0));
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    // The columns after the cell are victim, detection, pause, pauses, failovers and evictions.
    assertThat(bundle.read("derived/detection.csv"))
        .contains(
            "isr-n3-group-1024,leader,300,900,1,1,",
            "isr-n3-group-1024,follower,300,900,1,0,1,",
            "raft-n3-group-1024,leader,300,900,1,1,0,",
            "isr-n3-group-1024,leader,2000,900,1,0,0,",
            "isr-n3-group-1024,follower,2000,900,1,0,0,",
            "raft-n3-group-1024,leader,2000,900,1,0,0,",
            "raft-n3-group-1024,follower,2000,900,1,0,0,");
    assertThat(bundle.read("report/report.html"))
        .contains("How often is a paused node taken for dead?");

    Path raw = bundle.directory().resolve("raw/isr-n3-group-1024/f00");
    Files.copy(
        raw.resolve("detection.2000ms.csv.gz"),
        raw.resolve("detection.300ms.csv.gz"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThat(new Rederivation(bundle).verify())
        .anyMatch(complaint -> complaint.contains("the stall around a pause"));
  }
}
