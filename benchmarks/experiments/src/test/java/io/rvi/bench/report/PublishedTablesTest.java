package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.render.TextRenderer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the summary table of a published run, when quoted elsewhere, includes the caveats
 * that its reader needs to avoid a wrong conclusion.
 */
@Tag("slow")
final class PublishedTablesTest {
  private static final String DESIGNS = "20261230T062655Z-fd431d2f";
  private static final String RATIS = "20261230T113431Z-e9a96d9b";
  private static final String RATIS_SETTINGS = "20270101T004551Z-385bd3f5";
  private static final String NETWORK = "20261230T092018Z-1ff1ca29";
  private static final String JMH_LATENCY = "20261230T135718Z-61dee558";
  private static final String JMH_FAILURES = "20261230T135159Z-61d5a8ac";
  private static final String POWER_LOSS = "20261231T231118Z-aedca3a7";
  private static final String BYTES = "20270102T003537Z-588735bb";
  private static final String RESTARTS = "20261231T232713Z-2d34be9a";

  @Test
  void shouldOpenARunThatCountsBytesWithThem() throws IOException {
    assertThat(
            new FirstScreen(Analyses.all(), StoredReport.summary(SharedRuns.committed(BYTES)))
                .quotation(""))
        .contains(":-- |\n| Bytes sent between nodes");
  }

  @Test
  void shouldTellTheTwoRunsOfRatisApart() throws IOException {
    assertThat(quotation(RATIS))
        .contains("ratis has mostly default settings")
        .doesNotContain("Set for");
    assertThat(full(RATIS_SETTINGS).quotation(""))
        .contains(
            "Set for ratis: raft.server.log.log-metadata.enabled=false",
            "retrycache.expirytime=5s.")
        .contains("waiting for all, relative to a majority | 1.00 x")
        .doesNotContain("default settings");
  }

  @Test
  void shouldShowTheProtocolAloneAndTheTransportEverywhere() throws IOException {
    FirstScreen first = full(JMH_LATENCY);

    assertThat(first.quotation(""))
        .containsSubsequence("Baseline: median", "| 0.410 ms (0.393 to 0.428) | 0.361 ms (")
        .contains("modified by rvi, on gRPC")
        .doesNotContain("†");
    assertThat(String.join(" ", TextRenderer.render(first.terminal(), 80)).replaceAll(" +", " "))
        .contains("Baseline", "0.410 ms", "0.361 ms", "on gRPC", "on bare sockets");
    assertThat(quotation(JMH_LATENCY)).contains("on gRPC").doesNotContainIgnoringCase("baseline");
  }

  @Test
  void shouldNameTheSettingsThatDecideALatencyOverLongLinks() throws IOException {
    assertThat(quotation(NETWORK)).contains("isr 1, raft 8", "linger 0ms, 5 requests in flight");
    assertThat(full(NETWORK).quotation(""))
        .contains(
            "Kafka's latency includes one producer's queue",
            "20 ms added to each round trip | 21.0 ms (range 20.8 to 21.2) | 25.6 ms",
            "lognormal jitter");
  }

  @Test
  void shouldMarkOnlyThePowerLossesThatALaterRunSuperseded() throws IOException {
    assertThat(quotation(DESIGNS).lines().filter(line -> line.contains("†")))
        .satisfiesExactly(
            row -> assertThat(row).contains("Records lost when", "3425 of 10638†"),
            footnote -> assertThat(footnote).contains("cite the run failures"));
    assertThat(caveats(DESIGNS, "durability/kafka-n3-m2-none-1024/acker-with-laggards.lost"))
        .contains("superseded by the run failures (do not cite)");
    assertThat(quotation(POWER_LOSS)).contains("simulated write-back every 2s").doesNotContain("†");
  }

  @Test
  void shouldApplyOneRuleToTheStallsOfRunsAndOfJmh() throws IOException {
    assertThat(quotation(JMH_FAILURES)).contains("Crashes survived").doesNotContain("†");
    assertThat(full(JMH_FAILURES).quotation(""))
        .contains(
            "| Crashes survived | 1 | 0 | 0 |", "| 736 ms† | 733 ms† | 2 trials on 2 clusters")
        .contains("No gap without a failure was measured");
    assertThat(caveats(JMH_FAILURES, "jmh/raft-n3-none-1024/FailuresTolerated.outage"))
        .containsExactly("preview (do not cite)");
    assertThat(full(RESTARTS).quotation(""))
        .contains("579 ms†", "475 ms (360 to 593)", "| Longest gap without a failure | 14.2 ms (");
  }

  @ParameterizedTest
  @CsvSource({"5, 2, true", "4, 4, false", "30, 1, false"})
  void shouldNeedFiveMeasurementsOnTwoClusters(int measurements, int clusters, boolean isEnough) {
    assertThat(CitingRule.isEnough(measurements, clusters)).isEqualTo(isEnough);
  }

  private static FirstScreen full(String id) throws IOException {
    ReportData data = StoredReport.summary(SharedRuns.committed(id));
    return new FirstScreen(List.of(), data, Summary.of(data));
  }

  private static String quotation(String id) throws IOException {
    return new FirstScreen(List.of(), StoredReport.summary(SharedRuns.committed(id))).quotation("");
  }

  private static List<String> caveats(String id, String figure) throws IOException {
    Bundle bundle = SharedRuns.committed(id);
    return new FigureBasis(bundle)
        .caveats(
            bundle.figures().stream()
                .filter(one -> one.id().toString().equals(figure))
                .findAny()
                .orElseThrow());
  }
}
