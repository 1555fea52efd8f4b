package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.run.Planner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how many appends are timed together as one operation at high rates. */
final class RateGroupsTest {
  private static Plan sweep(Duration length) {
    Cell cell = new Cell("isr", 3, Flush.NONE, 64, Topology.PROCESSES, Map.of(), false);
    LoadSpec loadSpec =
        LoadSpec.builder(200).warmUp(length).resumeMax(length).lossRecords(0).build();
    RatePlan rate = new RatePlan(List.of(cell), List.of(2_000), length, length, length, 0, 1);
    return Planner.plan(Plan.builder("test").loadSpec(loadSpec).rate(rate));
  }

  @Test
  void shouldGroupHighRatesOnlyAsFarAsTheP99Allows() {
    Plan brief = sweep(Duration.ofSeconds(3));

    assertThat(RateGroups.size(brief, 10_000)).isEqualTo(1);
    assertThat(RateGroups.size(brief, 12_000)).as("24,000 appends in 3,000 groups").isEqualTo(8);
    assertThat(RateGroups.size(Plans.withRules(brief, 8), 12_000)).isEqualTo(1);
    assertThat(RateGroups.size(sweep(Duration.ofMinutes(1)), 60_000))
        .as("1,200 groups per second")
        .isEqualTo(50);
  }
}
