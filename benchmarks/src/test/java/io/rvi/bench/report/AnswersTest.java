package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.internal.engine.RunReport;
import io.rvi.bench.internal.report.FigureBook;
import io.rvi.bench.internal.report.ParityRow;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.internal.report.ReportDocument;
import io.rvi.bench.report.Conditions.Standing;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** No answer, and no title, says more than its figures do. */
final class AnswersTest {
  private static final String ISR = "isr-n3-none-1024/";
  private static final String RAFT = "raft-n3-none-1024/";

  private static final List<CitedFigure> POWER_LOSS =
      List.of(
          figure("durability/" + ISR + "ack-set.acked", 1_191),
          figure("durability/" + ISR + "ack-set.lost", 891),
          figure("durability/" + ISR + "ack-set.unavailable", 300),
          figure("durability/" + ISR + "ack-set.served", 0),
          figure("durability/" + ISR + "ack-set.trials", 3),
          figure("durability/" + RAFT + "ack-set.acked", 706),
          figure("durability/" + RAFT + "ack-set.lost", 13),
          figure("durability/" + RAFT + "ack-set.unavailable", 0),
          figure("durability/" + RAFT + "ack-set.served", 3),
          figure("durability/" + RAFT + "ack-set.trials", 3));

  @Test
  void shouldNotCallAnOutageWhatIsNoLongerThanWithoutAnEvent() {
    // given a follower's death that one log waits for and the other does not notice
    ReportData data =
        data(
            figure("outage/" + ISR + "none.p50", 10.219, 9.228, 12.173),
            figure("outage/" + RAFT + "none.p50", 24.984, 20.901, 37.88),
            figure("outage/" + ISR + "follower-kill.p50", 685.092, 680.597, 694.993),
            figure("outage/" + RAFT + "follower-kill.p50", 24.241, 20.754, 29.691));

    // then
    String seen =
        "isr 685 ms (681 to 695), raft no longer than without an event (24.2 ms against 25.0 ms)";
    assertThat(answer("Q3", data))
        .isEqualTo("One follower killed, median gap in writes: " + seen + ". ");
    assertThat(answer("Q4", data))
        .isEqualTo(
            "Medians, and the longest, at n = 3: follower killed "
                + seen
                + ". Where intervals overlap no difference is shown.");
  }

  @Test
  void shouldShowTheLongestOutageBesideTheMedian() {
    CitedFigure endless =
        new CitedFigure(
            FigureId.parse("outage/" + ISR + "leader-kill.max"),
            5_023.0,
            null,
            null,
            true,
            30,
            "ms",
            "");

    assertThat(answer("Q4", data(figure("outage/" + ISR + "leader-kill.p50", 756), endless)))
        .contains("leader killed isr 756 ms (longest >= 5023 ms).");
  }

  @Test
  void shouldSayThatARollingRestartIsMeasuredByOneOfItsGaps() {
    assertThat(answer("Q4", data(figure("outage/" + ISR + "rolling-restart.p50", 90.209))))
        .contains("every node restarted in turn (longest single gap) isr 90.2 ms.");
  }

  @Test
  void shouldSayWhatWasNeitherLostNorServed() {
    assertThat(answer("Q5", data(POWER_LOSS)))
        .contains(
            "flush none isr 891 of 1191 (300 unavailable; the log was served again in 0 of 3"
                + " trials), raft 13 of 706.");
  }

  @Test
  void shouldSayWhenFsyncsAreMadeThatNobodyWaitsFor() {
    String key = "fsyncNotWaitedFor";
    ParityRow row = new ParityRow(key, "isr by the system, raft at once", false, true);
    String cause = "which the implementations decide and not the protocols";

    assertThat(answer("Q5", data(List.of(row), table(), POWER_LOSS)))
        .endsWith(cause + ": isr by the system, raft at once.");
    assertThat(answer("Q5", data(POWER_LOSS))).as("an older parity sheet").endsWith(cause + ".");
    assertThat(answer("Q5", data())).as("nothing lost").doesNotContain(cause);
  }

