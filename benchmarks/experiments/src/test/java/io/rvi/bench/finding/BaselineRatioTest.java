package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the ratio of the median append latency to the median baseline latency. */
final class BaselineRatioTest {
  private static final Cell CELL =
      new Cell("raft", 3, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), false);

  /**
   * Returns the ratio for cell medians of 2.0 to 2.9 ms and baseline medians of 1.0 to 1.09 ms,
   * with one pair of medians per fork.
   */
  private static Figure ratio(int forks) {
    OutcomeCounts none = new OutcomeCounts(Map.of());
    List<CellFinding> cells = new ArrayList<>();
    List<BaselineFinding> baselines = new ArrayList<>();
    for (int fork = 0; fork < forks; fork++) {
      Percentile p50 = new Percentile(0.5, 2_000_000 + fork * 100_000L, false, true, 3_000);
      LoadFinding load =
          LoadFinding.builder(p50, p50, p50)
              .targetPerSecond(500)
              .achievedPerSecond(500)
              .serviceP50Ns(1)
              .latenessP99Ns(1)
              .counts(none)
              .throughputCounts(none)
              .build();
      cells.add(new CellFinding(CELL.name(), fork, load, null, null, null));
      baselines.add(
          new BaselineFinding(
              BaselineSpecs.under(CELL).name(),
              fork,
              1,
              1,
              1_000_000 + fork * 10_000L,
              1_000,
              null,
              null,
              null));
    }
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(500).warmUp(second).measured(second).resumeMax(second).build();
    Plan plan = Plans.of("test", 7, forks, loadSpec, List.of(CELL), null);
    DecisionTable table = DecisionTables.of(plan, new Findings(cells, baselines, List.of(), true));
    return table.rows().get(0).load().baselineRatio();
  }

  @Test
  void shouldHaveAnIntervalFromTenForksOn() {
    Figure ratio = ratio(LoadFigures.FORKS_FOR_INTERVAL);

    assertThat(ratio.value()).isBetween(2.34, 2.35);
    assertThat(ratio.low()).isBetween(2.0, 2.3);
    assertThat(ratio.high()).isBetween(2.4, 2.9);
    assertThat(ratio.forks()).isEqualTo(10);
  }

  @Test
  void shouldHaveNoneOfFewer() {
    Figure ratio = ratio(LoadFigures.FORKS_FOR_INTERVAL - 1);

    assertThat(ratio.value()).isBetween(2.3, 2.32);
    assertThat(ratio.low()).isNull();
    assertThat(ratio.high()).isNull();
  }
}
