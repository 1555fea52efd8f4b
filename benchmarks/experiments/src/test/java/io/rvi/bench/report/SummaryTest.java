package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Conditions.Standing;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the summary and the charts show the figures together with all of their caveats. */
final class SummaryTest {
  private static final String ISR = "isr-n3-none-1024/";
  private static final String RAFT = "raft-n3-none-1024/";

  @Test
  void shouldListEveryProblemAndClaimNoSafetyBesideThem() {
    List<String> reasons = IntStream.range(0, 30).mapToObj(i -> "host " + i + " was lost").toList();
    Standing standing = new Standing("id", "0123456789abcdef", Validity.INVALID, reasons);
    ReportData data =
        Samples.data(data().table(), data().figures().all(), Samples.conditions(standing));

    assertThat(Samples.page(data).select(".problems li").eachText()).isEqualTo(reasons);
    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains(reasons)
        .contains("INVALID");
    assertThat(findings(data)).isEmpty();
    assertThat(findings(data())).isEqualTo("No acknowledged record was found missing.");
  }

  @Test
  void shouldSayWhichDesignLostRecordsOrStoppedInAZoneLoss() {
    FigureId worst = FigureId.parse("deployment/" + RAFT + "zone-loss.worst");
    ReportData data =
        data(
            figure("deployment/" + ISR + "records.lost", 7),
            figure("deployment/" + ISR + "records.at-risk", 900),
            new CitedFigure(worst, Figure.atLeast(10_000.0, "ms", 5)));

    assertThat(findings(data))
        .contains("7 of 900 on isr", "did not resume during a zone loss: raft")
        .doesNotContain("No acknowledged");
  }

  @Test
  void shouldWarnOfTimesWithoutIntervalsEvenInAValidRun() {
    FigureId id = FigureId.parse("outage/" + RAFT + "leader-kill.p50");

    assertThat(quotation(new CitedFigure(id, Figure.of(900.0, "ms", 1)))).contains("may be chance");
    assertThat(quotation(new CitedFigure(id, new Figure(900.0, "ms", 800.0, 950.0, false, 9, ""))))
        .doesNotContain("may be chance");
  }

  private static String quotation(CitedFigure figure) {
    ReportData data = Samples.data(data().table(), List.of(figure), data().conditions());
    return new FirstScreen(List.of(), data).quotation("");
  }

