package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.run.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(500)
          .warmUp(Duration.ofSeconds(1))
          .measured(Duration.ofSeconds(6))
          .saturation(Duration.ofSeconds(3))
          .resumeMax(Duration.ofSeconds(5))
          .lossRecords(50)
          .build();

  private static List<Cell> cells() {
    List<Cell> cells = new ArrayList<>();
    for (int replicas : List.of(1, 2, 3, 5)) {
      for (String backend : List.of("isr", "raft")) {
        cells.add(
            new Cell(backend, replicas, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), true));
      }
    }
    return cells;
  }

  @Test
  void shouldDrawTheSameOrderFromTheSameSeedAndAnotherFromAnother() {
    List<Step> steps = Plans.of("quick", 1, 2, LOAD_SPEC, cells(), null).steps();

    assertThat(Plans.of("quick", 1, 2, LOAD_SPEC, cells(), null).steps()).isEqualTo(steps);
    assertThat(Plans.of("quick", 2, 2, LOAD_SPEC, cells(), null).steps()).isNotEqualTo(steps);
  }

  @Test
  void shouldRunEachCellOncePerRepetitionBetweenItsBaselines() {
    // when
    List<Step> steps = Plans.of("quick", 1, 2, LOAD_SPEC, cells(), null).steps();

    // then every distinct baseline runs both before and after the cells of each replica count
    int next = 0;
    while (next < steps.size()) {
      int replicas = ((Step.BaselineStep) steps.get(next)).spec().replicas();
      int baselines = replicas < 3 ? 1 : 2; // below 3 replicas, both backends share one baseline
      List<Step> before = steps.subList(next, next + baselines);
      Cell first = ((Step.CellStep) steps.get(next + baselines)).cell();
      Cell second = ((Step.CellStep) steps.get(next + baselines + 1)).cell();
      List<Step> after = steps.subList(next + baselines + 2, next + 2 * baselines + 2);
      assertThat(first.replicas()).isEqualTo(replicas).isEqualTo(second.replicas());
      assertThat(first.backend()).isNotEqualTo(second.backend());
      assertThat(before).doesNotHaveDuplicates().isEqualTo(after);
      next += 2 * baselines + 2;
    }
    assertThat(steps.stream().filter(step -> step instanceof Step.CellStep))
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldLoadOnlyTheChosenCellsAndThoseAsOftenAsAskedFor() {
    // given two repetitions with crashes for every cell, and six repetitions under load for one
    // cell
    LoadScope load = LoadScope.builder(List.of("isr-n3-none-1024"), 6).build();

    // when
    Plan plan =
        Planner.plan(
            Plan.builder("quick").repetitions(2).loadSpec(LOAD_SPEC).cells(cells()).load(load));

    // then
    Repetitions repeated = Repetitions.of(plan);
    Map<String, List<Step.CellStep>> steps =
        plan.steps().stream()
            .filter(step -> step instanceof Step.CellStep)
            .map(step -> (Step.CellStep) step)
            .collect(Collectors.groupingBy(Step.CellStep::name));
    steps.forEach(
        (cell, own) -> {
          boolean chosen = cell.equals("isr-n3-none-1024");
          assertThat(own).hasSize(chosen ? 6 : 2);
          assertThat(own.stream().filter(step -> repeated.step(step).cell().crashes())).hasSize(2);
          assertThat(own.stream().filter(step -> Loads.hasLoad(repeated.loadSpec(step))))
              .hasSize(chosen ? 6 : 0);
        });
    assertThat(plan.steps().stream().filter(step -> step instanceof Step.BaselineStep))
        .as("two floors on both sides of each load")
        .hasSize(6 * 4);
    assertThat(plan.load()).isEqualTo(load);
  }

  @Test
  void shouldPredictWritesToResumeAsTheProtocolPromises() {
    List<Prediction> predictions = Plans.of("quick", 1, 1, LOAD_SPEC, cells(), null).predictions();

    assertThat(predictions.stream().filter(prediction -> prediction.metric().equals("W")))
        .extracting(Prediction::cell, Prediction::value)
        .contains(
            org.assertj.core.groups.Tuple.tuple("isr-n5-none-1024", 4.0),
            org.assertj.core.groups.Tuple.tuple("raft-n5-none-1024", 2.0),
            org.assertj.core.groups.Tuple.tuple("raft-n2-none-1024", 0.0));
  }

  @Test
  void shouldRefuseARecordThatCannotBeToldFromOthers() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Cell("isr", 1, Flush.NONE, 8, Topology.EMBEDDED, Map.of(), true))
        .withMessageContaining("recordBytes must be at least 20");
  }

  @ParameterizedTest
  @CsvSource({
    "mine, 16, true, true",
    "brief, 16, , false",
    "brief, 15, , true",
    "mine, 15, , false"
  })
  void shouldHaltNodesIfThePlanSaysSoAndInOlderPlansOfBrief(
      String name, int rules, @Nullable Boolean stored, boolean halts) {
    Cell cell = new Cell("isr", 3, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), true);
    LoadScope load =
        new LoadScope(List.of(cell.name()), 1, true, null, stored, null, null, null, null);

    Duration second = Duration.ofSeconds(1);
    LoadSpec withoutLosses =
        LoadSpec.builder(500)
            .warmUp(second)
            .measured(second)
            .saturation(second)
            .resumeMax(second)
            .lossRecords(0)
            .build();
    Plan plan =
        Plans.withRules(
            Planner.plan(
                Plan.builder(name).loadSpec(withoutLosses).cells(List.of(cell)).load(load)),
            rules);

    assertThat(Pairing.haltsNodes(plan)).isEqualTo(halts);
  }
}
