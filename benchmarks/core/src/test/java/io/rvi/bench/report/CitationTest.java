package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleScribe;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests citations of the committed bundles, and of bundles with unusual reasons for not being
 * VALID.
 */
@Tag("slow")
final class CitationTest {
  private static final String STANDARD = "20261218T173512Z-b20d1058";
  private static final String QUICK = "20261225T044204Z-aeca36ea";
  private static final String DELAYED = "20261220T125532Z-5922653b";
  private static final String OUTAGES = "20261231T232713Z-2d34be9a";
  private static final String FAILURES = "20270103T071451Z-96032e63";
  private static final String ZONES = "20270103T093156Z-d551d7ca";
  private static final String KAFKA_TIMEOUTS = "20270104T024002Z-ec60d2ef";
  private static final String CELL = "isr-n3-none-1024";

  @TempDir Path temp;

  @Test
  void shouldCiteAFigureWithItsOwnSampleAndConditions() throws IOException {
    assertThat(cite(STANDARD, "outage/raft-n3-none-1024/leader-kill.p50"))
        .matches("outage leader-kill.p50 = \\d{3} ms \\(95% CI \\d{3} to \\d{3}, .*\\.\n")
        .contains(
            "30 trials on 5 clusters", "for raft", "3 replicas, without fsync, 1024 B records")
        .contains("100 appends/s, failure detection 600ms")
        .doesNotContain("DEGRADED", "caution");
    assertThat(cite(STANDARD, "latency/" + CELL + "/append.response.p50"))
        .contains("10 repetitions on 10 clusters", "250 appends/s", "fixed warm-up", "sent late")
        .doesNotContain("15% of a core", "failure detection");
    assertThat(cite(STANDARD, "rate/" + CELL + "/sustained"))
        .contains("p99 limit 50ms", "15% of a core");
    assertThat(cite(STANDARD, "throughput/" + CELL + "/append.saturation"))
        .containsPattern("= \\d{3}0+ records/s")
        .contains("not a capacity");
    assertThat(cite(DELAYED, "latency/" + CELL + "/append.response.p50"))
        .contains(
            "no interval",
            "8 appends/s, link delay lognormal(10ms, 0.6)",
            "preview, cold JVMs (do not cite)");
  }

  @ParameterizedTest
  @CsvSource({
    "latency/isr-n3-none-1024/append.response.p50, true",
    "throughput/isr-n3-none-1024/append.saturation, true",
    "rate/isr-n3-none-1024/sustained, true",
    "tolerance/isr-n3-none-1024/writes-resume.measured, false",
    "outage/isr-n3-none-1024/leader-kill.p50, false",
    "slow/isr-n3-none-1024/delay-1ms.evictions, false",
    "cost/isr-n3-none-1024/stored.measured, false"
  })
  void shouldNameColdJvmsOnlyWhereTheyDecideTheValue(String id, boolean isNamed)
      throws IOException {
    assertThat(cite(STANDARD, id).contains("cold JVMs")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"epoch, the event", "leader, the new epoch", "ack, the new leader"})
  void shouldCorrectTheStoredStartOfAFailoverPhase(String phase, String start) throws IOException {
    String id = "outage/isr-n3-m2-none-1024/leader-stop.to-" + phase + ".p50";
    Bundle bundle = stored(OUTAGES);

    assertThat(new FigureBasis(bundle).meaning(figure(bundle, id)))
        .contains("from " + start + " until the next " + phase);
  }

  @Test
  void shouldCorrectTheStoredTrialOfATimeline() throws IOException {
    Bundle bundle = stored("20261229T021101Z-02299a9a");
    CitedFigure first = figure(bundle, "timeline/isr-n1-none-1024/f00.acked.000");

    assertThat(new FigureBasis(bundle).meaning(first)).contains("last crash trial");
  }

