package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Seals a published run of two forks again under today's rules, which resample its turns. */
@Tag("slow")
final class TurnsBundleTest {
  @TempDir private Path temp;

  @Test
  void shouldGiveOneVerdictOnTheLimitInTheTableAndTheReview() throws IOException {
    String bundle = resealed(Checkout.bundle("20270108T151330Z-1212c049")).toString();
    Path question =
        Files.writeString(
            temp.resolve("ledger.yaml"),
            """
            backend: [isr]
            flush: group
            replicas: 3
            min.insync.replicas: 2
            ratePerSecond: 200
            recordBytes: 4KiB
            roundTrip: 1.5ms
            fsyncDelay: 2ms
            p99: 10ms
            """);

    assertThat(Typed.rvi("verify", bundle).code()).isZero();
    // The first column is ISR with fsync. Its median is 5.4 ms, but 4.7% of its appends were slower
    // than the limit.
    assertThat(Typed.rvi("cite", bundle).out())
        .contains(
            "| 15.9 ms (11.0 to 57.1) |",
            "| 36 time windows on 2 clusters, pooled over 3600 operations |",
            "| p99 limit of 10 ms | missed | missed | too close to tell | met | too close to tell |");
    assertThat(Typed.rvi("review", "-c", question.toString(), "--json", bundle).out())
        .contains("\"p99\" : \"MISSED\"");
  }

  private Path resealed(Path from) throws IOException {
    ObjectNode plan = (ObjectNode) Json.parse(Files.readString(from.resolve(RunFiles.PLAN)));
    byte[] current = Json.text(plan.put("rules", Plan.RULES)).getBytes(StandardCharsets.UTF_8);
    BundleWriter copy = BundleWriter.create(temp, Instant.EPOCH, current);
    for (BundleDirectory section :
        List.of(BundleDirectory.CONFIG, BundleDirectory.ENV, BundleDirectory.RAW)) {
      String prefix = section.directory() + "/";
      for (String file : Bundle.open(from).files(prefix)) {
        copy.add(section, file.substring(prefix.length()), Files.readAllBytes(from.resolve(file)));
      }
    }
    var unused =
        new BundleSession(temp, copy).close(run -> Analyses.judge(run, "jmh", false), List.of());
    return copy.directory();
  }
}
