package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ProcessorRowTest {
  private static final Cell CELL =
      new Cell("isr", 2, Flush.NONE, 100, Topology.PROCESSES, Map.of(), false);
  private static final ProcessorUse CLIENT = new ProcessorUse(JvmPauses.HARNESS, 60_000, 9_000);

  private static CellFinding finding(int fork, @Nullable List<ProcessorUse> processors) {
    return finding(fork, processors, 1_000_000_000);
  }

  private static CellFinding finding(
      int fork, @Nullable List<ProcessorUse> processors, long watchedNs) {
    Percentile p50 = new Percentile(0.5, 1_000_000, false, true, 5_000);
    OutcomeCounts counts = new OutcomeCounts(Map.of(Outcome.COMMITTED, 10L, Outcome.UNKNOWN, 7L));
    LoadConditions conditions =
        new LoadConditions(watchedNs, true, 0.0, 0.0, 0L, List.of(), processors, null, null, null);
    LoadFinding load =
        LoadFinding.builder(p50, p50, p50)
            .targetPerSecond(250)
            .achievedPerSecond(250)
            .counts(counts)
            .throughputCounts(counts)
            .conditions(conditions)
            .build();
    return new CellFinding(CELL.name(), fork, load, null, null, null);
  }

  private static List<ProcessorRow> table(CellFinding... findings) {
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(250).warmUp(second).measured(second).resumeMax(second).build();
    Plan plan = Plans.of("test", 1, findings.length, loadSpec, List.of(CELL), null);
    return ProcessorRow.of(plan, new Findings(List.of(findings), List.of(), List.of(), true));
  }

  private static ProcessorUse node(String name, long ranNs, long waitedNs) {
    return new ProcessorUse(name, ranNs, waitedNs);
  }

  @Test
  void shouldSpreadTheTimeOfAllNodesOverCommittedOperations() {
    List<ProcessorRow> table =
        table(
            finding(0, List.of(CLIENT, node("n1", 300_000, 50_000), node("n2", 100_000, 30_000))));

    assertThat(table)
        .containsExactly(
            new ProcessorRow(
                CELL.name(),
                250,
                Figure.of(40, "us", 1),
                Figure.of(6, "us", 1),
                Figure.of(0.2, "x", 1)));
  }

  @Test
  void shouldNotChargeTheWatchedPartOfTheLeadInToCountedOperations() {
    CellFinding longer = finding(0, List.of(CLIENT, node("n1", 500_000, 0)), 1_250_000_000);

    assertThat(table(longer).get(0).nodes().value()).isEqualTo(40);
  }

  @Test
  void shouldTakeTheMedianOfRepetitions() {
    List<ProcessorRow> table =
        table(
            finding(0, List.of(CLIENT, node("n1", 100_000, 0))),
            finding(1, List.of(CLIENT, node("n1", 900_000, 0))),
            finding(2, List.of(CLIENT, node("n1", 200_000, 0))));

    assertThat(table.get(0).nodes().value()).isEqualTo(20);
    assertThat(table.get(0).nodes().forks()).isEqualTo(3);
  }

  @Test
  void shouldHaveNoRowWhereNothingWasCounted() {
    assertThat(table(finding(0, null))).isEmpty();
    assertThat(table(finding(0, List.of(CLIENT)))).isEmpty();
  }
}