  @Test
  void shouldSayThatAPowerLossWasSimulatedAndWhetherTheLogServedAgain() throws IOException {
    assertThat(cite(FAILURES, "durability/isr-n3-m2-none-1024/ack-set.lost"))
        .contains("was simulated", "write-back after 2 s", "served again in 0 of 3 trials")
        .doesNotContain("caution", "DEGRADED");
    assertThat(cite(FAILURES, "durability/kafka-n3-m2-none-1024/acker-last.lost"))
        .contains("served again in 2 of 2 trials", "caution: a trial did not go as planned");
    assertThat(cite("20261220T075151Z-7529669e", "durability/" + CELL + "/unclean-election.lost"))
        .contains("served again")
        .doesNotContain("simulated");
  }

  @Test
  void shouldKeepTheProblemsOfALoadFromTheSameDesignsStalls() throws IOException {
    String kafka = "deployment/kafka-n3-m2-none-1024/";

    assertThat(cite(ZONES, kafka + "zone-loss.led")).doesNotContain("caution", "DEGRADED");
    assertThat(cite(ZONES, kafka + "append.p50"))
        .contains("not reached", "consumers did not receive");
  }

  @Test
  void shouldSayWhatTheSettingsWere() throws IOException {
    assertThat(cite(KAFKA_TIMEOUTS, "outage/kafka-n3-m2-none-1024/follower-kill.p50"))
        .contains("Kafka's default timeouts and backoffs, request.deadline=120s")
        .doesNotContain("custom settings");
    assertThat(cite(FAILURES, "outage/kafka-n3-m2-none-1024/follower-kill.p50"))
        .doesNotContain("default");

    Bundle tuned = stored("20270101T004551Z-385bd3f5");
    CitedFigure median = figure(tuned, "latency/ratis-n3-group-1024/append.response.p50");
    assertThat(new FigureBasis(tuned).conditions(median))
        .contains("raft.server.log.log-metadata.enabled=false")
        .noneMatch(one -> one.contains("custom settings"));
  }

  @Test
  void shouldNotCallAWarmedBundleCold() throws IOException {
    assertThat(cite(QUICK, "latency/" + CELL + "/append.response.p50")).doesNotContain("cold");
    assertThat(new Citation(stored(QUICK)).of(Citation.Style.TEXT)).doesNotContain("cold");
  }

  @Test
  void shouldKeepAMarkToItsOwnFigure() throws IOException {
    assertThat(cite(QUICK, "latency/raft-n3-none-1024/append.response.p50"))
        .containsOnlyOnce("steady state");
    assertThat(cite(QUICK, "tolerance/raft-n3-none-1024/writes-resume.measured"))
        .doesNotContain("steady state");
  }

  @Test
  void shouldNotGiveABaselineTheConditionsOfItsCluster() throws IOException {
    String baseline = "floor/raft-n3-none-1024/floor.response.p50";

    assertThat(cite(DELAYED, baseline)).doesNotContain("link delay");
    assertThat(cite(QUICK, baseline)).doesNotContain("steady state", "cluster");
  }

  @Test
  void shouldWarnOfStoredBytesThatWereCountedByFileSize() throws IOException {
    assertThat(cite(QUICK, "cost/raft-n3-none-1024/stored.measured")).contains("preallocation");
  }

  @ParameterizedTest
  @CsvSource({
    "outage/isr-n3-none-1024/leader-kill.above-3-detections, 30 trials on 5 clusters",
    "outage/isr-n3-none-1024/controller-kill.f00.t20, 1 trial on 1 cluster",
    "durability/isr-n3-none-1024/ack-set.lost, 3 trials on 3 clusters",
    "slow/isr-n3-none-1024/delay-1ms.evictions, 3 trials on 3 clusters",
    "tolerance/isr-n3-none-1024/writes-resume.theory, not measured"
  })
  void shouldNotTakeATotalOrTheoryForOneTrial(String id, String sample) throws IOException {
    assertThat(cite(STANDARD, id)).contains(", " + sample);
  }

