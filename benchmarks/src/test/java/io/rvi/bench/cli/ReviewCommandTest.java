package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests {@code rvi review} on released bundles, which never change. */
@Tag("slow")
final class ReviewCommandTest {
  private static final Path ZONES = Checkout.bundle("20261229T040646Z-398d9547");
  private static final Path KAFKA = Checkout.bundle("20261229T095548Z-5abcfcdc");

  private final Shell rvi = new Shell();

  @TempDir Path temp;

  @Test
  void shouldAnswerTheQuestionOfThreeZonesWithTheirOwnP99() {
    Path out = temp.resolve("review");

    String verdict =
        rvi.run(0, "review", ZONES, KAFKA, "--survive", "zone", "--p99", "10ms", "--to", out);

    assertThat(verdict.replaceAll("\\s+", " "))
        .contains(
            "measured: a zone",
            "11.7 ms at 100 appends/s",
            "round trip 0.86 ms",
            "one host with 2 CPUs")
        .containsPattern("\\(\\d+ to \\d+ min\\): ./rvi run .*backend=kafka");
    assertThat(out.resolve("review.md"))
        .content()
        .contains(
            "`rvi:79a82609004f#deployment/raft-n3-group-1024/append.p99`",
            "--survive zone --p99 10ms")
        .containsPattern("Written on \\d{4}-\\d\\d-\\d\\d by rvi .* with `rvi review ");
    assertThat(out.resolve("review.html")).content().contains("8.48 ms").doesNotContain("src=\"");
    assertThat(out.resolve("figures/append-latency.svg")).content().contains("rvi:79a82609004f");
  }

  @Test
  void shouldKeepTheScenarioOfABundleWhenALimitIsGiven() {
    assertThat(rvi.run(0, "review", ZONES, "--p99", "10ms"))
        .contains("one of 3 zones is down", "11.7 ms");
  }

  @Test
  void shouldQuoteTheSecondRateOfARunForAHigherLoad() {
    String verdict =
        rvi.run(0, "review", Checkout.bundle("20261230T062655Z-fd431d2f"), "--rate", "2500");

    assertThat(verdict.replaceAll("\\s+", " "))
        .contains("median latency of Kafka without fsync was 3.40 ms at 2000 appends/s")
        .doesNotContain("32.6 ms");
  }

  @Test
  void shouldListPlannedRestartsAndFalseFailovers() {
    rvi.run(0, "review", Checkout.bundle("20261231T232713Z-2d34be9a"), "--to", temp);

    assertThat(temp.resolve("review.html"))
        .content()
        .contains("rolling restart", "pauses of 500ms", "15 trials on 1 cluster")
        .contains("Raft on gRPC, run restarts");
  }

  @Test
  void shouldCiteKafkaWithItsVersionAndProducer() {
    String id = "rvi:831fa4dd2a93#latency/kafka-n3-m2-none-1024/append.response.p50";

    assertThat(rvi.run(0, "cite", id, "-o", Checkout.released()))
        .contains("Kafka 4.4.0", "producer with linger 0ms and 5 in flight");
  }

  @Test
  void shouldPrintOnlyJson() {
    JsonNode answer =
        Json.parse(rvi.run(0, "review", KAFKA, "--json", "--fsync", "5ms", "--p99", "3ms"));

    assertThat(answer.path("recommendations").findValuesAsString("protocol"))
        .containsExactly("isr");
    assertThat(answer.at("/ruledOut/0/reason").asString()).contains("below 5 ms");
  }

  @Test
  void shouldRefuseAPublishedBundleWithoutItsManifest() throws IOException {
    Files.delete(copy(KAFKA).resolve("manifest.json"));
    Files.copy(Checkout.released().resolve("index.json"), temp.resolve("index.json"));
    Files.copy(Path.of("../results/PUBLISHED"), temp.resolve("PUBLISHED"));

    assertThat(rvi.run(ExitCode.VERIFICATION, "review", "-o", temp)).isEmpty();
    assertThat(rvi.errors()).contains(KAFKA.getFileName().toString(), "manifest.json");
  }