  @Test
  void shouldShowMarksAndIntervalsWithTheMedians() {
    DecisionTable marked =
        Samples.table(
            Samples.row("isr", 3, 2, 2, "SENDER LATE: by 1 ms", "NOT STEADY"),
            Samples.row("raft", 3, 1, 1));

    assertThat(answer("Q2", data(List.of(), marked, List.of())))
        .contains("median isr 0.412 ms, raft 0.412 ms")
        .endsWith(
            "1 repetition: too few to cite a difference. Marked: isr SENDER LATE, NOT STEADY. ");
    assertThat(answer("Q2", data(median("isr", 3, 0.4), median("raft", 3, 0.8))))
        .contains("median isr 0.400 ms (0.360 to 0.440), raft 0.800 ms (0.720 to 0.880)")
        .doesNotContain("too few to cite", "Marked");
  }

  @Test
  void shouldStateInATitleOnlyWhatTheRunCarries() {
    // given medians at two replica counts, with intervals and without, marked and not
    DecisionTable plain = Samples.table(Samples.row("isr", 2, 1, 1), Samples.row("isr", 5, 4, 4));
    DecisionTable marked =
        Samples.table(Samples.row("isr", 2, 1, 1), Samples.row("isr", 5, 4, 4, "NOT STEADY"));
    List<CitedFigure> medians = List.of(median("isr", 2, 0.4), median("isr", 5, 0.8));

    // then
    assertThat(growth(data(List.of(), plain, medians)))
        .isEqualTo("Median append latency with more replicas: isr x2 (1.6 to 2.4) from n = 2 to 5");
    assertThat(growth(data(List.of(), plain, List.of())))
        .isEqualTo("Median append latency by replicas");
    assertThat(growth(data(List.of(), marked, medians)))
        .isEqualTo("Median append latency by replicas");
  }

  @Test
  void shouldStateMediansAtThreeReplicasOnlyWithTheirIntervals() {
    CitedFigure curve = figure("latency/" + ISR + "append.response.p90", 1);

    assertThat(percentiles(data(curve, median("isr", 3, 0.4), median("raft", 3, 0.8))))
        .isEqualTo(
            "At n = 3, flush none, the median append took isr 0.400 ms (0.360 to 0.440), raft 0.800"
                + " ms (0.720 to 0.880)");
    assertThat(percentiles(data(curve, median("isr", 3, 0.4))))
        .isEqualTo("Append latency by percentile");
  }

  @Test
  void shouldLeaveItToTheFiguresWhetherItIsTheProtocolOrTheImplementation() {
    FigureId id = FigureId.parse("floor/" + ISR + "append.response.p50.ratio");
    CitedFigure ratio = new CitedFigure(id, 2.06, 1.9, 2.2, false, 10, "x", "");

    assertThat(answer("Q9", data(ratio)))
        .startsWith("Bare sockets and files that wait for as many followers take isr 0.200 ms")
        .contains("; the median append takes isr 2.06 x (1.90 to 2.20) of that. ");
  }

