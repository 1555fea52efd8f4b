package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.Trial;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that backend-specific settings are applied to the trials and to their time estimates. */
final class CellSettingsTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(50).build();

  private static Cell isr(Map<String, String> settings) {
    return new Cell("isr", 3, Flush.NONE, 64, Topology.PROCESSES, settings, true);
  }

  @ParameterizedTest
  @CsvSource({
    "power losses, FOLLOWER, 1, 0",
    "power losses, UNCLEAN_ELECTION, 1, 1",
    "power losses, ALL, 1, 2",
    "cells, ALL, 1, 1",
    "cells, ALL, 2, 3"
  })
  void shouldCountEachRecoveryWaitInTheEstimate(
      String kind, DurabilityEvent event, String minInSync, int waits) {
    Duration brief = estimate(kind, event, minInSync, "1s");

    assertThat(estimate(kind, event, minInSync, "61s").minus(brief)).hasMinutes(waits);
  }

  private static Duration estimate(
      String kind, DurabilityEvent event, String minInSync, String wait) {
    List<Cell> cells =
        List.of(isr(Map.of(Cell.MIN_IN_SYNC, minInSync, "replica.recovery.wait.max", wait)));
    DurabilityPlan durability = new DurabilityPlan(cells, List.of(event), 1, 10, null);
    Plan plan =
        Planner.plan(
            Plan.builder("test")
                .repetitions(4)
                .loadSpec(LOAD_SPEC)
                .cells(cells)
                .durability(durability));
    return Objects.requireNonNull(Trial.times(Trial.of(plan), trial -> 1).get(kind));
  }

  @Test
  void shouldRunZooKeeperWithTheBackendsTick() {
    Cell cell = isr(Map.of("zookeeper.tick", "200ms"));

    assertThat(CellCluster.spec(cell).services().tickMs()).isEqualTo(200);
  }
}