  @Test
  void shouldSayThatTwoIsrBackendsDifferInMinIsr() {
    DecisionTable table =
        Samples.table(Samples.row("isr", 3, 2, 2), withMinIsr2(Samples.row("kafka", 3, 1, 1)));
    Cell.Declaration inSync =
        new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, false, List.of());
    ReportData data =
        Samples.declaring(Samples.data(table), Map.of("isr", inSync, "kafka", inSync));

    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains("Min ISR differs: isr 1, kafka 2.");
  }

  private static Row withMinIsr2(Row row) {
    return new Row(
        row.cell().replace("-none", "-m2-none"),
        row.backend(),
        row.replicas(),
        row.flush(),
        row.recordBytes(),
        row.topology(),
        row.load(),
        row.faults(),
        row.marks());
  }

  @Test
  void shouldKeepTheVariantsOfAJmhCommandApart() {
    String id = "jmh/" + ISR + "LatencyByReplicas.p99.ratePerSecond=";
    ReportData data = data(figure(id + "100", 1), figure(id + "900", 9));

    assertThat(values(data, "p99 latency (ratePerSecond=900)")).containsExactly("9 ms");
  }

  private static List<String> values(ReportData data, String name) {
    return Samples.values(Samples.page(data), name);
  }

  private static String footnote(ReportData data) {
    return Samples.page(data).expectFirst(".summary + p").text();
  }

  @Test
  void shouldQualifyACellWhoseRepetitionsDisagree() {
    FigureId id = FigureId.parse("verdict/" + ISR + "p50.against-itself");
    CitedFigure noise = new CitedFigure(id, new Figure(1.5, "x", 1.3, 1.7, false, 5, "slower"));

    assertThat(footnote(data(median(ISR, 0.4), median(RAFT, 0.8), noise)))
        .contains("noisy repetitions");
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

    assertThat(values(data, "Median latency")).containsExactly("0.400 ms", "0.800 ms");
    assertThat(values(data, "p99 latency")).containsExactly("2 ms*", "at least 10000 ms†");
    assertThat(footnote(data)).contains("a JVM paused", "JVM PAUSES");
    assertThat(Samples.svg(data, "latency-by-replicas")).doesNotContain("[p]");
    assertThat(Samples.svg(data, "percentiles"))
        .containsOnlyOnce("[p]</text>")
        .containsOnlyOnce("Hollow: [p] JVM PAUSES");
  }

  @Test
  void shouldGiveEachReasonForDoubtASignOfItsOwn() {
    ReportData data =
        data(
            median(ISR, 0.4).withMarks(List.of(Mark.SENDER_BUSY)),
            median(RAFT, 0.8).withMarks(List.of(Mark.SENDER_BUSY, Mark.JVM_PAUSES)));

    assertThat(values(data, "Median latency")).containsExactly("0.400 ms*", "0.800 ms*‡");
    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains(
            "\\* the load generator used more than 15% of a core; ‡ a JVM paused for over 1%");
  }

  @Test
  void shouldShowNoNumberThatStarvationOrADroppedReplicaDecides() {
    ReportData data =
        data(
            median(ISR, 0.4).withMarks(List.of(Mark.REPLICA_DROPPED)),
            median(RAFT, 0.8).withMarks(List.of(Mark.CPU_STARVED, Mark.JVM_PAUSES)));

    assertThat(values(data, "Median latency"))
        .containsExactly("replica dropped", "CPUs overloaded");
    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains("Left out: a replica dropped out", "the CPUs were overloaded")
        .doesNotContain("0.400", "0.800", "a JVM paused", "use more CPUs");
    assertThat(String.join("\n", TextRenderer.render(Summary.of(data).table(), 200)))
        .contains("use more CPUs");
    assertThat(new FirstScreen(List.of(), data, Summary.of(data).ofEverything()).quotation(""))
        .contains("0.400 ms†", "0.800 ms\\*†");
  }

  @Test
  void shouldOpenWithTheRatesOnlyIfADesignMissedItsRate() {
    CitedFigure missed =
        CitedFigure.missing(median(ISR, 1).id(), "ms", "any").withMarks(List.of(Mark.SATURATED));
    FigureId reached = FigureId.parse("latency/" + ISR + "append.achieved");
    ReportData data = data(missed, CitedFigure.of(reached, 412, "records/s"));

    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .containsPattern(":-- \\|\n\\| Rate reached.* \\| 412 records/s† \\| 500 records/s")
        .contains("| Median latency | rate missed | 0.412 ms");
    assertThat(Samples.svg(data, "latency-by-replicas")).contains("missed");
    assertThat(new FirstScreen(List.of(), data()).quotation("")).doesNotContain("Rate reached");
  }

  @Test
  void shouldKeepAProblemToTheFiguresThatItAffects() {
    List<String> reasons =
        List.of(
            "outages of isr-n3-none-1024: leader-kill: 1 of 12 trials are void",
            "rate, raft-n3-none-1024: SENDER LATE",
            "hosts share a kernel");
    Standing standing = new Standing("id", "0123456789abcdef", Validity.DEGRADED, reasons);
    ReportData data =
        Samples.data(data().table(), data().figures().all(), Samples.conditions(standing));

    assertThat(values(data, "Stall: leader crash")).containsExactly("612 ms*†", "612 ms†");
    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains("some trials did not go as planned", "- hosts share a kernel")
        .doesNotContain("DEGRADED", "sent late", "LATE", "-n3-");
  }

  @Test
  void shouldListAMissedRateThatNoOtherNoteExplains() {
    List<String> reasons = List.of("rate, raft-n3-none-1024: SATURATED");
    Standing standing = new Standing("id", "0123456789abcdef", Validity.DEGRADED, reasons);
    ReportData data =
        Samples.data(data().table(), data().figures().all(), Samples.conditions(standing));

    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .contains("the offered rate was not reached");
  }

  @Test
  void shouldCarryTheMarksOfACellAndOfTheRunIntoFindingsAndCharts() {
    ReportData embedded = data(Samples.row("isr", 3, 2, 2, "ONE JVM: NOT CITABLE"));
    ReportData invalid = Samples.data(embedded.table());

    assertThat(footnote(embedded)).contains("ONE JVM");
    assertThat(Samples.svg(embedded, "latency-by-replicas"))
        .contains(">Caution: preview, ONE JVM.");
    assertThat(Samples.svg(invalid, "tolerance")).contains(">Caution: invalid run");
    assertThat(Samples.page(invalid).select("p.warning, .problems").text())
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
            Samples.data(data().table(), data().figures().all(), Samples.conditions(standing)));

    assertThat(page.select("p.warning + .problems").text())
        .contains(reason)
        .doesNotContain("unreliable");
  }

  @Test
  void shouldNotBlameFlushingForALossToAnUnsafeSetting() {
    String event = "durability/" + ISR + "unclean-election.";
    ReportData data =
        data(figure(event + "losing", 3), figure(event + "trials", 3), figure(event + "served", 3));

    assertThat(Samples.page(data).select(".answer:has(#data-loss)").text())
        .contains("after unclean election (unsafe setting)", "3 of 3")
        .doesNotContain("power");
  }

  @Test
  void shouldLeadWithAResultThatContradictsTheory() {
    assertThat(findings(data(Samples.row("isr", 3, 2, 1))))
        .contains("Crashes survived (contrary to theory): 1 instead of 2 on isr");
  }

  @Test
  void shouldNotCallAnOutageWhatIsNoLongerThanWithoutAnEvent() {
    ReportData data =
        data(
            figure("outage/" + ISR + "follower-kill.p50", 685),
            figure("outage/" + RAFT + "follower-kill.p50", 27).withLikeControl(true));

    assertThat(values(data, "Stall: follower crash")).containsExactly("685 ms", "none (27 ms)");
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

    assertThat(Samples.svg(data, "outage-overhead")).contains(">690, timer 660</text>");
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

    assertThat(values(data, "Paused leaders taken for dead"))
        .extracting(text -> text.split(" ", -1)[0])
        .containsExactly("80", "90", "0", "10");
    assertThat(Samples.svg(data, "detection")).contains(ISR + "600ms.leader.false-alarms");
    assertThat(Samples.svg(data, "detection-outage")).contains(">310<", ">720<");
  }

  private static CitedFigure median(String cell, double ms) {
    return figure("latency/" + cell + "append.response.p50", ms);
  }

  /** A figure from ten repetitions, with an interval of 10% to either side. */
  private static CitedFigure figure(String id, double ms) {
    return new CitedFigure(
        FigureId.parse(id), new Figure(ms, "ms", ms * 0.9, ms * 1.1, false, 10, ""));
  }

  private static String findings(ReportData data) {
    return Samples.page(data).select(".findings li").text();
  }

  private static ReportData data(CitedFigure... figures) {
    return data(Samples.row("isr", 3, 2, 2), figures);
  }

  /**
   * Returns the report data of a valid run with the given row and a raft row. The given figures
   * replace the figures that have the same ids.
   */
  private static ReportData data(Row isr, CitedFigure... others) {
    DecisionTable table = Samples.table(isr, Samples.row("raft", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>(Samples.figures(table));
    figures.addAll(List.of(others));
    Standing standing = new Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return Samples.data(table, figures, Samples.conditions(standing));
  }

  @Test
  void shouldNotSayThatNothingWasLostIfALogCouldNotBeRead() {
    String event = "durability/" + ISR + "all.";
    ReportData data =
        data(figure(event + "lost", 0), figure(event + "trials", 3), figure(event + "served", 2));

    assertThat(new FirstScreen(List.of(), data).quotation(""))
        .containsOnlyOnce("stayed offline in some trials) |")
        .doesNotContain("No acknowledged", "unavailable");
    List<String> lines = TextRenderer.render(new FirstScreen(List.of(), data).terminal(), 80);
    assertThat(String.join(" ", lines))
        .contains("stayed unavailable")
        .doesNotContain("No acknowledged");
  }
}