  @Test
  void shouldNameTheConditionsThatDecideATime() {
    ReportData plain =
        data(
            median("isr", 3, 0.4),
            figure("outage/" + ISR + "leader-kill.p50", 800),
            figure("slow/" + ISR + "delay-50ms.p50.before", 1),
            figure("slow/" + ISR + "delay-5ms.p50.settled", 11),
            figure("slow/" + ISR + "delay-50ms.p50.settled", 151));
    ReportData data =
        new ReportData(
            plain.table(),
            plain.book(),
            new Conditions(
                plain.conditions().standing(),
                List.of(
                    new Conditions.Fact("failureDetection", "600ms (default)"),
                    new Conditions.Fact("outageRatePerSecond", "100 (preset standard)"),
                    new Conditions.Fact("optimizingCompiler", "false (preset standard)")),
                "./rvi run"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            false);

    assertThat(answer("Q2", data)).contains("Java's optimizing compiler was off for all");
    assertThat(answer("Q3", data))
        .startsWith(
            "At 100 appends/s, links of one follower 50 ms slower each way, 100 ms a round trip:"
                + " median isr from 1 ms to 151 ms");
    assertThat(answer("Q4", data)).contains("with a failure detection of 600ms");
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

  @Test
  void shouldKeepAMedianInTitlesWhenOnlyTheTailIsMarked() {
    ReportData tail = withMarkedTail("JVM PAUSES: n1", List.of());
    ReportData both = withMarkedTail("JVM PAUSES: n1", List.of(Mark.JVM_PAUSES));
    ReportData embedded = withMarkedTail("ONE JVM: NOT CITABLE", List.of());

    assertThat(percentiles(tail)).contains("isr 0.400 ms");
    assertThat(growth(tail)).contains("isr x2");
    for (ReportData data : List.of(both, embedded)) {
      assertThat(percentiles(data)).isEqualTo("Append latency by percentile");
      assertThat(growth(data)).isEqualTo("Median append latency by replicas");
    }
  }

  @Test
  void shouldLabelMarkedPointsAndExplainTheLabels() {
    ReportData data = withMarkedTail("JVM PAUSES: n1", List.of());
    for (String id : List.of("latency-by-replicas", "percentiles")) {
      assertThat(Samples.chart(data, id).svg())
          .containsOnlyOnce(">[p]</text>")
          .containsOnlyOnce(">[p] JVM PAUSES</text>");
    }
  }

  /** Data under rules version 2 in which pauses mark ISR's p99 at three replicas. */
  private static ReportData withMarkedTail(String cellWarning, List<Mark> medianMarks) {
    DecisionTable table =
        Samples.table(
            Samples.row("isr", 3, 2, 2, cellWarning),
            Samples.row("isr", 5, 4, 4),
            Samples.row("raft", 3, 1, 1));
    CitedFigure tail = figure("latency/" + ISR + "append.response.p99", 2);
    List<CitedFigure> figures =
        List.of(
            median("isr", 3, 0.4).withMarks(medianMarks),
            median("isr", 5, 0.8),
            median("raft", 3, 0.8),
            figure("latency/" + ISR + "append.response.p90", 1),
            tail.withMarks(List.of(Mark.JVM_PAUSES)));
    ReportData data = data(List.of(), table, figures);
    return new ReportData(
        table, data.book(), data.conditions(), List.of(), List.of(), List.of(), List.of(), true);
  }

  private static String growth(ReportData data) {
    return Samples.chart(data, "latency-by-replicas").title();
  }

  private static String percentiles(ReportData data) {
    return Samples.chart(data, "percentiles").title();
  }

  /** Of ten repetitions, whose interval ends a tenth below and above. */
  private static CitedFigure median(String backend, int replicas, double ms) {
    String id = "latency/" + backend + "-n" + replicas + "-none-1024/append.response.p50";
    return new CitedFigure(FigureId.parse(id), ms, ms * 0.9, ms * 1.1, false, 10, "ms", "");
  }

  private static CitedFigure figure(String id, double value) {
    return figure(id, value, null, null);
  }

  private static CitedFigure figure(
      String id, double value, @Nullable Double low, @Nullable Double high) {
    return new CitedFigure(FigureId.parse(id), value, low, high, false, 30, "ms", "");
  }

  /** The words of an answer without their links. */
  private static String answer(String id, ReportData data) {
    return new ReportDocument(RunReport.reports(), data)
        .answers().entries().stream()
            .filter(answer -> answer.label().equals(id))
            .findFirst()
            .orElseThrow()
            .text()
            .text();
  }

  private static DecisionTable table() {
    return Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1));
  }

  private static ReportData data(CitedFigure... figures) {
    return data(List.of(figures));
  }

  private static ReportData data(List<CitedFigure> figures) {
    return data(List.of(), table(), figures);
  }

  /** The figures of a table, and others, which take the place of those of the same id. */
  private static ReportData data(
      List<ParityRow> parity, DecisionTable table, List<CitedFigure> others) {
    List<CitedFigure> figures = new ArrayList<>(DecisionFigures.of(table));
    figures.addAll(others);
    Standing standing = new Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    return new ReportData(
        table,
        new FigureBook(figures),
        new Conditions(standing, List.of(), "./rvi run"),
        parity,
        List.of(),
        List.of(),
        List.of(),
        false);
  }
}
