package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.stats.SampleSize;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the {@code designs} preset measures, and the keys that it needs. */
final class DesignsPlanTest {
  private static final List<String> OWN =
      List.of("isr-n3-m2-none-1024", "isr-n3-m2-group-1024", "raft-n3-group-1024");
  private static final List<String> ALL =
      Stream.concat(OWN.stream(), Stream.of("kafka-n3-m2-none-1024", "kafka-n3-m2-group-1024"))
          .toList();

  /**
   * Plans the preset. The durability events are named explicitly, which keeps them in the plan on a
   * machine without loop devices.
   */
  private static PlannedRun designs(String... properties) {
    List<String> all =
        Stream.concat(
                Stream.of("preset=designs", "durabilityEvents=acker-with-laggards,acker-last"),
                Stream.of(properties))
            .toList();
    return PlanDraft.plan(
        new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), all)));
  }

  private static Map<String, Integer> trials(Plan plan, OutageEvent event) {
    return plan.steps().stream()
        .filter(Step.OutageStep.class::isInstance)
        .map(Step.OutageStep.class::cast)
        .collect(
            Collectors.toMap(
                step -> step.cell().name(),
                step -> Collections.frequency(step.events(), event),
                Integer::sum));
  }

  @Test
  void shouldLoadFiveDesignsAtBothRatesWithEnoughAppendsForTheirTails() {
    Plan plan = designs().plan();
    LoadScope scope = Objects.requireNonNull(plan.load());
    LoadSpec high = LoadLevel.HIGH.loadSpec(plan);
    long seconds = high.measured().toSeconds() * scope.repetitions();

    assertThat(scope.cells()).containsExactlyInAnyOrderElementsOf(ALL);
    assertThat(DecisionTables.isPreview(plan)).isFalse();
    assertThat(plan.loadSpec().ratePerSecond()).isEqualTo(100);
    assertThat(high.ratePerSecond()).isEqualTo(2_000);
    assertThat(100 * seconds).isGreaterThanOrEqualTo(SampleSize.carriedFrom(0.99));
    assertThat(2_000 * seconds).isGreaterThanOrEqualTo(SampleSize.carriedFrom(0.999));
  }

  @ParameterizedTest
  @CsvSource({"NONE, 9", "LEADER_KILL, 21", "FOLLOWER_KILL, 21"})
  void shouldGiveEveryDesignTheKillsAndTheControl(OutageEvent event, int trials) {
    assertThat(trials(designs().plan(), event))
        .containsOnlyKeys(ALL)
        .allSatisfy((cell, planned) -> assertThat(planned).isEqualTo(trials));
  }

  @Test
  void shouldKillOnlyTheFirstFlushClassUnlessAsked() {
    assertThat(trials(designs("outageFlush=first").plan(), OutageEvent.LEADER_KILL))
        .containsOnlyKeys("isr-n3-m2-group-1024", "raft-n3-group-1024", "kafka-n3-m2-group-1024");
  }

  @Test
  void shouldTakeUnderTwoHours() {
    assertThat(Plans.time(designs().times())).isLessThan(Duration.ofHours(2));
  }

  @Test
  void shouldPlanWithoutKafkaAndNotMentionIt() {
    PlannedRun run = designs("backend=isr,raft");
    DurabilityPlan power = Objects.requireNonNull(run.plan().durability());

    assertThat(run.plan().cells()).map(Cell::name).containsExactlyInAnyOrderElementsOf(OWN);
    assertThat(power.cells())
        .map(Cell::name)
        .containsAll(OWN)
        .contains("raft-n3-none-1024")
        .hasSize(OWN.size() + 1);
    assertThat(power.events())
        .containsExactly(DurabilityEvent.ACKER_WITH_LAGGARDS, DurabilityEvent.ACKER_LAST);
    assertThat(power.trials()).isEqualTo(5);
    assertThat(run.inputs().deviations().settings()).isEmpty();
    assertThat(run.inputs().notes()).noneMatch(note -> note.contains("kafka"));
  }

  @Test
  void shouldDropThePresetsHighRateBelowTheUsersRateAndSaySo() {
    PlannedRun run = designs("ratePerSecond=3000");

    assertThat(LoadLevel.of(run.plan())).containsExactly(LoadLevel.BASE);
    assertThat(run.inputs().notes()).anyMatch(note -> note.contains("highRatePerSecond"));
  }

  @ParameterizedTest
  @CsvSource({
    "highRatePerSecond=100, highRatePerSecond, must exceed ratePerSecond",
    "outageFlush=group, outageFlush, must be first or every"
  })
  void shouldRefuseAValueThatCannotWork(String property, String key, String complaint) {
    assertThatThrownBy(() -> designs(property))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(key, complaint);
  }
}
