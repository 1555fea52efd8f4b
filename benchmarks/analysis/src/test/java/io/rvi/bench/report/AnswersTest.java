package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.Conditions.Standing;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No finding says more than its figures do. */
final class AnswersTest {
  private static final String ISR = "isr-n3-none-1024/";
  private static final String RAFT = "raft-n3-none-1024/";

  @Test
  void shouldQualifyAComparisonUnlessItsIntervalsAreApart() {
    assertThat(findings(data(median(ISR, 0.4), median(RAFT, 0.8))))
        .contains("was 0.400 ms for isr and 0.800 ms for raft.");
    assertThat(findings(data(median(ISR, 0.4), median(RAFT, 0.45))))
        .contains("0.450 ms for raft (no clear difference: the intervals overlap).");
    assertThat(findings(data())).contains("0.412 ms for raft (1 cluster each).");
  }

  @Test
  void shouldQualifyACellWhoseRepetitionsDisagree() {
    FigureId id = FigureId.parse("verdict/" + ISR + "p50.against-itself");
    CitedFigure noise = new CitedFigure(id, 1.5, 1.3, 1.7, false, 5, "x", "slower");

    assertThat(findings(data(median(ISR, 0.4), median(RAFT, 0.8), noise)))
        .contains("for raft (noisy repetitions).");
  }

  @Test
  void shouldShowAMarkOnItsFigureOnly() {
    CitedFigure tail =
        figure("latency/" + ISR + "append.response.p99", 2).withMarks(List.of(Mark.JVM_PAUSES));
    ReportData data =
        data(
            Samples.row("isr", 3, 2, 2, "JVM PAUSES: n1"),
            median(ISR, 0.4),
            median(RAFT, 0.8),
            tail);

    assertThat(findings(data))
        .contains(
            "0.400 ms for isr and 0.800 ms for raft.",
            "2 ms [JVM PAUSES] for isr",
            "at least 10000 ms for raft");
    assertThat(Samples.svg(data, "latency-by-replicas")).doesNotContain("[p]");
    assertThat(Samples.svg(data, "percentiles"))
        .containsOnlyOnce("[p]</text>")
        .containsOnlyOnce("Hollow: [p] JVM PAUSES");
  }

  @Test
  void shouldCarryTheMarksOfACellAndOfTheRunIntoFindingsAndCharts() {
    ReportData embedded = data(Samples.row("isr", 3, 2, 2, "ONE JVM: NOT CITABLE"));
    ReportData invalid = Samples.data(embedded.table());

    assertThat(findings(embedded)).contains("(1 cluster each, ONE JVM)");
    assertThat(Samples.svg(embedded, "latency-by-replicas")).contains(">Caution: ONE JVM.");
    assertThat(Samples.svg(invalid, "tolerance")).contains(">Caution: invalid run");
    assertThat(Samples.page(invalid).expectFirst("header + .warning").text())
        .contains("Do not use", "a cell failed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ": PROMISE BROKEN",
        ": all: PROMISE BROKEN in 1 of 3 trials",
        ": faults: VIOLATED"
      })
  void shouldLeadWithAViolation(String violation) {
    String reason = "isr-n3-none-1024" + violation;
    Standing standing = new Standing("id", "0123456789abcdef", Validity.DEGRADED, List.of(reason));

    Element page =
        Samples.page(
            Samples.data(
                data().table(), data().book().all(), new Conditions(standing, List.of(), "")));

    assertThat(page.expectFirst("header + .warning").text())
        .contains(reason)
        .doesNotContain("unreliable");
  }

  @Test
  void shouldNotBlameFlushingForALossToAnUnsafeSetting() {
    String event = "durability/" + ISR + "unclean-election.";
    ReportData data =
        data(figure(event + "losing", 3), figure(event + "trials", 3), figure(event + "served", 3));

    assertThat(Samples.page(data).select(".answer:has(#data-loss)").text())
        .contains("unsafe settings on isr, only in events that were not run on every backend")
        .doesNotContain("flushing", "power");
  }

