package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A small run of the tolerance, outage and slow-follower experiments on the in-memory backend. */
@Tag("slow")
final class TrialsRunTest {
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path temp;

  @Test
  @Tag("thorough")
  void shouldLeaveTrialsThatAreJudgedAgainFromTheirRawFiles() throws Exception {
    assertThat(
            run(
                "tolerance, outage, slow",
                "none, leader-kill, follower-kill, leader-stop, rolling-restart"))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);

    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    assertThat(bundle.read("derived/tolerance.csv"))
        .contains("memory-n3-group-1024,memory,3,1,2,1,1,1,1,2,2,2,true,1,1,0,0,");
    assertThat(bundle.read("derived/outages.csv"))
        .contains("memory-n3-group-1024,leader-kill,100,1");
    assertThat(bundle.read("derived/outage-overheads.csv"))
        .containsPattern("memory-n3-group-1024,leader-kill,.*,leader timeout,100");
    // The in-memory backend sends nothing over links, so neither a link delay nor a link cut has
    // any effect.
    assertThat(bundle.read("derived/slow.csv"))
        .contains("memory-n3-group-1024,delay-1ms,DELAY,1,1,0,1,2,")
        .contains("memory-n3-group-1024,link-cut,LINK_CUT,1000,1,0,1,0,");
    JsonNode claims = Json.parse(bundle.read("derived/claims.json")).path("claims");
    assertThat(claims.findValuesAsString("id")).contains("C01", "C04", "C19", "C33", "C39");

    shouldNoticeAcknowledgementsThatDoNotCarryTheFindings(
        bundle, "raw/outage-memory-n3-group-1024/f00/outage.csv.gz");
    shouldNoticeAcknowledgementsThatDoNotCarryTheFindings(
        bundle, "raw/slow-memory-n3-group-1024/f00/slow.csv.gz");
  }

  @Test
  void shouldInvalidateARunWhoseOnlyTrialIsVoid() {
    // The in-memory backend sends nothing over links, so no cut takes effect.
    assertThat(run("outage", "leader-isolated"))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.RUN_INVALID);
    assertThat(err.toString(UTF_8)).contains("leader-isolated: FAILED: every trial is void");
  }

  private static void shouldNoticeAcknowledgementsThatDoNotCarryTheFindings(
      Bundle bundle, String path) throws IOException {
    try (OutputStream raw =
        new GZIPOutputStream(Files.newOutputStream(bundle.directory().resolve(path)))) {
      raw.write("intended_ns,sent_ns,ended_ns,outcome\n0,0,1,committed\n".getBytes(UTF_8));
    }

    assertThat(new Rederivation(bundle).verify())
        .anySatisfy(finding -> assertThat(finding).startsWith(path));
  }

  private int run(String experiments, String outageEvents) {
    List<LogBackend> backends =
        ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList();
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Terminal terminal = new Terminal(nowhere, new PrintStream(err, true, UTF_8), false, false, 120);
    Map<String, String> environment =
        Map.of(
            "RVI_BACKEND", "memory",
            "RVI_TOPOLOGY", "embedded",
            "RVI_REPLICAS", "3",
            "RVI_EXPERIMENT", experiments,
            "RVI_OUTAGE_TRIALS", "1",
            "RVI_FAILURE_DETECTION", "100ms",
            "RVI_RESUME_MAX", "5s",
            "RVI_WARMUP", "1s",
            "RVI_OUTPUT", temp.resolve("results").toString(),
            "RVI_WORK", temp.resolve("work").toString());
    return new Cli(new Context(terminal, environment, backends))
        .run(
            List.of(
                "run",
                "-P",
                "outageEvents=" + outageEvents,
                "-P",
                "slowTime=1s",
                "-P",
                "slowDelays=1ms",
                "-P",
                "linkCut=1s"));
  }
}
