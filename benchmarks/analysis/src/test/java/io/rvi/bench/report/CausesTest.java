package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding names a cause only if that is the only difference. */
final class CausesTest {

  private static final Map<String, Cell.Declaration> DECLARED =
      Map.of(
          "isr", new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, true),
          "kafka", new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, false),
          "raft", new Cell.Declaration(ReplicationProtocol.MAJORITY, false));

  @ParameterizedTest
  @CsvSource({
    "isr-n3-none, raft-n3-none, PROTOCOL",
    "raft-n3-none, isr-n3-none, UNKNOWN",
    "isr-n3-none, raft-n3-group, SETTINGS",
    "isr-n3-none isr-n3-group, raft-n3-group, PROTOCOL",
    "isr-n3-group, isr-n3-none raft-n3-group, SETTINGS",
    "kafka-n3-none, isr-n3-none, IMPLEMENTATION",
    "kafka-n3-m2-none, isr-n3-none, SETTINGS"
  })
  void shouldNeedTwoDesignsThatDifferInNothingElse(String high, String low, Cause cause) {
    ReportData data = data(List.of());

    assertThat(
            new Contrast(side(data, high), side(data, low)).cause(ReplicationProtocol.IN_SYNC_SET))
        .isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "isr, raft, 700, wait for a follower is 660 ms for isr (min ISR 1). Cause: the protocol.",
    "isr, raft, 1400, cannot tell protocol from implementation.",
    "raft, isr, 700, cannot tell protocol from implementation."
  })
  void shouldBlameTheProtocolOnlyForAStallThatItsTimerExplains(
      String stalled, String spared, double ms, String ending) {
    ReportData data =
        data(
            List.of(
                kill(stalled, "p50", ms),
                kill(stalled, "timer", 660),
                kill(spared, "p50", 17).withLikeControl(true)));

    assertThat(Samples.page(data).select("li:contains(A follower crash)").eachText())
        .isNotEmpty()
        .allSatisfy(
            text ->
                assertThat(text)
                    .startsWith("A follower crash stalls " + stalled + " but not " + spared)
                    .endsWith(ending));
  }

  private static CitedFigure kill(String backend, String metric, double ms) {
    return CitedFigure.of(
        new FigureId("outage", backend + "-n3-none-1024", "follower-kill." + metric), ms, "ms");
  }

  private static MetricByBackend side(ReportData data, String designs) {
    return new MetricByBackend(
        data,
        Stream.of(designs.split(" ", -1))
            .map(design -> new MetricByBackend.Reading(row(design), kill("any", "p50", 1)))
            .toList());
  }

  private static Row row(String design) {
    String[] parts = design.split("-", -1);
    Row sample = Samples.row(parts[0], 3, 1, 1);
    return new Row(
        design + "-1024",
        parts[0],
        3,
        parts[parts.length - 1],
        1_024,
        sample.topology(),
        sample.load(),
        sample.faults(),
        List.of());
  }

  private static ReportData data(List<CitedFigure> stalls) {
    DecisionTable table = Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(DecisionFigures.of(table));
    figures.addAll(stalls);
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return Samples.declaring(
        Samples.data(table, figures, new Conditions(standing, List.of(), "./rvi run")), DECLARED);
  }
}