  @Test
  void shouldLeadWithAResultThatContradictsTheory() {
    assertThat(findings(data(Samples.row("isr", 3, 2, 1))))
        .startsWith("The failures tolerated differ from theory in isr-n3-none-1024.")
        .contains("isr and raft survive 1 crash on 3 replicas (1 trial each).");
  }

  @Test
  void shouldNotCallAnOutageWhatIsNoLongerThanWithoutAnEvent() {
    ReportData data =
        data(
            figure("outage/" + ISR + "follower-kill.p50", 685),
            figure("outage/" + RAFT + "follower-kill.p50", 27).withLikeControl(true));

    assertThat(findings(data))
        .contains(
            "685 ms for isr and none (27 ms) for raft; raft had similar gaps without a failure");
  }

  @Test
  void shouldShowTheDetectionTimerApartFromTheOverhead() {
    String kill = "outage/" + ISR + "follower-kill.";
    ReportData data =
        data(
            figure(kill + "p50", 685),
            figure(kill + "mean", 690),
            figure(kill + "timer", 660),
            figure(kill + "overhead", 30));

    assertThat(findings(data))
        .contains("the median stall was 685 ms for isr")
        .contains("exceeded the detection timer by 30 ms for isr");
    assertThat(Samples.svg(data, "outage-overhead")).contains(">660 + 30</text>");
  }

  @Test
  void shouldShowFalseAlarmsBesideTheOutageOfEachDetectionTime() {
    ReportData data =
        data(
            figure("detection/" + ISR + "200ms.leader.false-alarms", 80),
            figure("detection/" + ISR + "200ms.leader.outage", 310),
            figure("detection/" + ISR + "600ms.leader.false-alarms", 0),
            figure("detection/" + ISR + "600ms.leader.outage", 720),
            figure("detection/" + ISR + "shortest-without-alarm", 600),
            figure("detection/" + RAFT + "200ms.leader.false-alarms", 90),
            figure("detection/" + RAFT + "600ms.leader.false-alarms", 10));

    assertThat(findings(data))
        .contains("or eviction was 600 ms for isr; raft had some even at the longest")
        .contains("was 310 ms for isr; at 600 ms it was 720 ms for isr");
    assertThat(Samples.svg(data, "detection-outage"))
        .contains("310 (alarms 80 %)", "720 (alarms 0 %)");
  }

  @Test
  void shouldSayInAWordWhatMarksOfLoadsRestrict() {
    List<String> marks =
        List.of(
            "isr-n3-none-1024: NOT STEADY",
            "rate, raft-n3-none-1024: SENDER LATE: in 2 of 9 loads, such as by 5.3 ms at p99");

    assertThat(new Standing("id", "0123456789abcdef", Validity.DEGRADED, marks).summary())
        .isEqualTo(
            "DEGRADED: latencies and rates are approximate (NOT STEADY, SENDER LATE); counts of"
                + " crashes and losses are not touched by that");
    assertThat(
            new Standing("id", "0123456789abcdef", Validity.DEGRADED, List.of("flush differs"))
                .summary())
        .isEqualTo("DEGRADED: flush differs");
  }

  private static CitedFigure median(String cell, double ms) {
    return figure("latency/" + cell + "append.response.p50", ms);
  }

  /** Of ten repetitions, whose interval ends a tenth below and above. */
  private static CitedFigure figure(String id, double ms) {
    return new CitedFigure(FigureId.parse(id), ms, ms * 0.9, ms * 1.1, false, 10, "ms", "");
  }

  private static String findings(ReportData data) {
    return Samples.page(data).select(".findings li, .answer > p").text();
  }

  private static ReportData data(CitedFigure... figures) {
    return data(Samples.row("isr", 3, 2, 2), figures);
  }

  /** A valid run of this row and of raft. The given figures replace those of the same id. */
  private static ReportData data(Row isr, CitedFigure... others) {
    DecisionTable table = Samples.table(isr, Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(DecisionFigures.of(table));
    figures.addAll(List.of(others));
    Standing standing = new Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return Samples.data(table, figures, new Conditions(standing, List.of(), "./rvi run"));
  }
}
