package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A run of only outages has no load or crash trials, but its report still lists its cells. */
final class TrialsAloneTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(250).resumeMax(Duration.ofSeconds(5)).lossRecords(50).build();
  private static final Cell CELL =
      new Cell("isr", 3, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), false);

  private final Plan plan =
      Plans.of(
          "test",
          1,
          1,
          LOAD_SPEC,
          List.of(),
          new OutagePlan(List.of(new OutagePlan.Scope(CELL, 1, 1, null)), 100, null));
  private final DecisionTable table =
      DecisionTables.of(plan, new Findings(List.of(), List.of(), List.of(), true));

  @Test
  void shouldHaveARowForEachCell() {
    assertThat(table.rows())
        .singleElement()
        .satisfies(row -> assertThat(row.cell()).isEqualTo("isr-n3-none-1024"))
        .satisfies(row -> assertThat(row.marks()).isEmpty());
  }
}
