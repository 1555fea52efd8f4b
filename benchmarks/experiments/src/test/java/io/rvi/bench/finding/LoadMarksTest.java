package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.claims.UndisturbedPercentile;
import io.rvi.bench.experiment.rate.RateTable;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.SlowFindings;
import io.rvi.bench.run.Planner;
import io.rvi.bench.stats.Mark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that each warning mark is set only when its limit is exceeded, and only on the figures that
 * it affects.
 */
final class LoadMarksTest {
  @ParameterizedTest
  @CsvSource({"100000, 1000000, false, false", "100001, 0, true, false", "0, 1000001, false, true"})
  void shouldMarkEachPercentileByItsOwnLateness(long p50Ns, long p99Ns, boolean p50, boolean p99) {
    LoadFinding load = SampleLoads.late(p50Ns, p99Ns);

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.SENDER_LATE, p50));
    assertThat(load.marks(load.p99())).isEqualTo(only(Mark.SENDER_LATE, p99));
    assertThat(load.marks(load.p999())).as("too few samples to be shown").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void shouldMarkEachFigureByItsOwnWarmUp(boolean latency, boolean throughput) {
    LoadFinding load = SampleLoads.warmed(latency, throughput);
    SlowFinding slow = new SlowFinding("c", 0, 1, 600, List.of(), null, null, null, load.warmUp());

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.NOT_STEADY, !latency));
    assertThat(slow.marks()).isEqualTo(only(Mark.NOT_STEADY, !latency));
    assertThat(load.throughputMarks()).isEqualTo(only(Mark.NOT_STEADY, !throughput));
  }

  @ParameterizedTest
  @CsvSource({
    "100, 115, 125, false",
    "100, 115, 130, true",
    "400, 38, 45, true",
    "100, 200, 100, false",
    "100, 200, 150, false",
    "100, 120, 141, true",
    "141, 120, 100, true",
    "500, 100, 105, true"
  })
  void shouldTellDriftFromScatter(long first, long middle, long last, boolean isDrift) {
    LoadFinding load =
        SampleLoads.load(0, 0, !LoadResult.isSteady(new long[] {first, middle, last}), null);

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.NOT_STEADY, isDrift));
  }

  @ParameterizedTest
  @CsvSource({
    "130, 70, 2, false",
    "1500, 2000, 2, false",
    "1501, 0, 2, true",
    "500, 2001, 2, true",
    "1670, 12500, 2, true",
    "1670, 100, 8, false",
    "1670, 12500, , false"
  })
  void shouldMarkLatencyButNotThroughputWhenCpusAreFull(
      long ranNs, long waitedNs, @Nullable Integer cores, boolean isStarved) {
    List<ProcessorUse> use =
        List.of(new ProcessorUse("harness", 100, 0), new ProcessorUse("n1", ranNs - 100, waitedNs));
    LoadFinding load =
        SampleLoads.load(
            0,
            0,
            false,
            new LoadConditions(1_000, true, null, null, 0L, List.of(), use, cores, null, null));

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.CPU_STARVED, isStarved));
    assertThat(load.throughputMarks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.05, false", "0.051, true"})
  void shouldMarkLatencyWhenTheHypervisorTookTheCpus(double share, boolean isStarved) {
    LoadConditions.Steal steal = new LoadConditions.Steal(share, 3, null, null);
    LoadFinding load =
        SampleLoads.load(
            0,
            0,
            false,
            new LoadConditions(1_000, true, null, null, 0L, List.of(), null, 2, null, steal));

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.CPU_STARVED, isStarved));
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "1990, true"})
  void shouldJudgeEachHostByItsOwnCpus(long leaderNs, boolean isStarved) {
    List<ProcessorUse> use =
        List.of(new ProcessorUse("n1", leaderNs, 0), new ProcessorUse("n2", 1_000, 0));
    List<LoadConditions.Machine> machines =
        List.of(
            new LoadConditions.Machine(List.of("n1"), 2),
            new LoadConditions.Machine(List.of("n2"), 64));
    LoadFinding load =
        SampleLoads.load(
            0,
            0,
            false,
            new LoadConditions(1_000, true, null, null, 0L, List.of(), use, 1, machines, null));

    assertThat(load.marks(load.p50())).isEqualTo(only(Mark.CPU_STARVED, isStarved));
  }

  @ParameterizedTest
  @CsvSource({
    "0.15, 0, 10, JVM_PAUSES, false, false",
    "0.15, 0, 11, JVM_PAUSES, false, true",
    "0.15, 0, 101, JVM_PAUSES, true, true",
    "0.16, 0, 0, SENDER_BUSY, true, true",
    "0.15, 1, 0, LEADER_MOVED, true, true",
    "0.15, , 0, LEADER_NOT_SEEN, true, true"
  })
  void shouldMarkOtherConditions(
      double sender, @Nullable Long moves, long pausedNs, Mark mark, boolean p50, boolean p99) {
    List<JvmPauses> pauses = List.of(new JvmPauses("n1", 0, pausedNs, 0));
    LoadFinding load =
        SampleLoads.load(
            0,
            0,
            false,
            new LoadConditions(1_000, true, sender, null, moves, pauses, null, null, null, null));

    assertThat(load.marks(load.p50())).isEqualTo(only(mark, p50));
    assertThat(load.marks(load.p99())).isEqualTo(only(mark, p99));
  }

  @Test
  void shouldMarkAMedianWhenHalfOfItsRepetitionsAre() {
    LoadFinding warm = SampleLoads.warmed(true, true);
    LoadFinding cold = SampleLoads.warmed(false, true);

    assertThat(median(warm, cold)).isEqualTo("1.00 ms [NOT STEADY]");
    assertThat(median(warm, warm, cold)).isEqualTo("1.00 ms");
    assertThat(median(warm, warm, SampleLoads.with(warm, Map.of("saturated", true))))
        .isEqualTo("n/a [SATURATED]");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldMarkRateFigures(boolean steady) {
    Duration second = Duration.ofSeconds(1);
    Cell cell = new Cell("isr", 3, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), false);
    RatePlan rates = new RatePlan(List.of(cell), List.of(500), second, second, second, 0, 1);
    Plan plan =
        Planner.plan(
            Plan.builder("test")
                .loadSpec(
                    LoadSpec.builder(500)
                        .warmUp(second)
                        .measured(second)
                        .saturation(second)
                        .resumeMax(second)
                        .build())
                .rate(rates));
    RateFinding.OfferedRate offered =
        new RateFinding.OfferedRate(500, false, SampleLoads.warmed(steady, true));
    List<RateFinding> found = List.of(new RateFinding(cell.name(), 0, List.of(offered), null));

    RateTable table =
        RateTable.of(
            plan, new Findings(List.of(), List.of(), List.of(), List.of(), List.of(), found, true));

    assertThat(table.rows().get(0).p99().marks()).isEqualTo(only(Mark.NOT_STEADY, !steady));
    assertThat(table.sustained().get(0).rate().marks()).isEqualTo(only(Mark.NOT_STEADY, !steady));
  }

  @ParameterizedTest
  @CsvSource({"2, 11, true", "2, 101, false", "1, 11, false"})
  void shouldKeepAnUnmarkedMedianForClaims(int rules, long pausedNs, boolean isKept) {
    Plan plan = Plans.withRules(SlowFindings.plan(List.of(SlowFindings.delay(20, 1))), rules);
    Cell cell = SlowFindings.cell("isr", 3);
    List<JvmPauses> pauses = List.of(new JvmPauses("n1", 0, pausedNs, 0));
    LoadConditions conditions =
        new LoadConditions(1_000, true, null, null, 0L, pauses, null, null, null, null);
    LoadFinding load = SampleLoads.load(0, 0, false, conditions);
    CellFinding finding = new CellFinding(cell.name(), 0, load, null, null, null);
    Findings found = new Findings(List.of(finding), List.of(), List.of(), true);

    assertThat(UndisturbedPercentile.of(plan, found, cell, "p50", LoadFinding::p50).isSeen())
        .isEqualTo(isKept);
    assertThat(UndisturbedPercentile.of(plan, found, cell, "p99", LoadFinding::p99).isSeen())
        .isFalse();
  }

  private static String median(LoadFinding... loads) {
    return new LoadFigures(1, true, 10).percentile(List.of(loads), LoadFinding::p50).text();
  }

  private static List<Mark> only(Mark mark, boolean fires) {
    return fires ? List.of(mark) : List.of();
  }
}
