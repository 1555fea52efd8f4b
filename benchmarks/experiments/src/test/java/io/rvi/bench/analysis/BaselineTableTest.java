package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.SlowFindings;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.Table;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.trial.Baselines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which baseline a latency is compared with, and how the baseline and the overhead are shown
 * and cited.
 */
final class BaselineTableTest {
  private static final Cell ISR = SlowFindings.cell("isr", 3);
  private static final SlowLevel LEVEL = SlowFindings.delay(20, 1);
  private static final Plan SLOW = SlowFindings.plan(List.of(LEVEL));
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Plan DELAYED =
      Plans.of(
          "test",
          1,
          1,
          LoadSpec.builder(500)
              .warmUp(SECOND)
              .measured(SECOND)
              .resumeMax(SECOND)
              .linkDelay("10ms")
              .build(),
          List.of(ISR),
          null);

  @Test
  void shouldSplitALatencyOverDelayedLinks() {
    Findings findings = latency(baseline("floor-n3-a2-none-64-delayed", 20));

    assertThat(rows(table(DELAYED, findings)))
        .containsExactly(List.of(ISR.name(), "delay 10ms", "p50", "25.0 ms", "20.0 ms", "5.00 ms"));
    assertThat(DecisionTables.of(DELAYED, findings).rows().get(0).load().baselineRatio().value())
        .isEqualTo(1.25);
  }

  @Test
  void shouldNotCompareDelayedLinksWithTheUndelayedBaselineOfAnOlderBundle() {
    Findings findings =
        latency(
            new BaselineFinding("floor-n3-a2-none-64", 0, 1, 1, 1_000_000, 1, null, null, null));
    DecisionTable.Load load = DecisionTables.of(DELAYED, findings).rows().get(0).load();

    assertThat(BaselineTable.of(DELAYED, findings).rows()).isEmpty();
    assertThat(load.baselineP50().value()).isEqualTo(1);
    assertThat(load.baselineRatio().value()).isNull();
  }

  /** Only one of three repetitions stalls, so the median of their p99s would miss the stall. */
  @ParameterizedTest
  @CsvSource({"1000, true, 30", "3000, false, 2", "1000, false,", "900, true,"})
  void shouldPoolTheP99OfShortBaselines(
      int appends, boolean hasTimes, @Nullable Double expectedMs, @TempDir Path bundle)
      throws Exception {
    List<BaselineFinding> runs = new ArrayList<>();
    for (int fork = 0; fork < 3; fork++) {
      long tailNs = fork == 0 ? 30_000_000 : 2_000_000;
      long[] times =
          LongStream.range(0, appends).map(i -> i < appends * 0.9 ? 1_000_000 : tailNs).toArray();
      runs.add(
          new BaselineFinding(
              "floor-n3-a2-none-64-delayed",
              fork,
              1,
              1,
              1_000_000,
              1,
              null,
              tailNs,
              (long) appends,
              null,
              hasTimes ? SlowestTimes.of(appends, times, times).stored() : null));
    }

    assertThat(
            new RunReport(
                    new RunData(DELAYED, new Findings(List.of(), runs, List.of(), true), bundle))
                .derive()
                .curves())
        .filteredOn(one -> one.id().metric().equals("floor.response.p99"))
        .map(CitedFigure::value)
        .isEqualTo(Stream.ofNullable(expectedMs).toList());
  }

  @Test
  void shouldReportAFailedBaselineInsteadOfSubtractingZero() {
    Section table =
        table(DELAYED, latency(Baselines.failed("floor-n3-a2-none-64-delayed", 0, "disk full")));

    assertThat(rows(table).get(0)).endsWith("25.0 ms", "n/a", "n/a");
    assertThat(notes(table).get(0)).contains("FAILED", "disk full");
  }

