package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.engine.StoredReport;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.ReportDocument;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.spi.ReplicationProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decision table, and conclusions that name their cause only with evidence. */
final class ConclusionsTest {
  private static final String RULES =
      "ratio/"
          + Floors.of(Replication.IN_SYNC_SET, 3, Flush.NONE, 1_024).name()
          + "/p50.against-majority";

  @Test
  void shouldGroupDesignsByCrashesInEightColumnsWithLatencyLast() throws IOException {
    Element table = page(SharedRuns.WARM).expectFirst(".decision");

    assertThat(table.select("thead th").eachText()).hasSize(8).endsWith("Median latency");
    assertThat(table.select("tbody tr > :first-child").eachText())
        .containsSubsequence(
            "To survive 1 crash",
            "isr, 2 replicas, min ISR 1, without fsync",
            "isr, 3 replicas, min ISR 2, without fsync",
            "raft, 3 replicas, group fsync",
            "To survive 2 crashes",
            "isr, 3 replicas, min ISR 1, without fsync",
            "isr, 5 replicas, min ISR 3, without fsync",
            "raft, 5 replicas, without fsync");
    assertThat(table.select("[data-id*=isr-n3-none-1024/permanent-loss]").text())
        .isEqualTo("2 / 0");
    assertThat(page(SharedRuns.WARM).select(".decision + p").text())
        .contains("Latency was measured at min ISR 1");
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 120})
  void shouldShowEveryColumnInATerminal(int width) throws IOException {
    ReportData data = StoredReport.data(SharedRuns.committed(SharedRuns.WARM));
    List<String> lines =
        TextRenderer.render(new ReportDocument(RunReport.reports(), data).decision(), width);

    assertThat(lines)
        .allMatch(line -> line.length() <= width)
        .hasSizeLessThan(width == 80 ? 50 : 35);
    assertThat(lines)
        .anyMatch(line -> line.matches(".* 6 +2 +2 / 0 +\\(may lose\\) +689 ms +740 ms +0.531 ms"));
  }

  @Test
  void shouldConcludeFromTheStandardRun() throws IOException {
    assertThat(page(SharedRuns.WARM).select(".findings li").eachText())
        .satisfiesExactly(
            one ->
                assertThat(one)
                    .startsWith(
                        "isr (min ISR 1) survives 2 crashes on 3 replicas, where raft needs 5")
                    .contains("on the same machines, isr survives 1")
                    .endsWith("Cause: the protocol."),
            one ->
                assertThat(one)
                    .startsWith("A follower crash stalls isr far longer than raft")
                    .endsWith("Cause: the protocol."),
            one -> assertThat(one).contains("isr (min ISR 1) survives 2 in sync and 0 at worst"),
            one ->
                assertThat(one)
                    .startsWith("raft appends more slowly")
                    .endsWith("Cause: the implementation, not the protocol."));
  }

  @Test
  void shouldStateBothHalvesOfAComparison() throws IOException {
    Element page = page(SharedRuns.ZONES);

    assertThat(page.select(".answer:has(#deployment-pauses) > p").text())
        .contains(
            "98.1 ms (96.0 ms where it only follows)", "86.3 ms (14.0 ms where it only follows)");
    assertThat(page.select(".findings").text())
        .contains("survived the loss of a zone", "lost their leader for", "lost a follower")
        .contains("876 ms on isr", "878 ms on raft");
    assertThat(page.select(".findings, .answer").select("[data-id$=.stalled]")).isEmpty();
  }

  @Test
  void shouldAssumeThatZooKeeperStaysUpOnlyIfNoZoneWasLost() throws IOException {
    assertThat(page(SharedRuns.ZONES).select(".decision + p").text())
        .contains("a zone loss pauses any ZooKeeper server in that zone")
        .doesNotContain("assumed to stay up");
    assertThat(page(SharedRuns.WARM).select(".decision + p").text())
        .contains("ZooKeeper, assumed to stay up");
  }

  @Test
  void shouldBlameTheImplementationIfOneProtocolIsOnBothSides() throws IOException {
    Element page = page(SharedRuns.REFERENCE);

    assertThat(page.select(".findings li:contains(more slowly)").text())
        .endsWith("the implementation, not the protocol.");
    assertThat(page.select(".decision + p").text())
        .contains("Key-value stores used as a log: etcd and zookeeper", "ran one controller");
    assertThat(page.text()).contains("3 + 3 controllers", "etcd 3.4").doesNotContain("family");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 2, 1.0, 1.1, the implementation",
    "2, 1, 1.0, 1.1, the implementation",
    "2, 1, 1.8, 2.2, Cause: the protocol",
    "1, 2, 1.8, 2.2, the implementation",
    "2, 1, 1.1, 2.2, cannot tell",
    "2, 1, , , cannot tell"
  })
  void shouldAttributeLatencyByTheBaselinesInterval(
      double isrMs, double raftMs, @Nullable Double low, @Nullable Double high, String cause) {
    DecisionTable table = Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(DecisionFigures.of(table));
    figures.add(median("isr", isrMs));
    figures.add(median("raft", raftMs));
    figures.add(
        new CitedFigure(
            FigureId.parse(RULES), low == null ? 2.0 : low, low, high, false, 6, "x", ""));
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    ReportData data =
        Samples.declaring(
            Samples.data(table, figures, new Conditions(standing, List.of(), "./rvi run")),
            Map.of(
                "isr", new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, true),
                "raft", new Cell.Declaration(ReplicationProtocol.MAJORITY, false)));

    assertThat(Samples.page(data).select(".findings li:contains(more slowly)").text())
        .startsWith(isrMs > raftMs ? "isr" : "raft")
        .contains(cause);
  }

  @Test
  void shouldNotSayThatABackendNeedsMoreReplicasThanWereTried() {
    DecisionTable table =
        Samples.table(
            Samples.row("isr", 2, 1, 1), Samples.row("raft", 2, 0, 0),
            Samples.row("isr", 4, 3, 3), Samples.row("raft", 4, 1, 1));

    assertThat(Samples.page(Samples.data(table)).select(".findings").text())
        .contains("crash")
        .doesNotContain("needs 4");
  }

  @ParameterizedTest
  @CsvSource({"1.15, raft takes 1.20", "0.95, No backend is clearly slower"})
  void shouldLetThePairedRatioDecideWhereMediansOverlap(double low, String finding) {
    DecisionTable table = Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(DecisionFigures.of(table));
    figures.addAll(List.of(median("isr", 1), median("raft", 1.1)));
    figures.add(
        new CitedFigure(
            FigureId.parse("ratio/raft-n3-none-1024/p50.against-isr"),
            1.2,
            low,
            1.25,
            false,
            6,
            "x",
            ""));
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    ReportData data =
        Samples.data(table, figures, new Conditions(standing, List.of(), "./rvi run"));

    assertThat(Samples.page(data).select(".findings").text()).contains(finding);
  }

  private static CitedFigure median(String backend, double ms) {
    FigureId id = new FigureId("latency", backend + "-n3-none-1024", "append.response.p50");
    return new CitedFigure(id, ms, ms * 0.95, ms * 1.05, false, 6, "ms", "");
  }

  private static Element page(String id) throws IOException {
    return Jsoup.parse(SharedRuns.rendered(id, ReportFiles.HTML));
  }
}