  @ParameterizedTest
  @ValueSource(strings = {STANDARD, QUICK, DELAYED})
  void shouldFitEveryFigureOnOneShortLineUnderItsOwnKey(String name) throws IOException {
    Bundle bundle = stored(name);
    Citation citation = new Citation(bundle);
    FigureBasis basis = new FigureBasis(bundle);
    List<String> keys = new ArrayList<>();
    for (CitedFigure figure : bundle.figures()) {
      String text = citation.of(Citation.Style.TEXT, figure, basis);
      assertThat(text.contains("cold JVMs"))
          .as(text)
          .isEqualTo(basis.caveats(figure).stream().anyMatch(one -> one.contains("cold JVMs")));
      assertThat(text)
          .hasSizeLessThan(640)
          .hasLineCount(1)
          .contains("#" + figure.id())
          .doesNotContain(" 0 clusters");
      keys.add(citation.of(Citation.Style.BIBTEX, figure, basis).split(",", 2)[0]);
    }
    assertThat(Set.copyOf(keys))
        .hasSameSizeAs(keys)
        .allMatch(key -> key.matches("@misc\\{[\\w:/.+-]+"));
    assertThat(citation.of(Citation.Style.TEXT)).hasSizeLessThan(640);
  }

  @Test
  void shouldSayWhenItOmitsSomethingButKeepTheValidity() throws IOException {
    List<String> reasons = IntStream.range(0, 20).mapToObj(i -> i + " long\n".repeat(99)).toList();
    Citation citation = citation(Validity.INVALID, reasons);

    assertThat(
            List.of(
                citation.of(Citation.Style.TEXT), citation.of(Citation.Style.TEXT, lost("all"))))
        .allSatisfy(
            text ->
                assertThat(text)
                    .hasSizeLessThan(640)
                    .hasLineCount(1)
                    .containsPattern("(INVALID|invalid run) \\(do not cite\\)")
                    .contains("more in rvi show"));
  }

  @Test
  void shouldApplyAReasonToItsEventAndAViolationToEveryFigure() throws IOException {
    Citation citation =
        citation(
            Validity.DEGRADED,
            List.of(
                CELL + ": all: counts differ",
                "outages of isr-n5-none-1024, cluster 2: PROMISE BROKEN",
                "durability-" + CELL + "-all: void trial: no leader"));

    assertThat(citation.of(Citation.Style.TEXT, lost("all")))
        .contains(
            "= 12345 records",
            "caution: counts differ; a safety guarantee was violated in another design",
            "a trial did not go as planned");
    assertThat(citation.of(Citation.Style.TEXT, lost("ack-set")))
        .contains("caution: a safety guarantee was violated in another design of this run (");
  }

  @Test
  void shouldEscapeTexAndRoundALowerBoundDown() throws IOException {
    CitedFigure bound =
        new CitedFigure(
            FigureId.parse("a/b/c=1"), Figure.atLeast(5019.0, "ms", 1).withRemark("5% ~x^2"));

    assertThat(citation(Validity.VALID, List.of()).of(Citation.Style.BIBTEX, bound))
        .contains(":a/b/c+1,", "$>=$ 5010 ms", "5\\% \\~{}x\\^{}2");
  }

  @Test
  void shouldStateTheDetectionTimeInEffect() throws IOException {
    assertThat(citation(Validity.VALID, List.of()).of(Citation.Style.TEXT, lost("all")))
        .contains("failure detection 15s");
  }

  private static CitedFigure lost(String event) {
    return CitedFigure.of(new FigureId("durability", CELL, event + ".lost"), 12_345, "records");
  }

  private Citation citation(Validity validity, List<String> reasons) throws IOException {
    BundleWriter writer = BundleWriter.create(temp, Instant.EPOCH, BundleScribe.plan(1));
    writer.add(
        BundleDirectory.CONFIG, "resolved.json", "{\"failureDetection\":{\"value\":\"600ms\"}}");
    writer.add(
        BundleDirectory.CONFIG,
        "parity.json",
        "{\"failureDetection\":{\"isr\":\"15s\",\"equal\":true}}");
    writer.close(validity, reasons);
    return new Citation(Bundle.open(writer.directory()));
  }

  private static Bundle stored(String name) throws IOException {
    return Bundle.open(Checkout.bundle(name));
  }

  private static String cite(String name, String id) throws IOException {
    Bundle bundle = stored(name);
    return new Citation(bundle).of(Citation.Style.TEXT, figure(bundle, id));
  }

  private static CitedFigure figure(Bundle bundle, String id) throws IOException {
    return bundle.figures().stream()
        .filter(one -> one.id().toString().equals(id))
        .findFirst()
        .orElseThrow();
  }
}