  @Test
  void shouldLeaveOutAnIncompleteBundleUnlessItIsNamed() throws IOException {
    copy(KAFKA);
    Path incomplete = Files.createDirectory(temp.resolve("20270101T000000Z-00000000"));

    assertThat(rvi.run(0, "review", "-o", temp)).contains("Your runs: kafka-timeouts");
    assertThat(rvi.errors()).contains("left out " + incomplete.getFileName() + "  INCOMPLETE");
    rvi.run(ExitCode.RUN_INVALID, "review", incomplete);
  }

  @ParameterizedTest
  @CsvSource({"derived/figures.json", "raw/findings.json", "report/report.md", "manifest.json"})
  void shouldRefuseADamagedBundle(String file) throws IOException {
    Files.writeString(copy(KAFKA).resolve(file), "x", StandardOpenOption.APPEND);

    assertThat(rvi.run(ExitCode.VERIFICATION, "review", "-o", temp, "--to", temp.resolve("out")))
        .isEmpty();

    assertThat(rvi.errors()).contains(file);
    assertThat(temp.resolve("out")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--survive fire | --survive takes zone, zone+1, crashes=N",
        "--survive crashes=-1 | not \"crashes=-1\"",
        "--p99 10 | --p99 must be a time",
        "--stall 0ms | --stall must be a time",
        "--scenario moon | --scenario must be one-site",
        "--scenario one-site --survive zone | use --zones 3",
        "--round-trip 3ms,20ms --zones 2 | two round trips need three or more zones",
        "--round-trip 1,5ms | --round-trip must be a time",
        "--survive zones=2 | --zones 5 --survive crashes=2,disks=2",
        "--zones 0 | --zones must be from 1 to 9",
        "--zones 2 --scenario three-zones | contradicts",
        "--rate 0 | --rate must be a number",
        "--rate 40k | --rate must be a number",
        "--rate 40.000 | --rate must be a number",
        "--rate 10 --record-bytes 0 | --record-bytes must be a size",
        "--rate 10 --record-bytes 1kb | such as 200, 1kB or 4KiB",
        "--rate 10 --record-bytes 2GB | from 1B to 1GiB",
        "--rate 200Mb/s | or of bytes, such as 200MB/s",
        "--replicas 4 | a review derives the replica count",
        "--record-bytes 200 | --record-bytes needs --rate",
        "--fsync 1ms | no bundle has a design to review"
      })
  void shouldExplainBadInput(String options, String message) {
    rvi.run(
        ExitCode.USAGE,
        Stream.concat(Stream.of("review", "-o", temp), Stream.of(options.split(" ", -1)))
            .toArray());

    assertThat(rvi.errors()).contains(message);
  }

  @Test
  void shouldWriteTheResultsPageOnlyForPublishedBundles() throws IOException {
    copy(KAFKA);
    rvi.run(0, "index", "-o", temp);
    assertThat(temp.resolve(ResultsPage.NAME)).doesNotExist();

    Files.copy(Path.of("../results/PUBLISHED"), temp.resolve("PUBLISHED"));
    rvi.run(0, "index", "-o", temp);

    assertThat(temp.resolve(ResultsPage.NAME))
        .content()
        .contains("reports/" + KAFKA.getFileName() + "/report.md");
  }

  @Test
  void shouldKeepTheReportOfASupersededBundleButNoStaleChart() throws IOException {
    Path older = copy(ZONES);
    Path newer = copy(KAFKA);
    Files.copy(Path.of("../results/PUBLISHED"), temp.resolve("PUBLISHED"));
    Path reports = temp.resolve("reports");
    Path figures = Files.createDirectories(reports.resolve(KAFKA.getFileName()).resolve("figures"));
    Files.writeString(figures.resolve("gone.svg"), "");
    Files.createDirectories(reports.resolve(ZONES.getFileName()));
    Files.writeString(reports.resolve("notes.md"), "");

    rvi.run(0, "index", "-o", temp, "--supersede", older, "--by", newer);

    assertThat(figures.resolve("outage.svg")).isRegularFile();
    assertThat(figures.resolve("gone.svg")).doesNotExist();
    assertThat(reports.resolve(ZONES.getFileName()).resolve("report.md"))
        .content()
        .startsWith("**This run is superseded by rvi:f13099a9ae67.**");
    assertThat(reports.resolve("notes.md")).exists();
  }

  private Path copy(Path bundle) throws IOException {
    Path target = temp.resolve(bundle.getFileName());
    try (Stream<Path> files = Files.walk(bundle)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(bundle.relativize(file)));
      }
    }
    return target;
  }
}
