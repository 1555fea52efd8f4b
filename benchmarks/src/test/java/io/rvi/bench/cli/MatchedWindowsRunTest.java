package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a slow follower in a real ISR cluster, from the command line to the report. */
@Tag("clusters")
@Tag("harness")
final class MatchedWindowsRunTest {
  @TempDir Path temp;

  @Test
  void shouldReportTheSplitAndCheckItAgainstTheRawFiles() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(output, true, UTF_8);
    Map<String, String> environment =
        Map.of(
            "RVI_BACKEND", "isr",
            "RVI_TOPOLOGY", "embedded",
            "RVI_EXPERIMENT", "slow",
            "RVI_SLOW_DELAYS", "50ms",
            "RVI_SLOW_TIME", "3s",
            // This timeout is long enough that a busy machine does not cause a follower to be
            // evicted from the ISR.
            "RVI_FAILURE_DETECTION", "2s",
            "RVI_WARMUP", "500ms",
            "RVI_OUTPUT", temp.resolve("results").toString(),
            "RVI_WORK", temp.resolve("work").toString());
    Terminal terminal = new Terminal(print, print, false, false, 120);

    int code = new Cli(new Context(terminal, environment, Lab.backends())).run(List.of("run"));

    assertThat(code).as(output.toString(UTF_8)).isEqualTo(ExitCode.FINE);
    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(bundle.read("report/report.html"))
        .contains("isr is rvi's own implementation, not Kafka", "unlike Kafka 4.4", "(rvi default)")
        .contains(
            "each way, raised limits on requests in flight", "delay-50ms.added.protocol.theory")
        .contains("slow/isr-n3-group-1024/delay-50ms-matched.p50.settled")
        .doesNotContain("(default)");
    assertThat(bundle.figures())
        .filteredOn(figure -> figure.id().metric().equals("delay-50ms-matched.p50.settled"))
        .singleElement()
        .extracting(new FigureBasis(bundle)::conditions)
        .asString()
        .contains("raised limits on requests in flight", "replicationWindow=8");
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();

    String path = "raw/isr-n3-group-1024/f00/slow.csv.gz";
    try (OutputStream raw =
        new GZIPOutputStream(Files.newOutputStream(bundle.directory().resolve(path)))) {
      raw.write("intended_ns,sent_ns,ended_ns,outcome\n0,0,1,committed\n".getBytes(UTF_8));
    }
    assertThat(new Rederivation(bundle).verify()).anyMatch(finding -> finding.startsWith(path));
  }
}