  @Test
  void shouldCiteEachPartOfASlowFollowerLatency(@TempDir Path bundle) throws Exception {
    Findings findings = slow(SlowFindings.QUIET, true);
    Map<String, CitedFigure> byId =
        new RunReport(new RunData(SLOW, findings, bundle))
            .derive().curves().stream()
                .collect(Collectors.toMap(figure -> figure.id().toString(), figure -> figure));

    assertThat(
            blocks(table(SLOW, findings), Table.class)
                .flatMap(table -> table.rows().stream())
                .flatMap(row -> row.cells().stream().skip(3))
                .map(cell -> cell.ids().get(0).toString())
                .map(byId::get))
        .extracting(CitedFigure::value)
        .containsExactly(42.0, 40.0, 2.0, 84.0, 80.0, 4.0);
  }

  @Test
  void shouldMarkLatencyAndOverheadOnlyAfterAnUnsteadyWarmUp() {
    assertThat(rows(table(SLOW, slow(SlowFindings.QUIET, false))).get(0))
        .endsWith("42.0 ms [n]", "40.0 ms", "2.00 ms [n]");
    assertThat(new RunReport(new RunData(SLOW, slow(SlowFindings.QUIET, false), null)).tables())
        .filteredOn(
            section ->
                blocks(section, Table.class)
                    .flatMap(table -> table.headings().stream())
                    .anyMatch(Table.Heading::isNumber))
        .hasSize(2)
        .allSatisfy(table -> assertThat(notes(table)).contains("[n] NOT STEADY"));
    assertThat(rows(table(SLOW, slow(SlowFindings.QUIET, true))).get(0))
        .endsWith("42.0 ms", "40.0 ms", "2.00 ms");
  }

  @Test
  void shouldGiveNoOverheadAfterAnEviction() {
    Section table = table(SLOW, slow(new SlowFinding.Roles(1, 0, 0, 0, 100, 1), true));

    assertThat(rows(table).get(0)).endsWith("42.0 ms", "40.0 ms", "n/a");
    assertThat(notes(table).get(0)).contains("in-sync set changed");
  }

  private static Section table(Plan plan, Findings findings) {
    return new RunReport(new RunData(plan, findings, null))
        .tables().stream()
            .filter(table -> table.title().equals("Baseline and overhead"))
            .findFirst()
            .orElseThrow();
  }

  private static <T> Stream<T> blocks(Section section, Class<T> kind) {
    return section.blocks().stream().filter(kind::isInstance).map(kind::cast);
  }

  private static List<List<String>> rows(Section section) {
    return blocks(section, Table.class)
        .flatMap(table -> table.rows().stream())
        .map(row -> row.cells().stream().map(Table.Cell::text).toList())
        .toList();
  }

  private static List<String> notes(Section section) {
    return blocks(section, Items.class)
        .flatMap(list -> list.items().stream())
        .map(Sentence::text)
        .toList();
  }

  private static BaselineFinding baseline(String name, long p50Ms) {
    return new BaselineFinding(name, 0, 1, 1, p50Ms * 1_000_000, 1, null, p50Ms * 2_000_000, 500L);
  }

  private static Findings latency(BaselineFinding baseline) {
    OutcomeCounts none = new OutcomeCounts(Map.of());
    Percentile p50 = new Percentile(0.5, 25_000_000, false, true, 3_000);
    LoadFinding load =
        LoadFinding.builder(p50, p50, p50)
            .targetPerSecond(500)
            .achievedPerSecond(500)
            .serviceP50Ns(1)
            .latenessP99Ns(1)
            .counts(none)
            .throughputCounts(none)
            .build();
    return new Findings(
        List.of(new CellFinding(ISR.name(), 0, load, null, null, null)),
        List.of(baseline),
        List.of(),
        true);
  }

  private static Findings slow(SlowFinding.Roles roles, boolean steady) {
    List<SlowFinding.Level> levels = SlowFindings.one(ISR, LEVEL, 40, roles, 10).levels();
    SlowFinding found =
        new SlowFinding(
            ISR.name(), 0, 1, 600, levels, null, null, null, new WarmUpCurve(List.of(), steady));
    List<BaselineFinding> bothRules =
        List.of(
            baseline("floor-n3-a1-none-64-delay-20ms", 1),
            baseline("floor-n3-a2-none-64-delay-20ms", 40));
    return new Findings(
        List.of(), bothRules, List.of(), List.of(), List.of(found), List.of(), true);
  }
}
