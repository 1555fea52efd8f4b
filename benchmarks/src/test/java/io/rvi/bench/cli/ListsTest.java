package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.experiment.slow.SlowSteps;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a list of record sizes is planned as a sweep. For a list that cannot be run, the
 * error must say what to do instead, such as how to compare the values.
 */
final class ListsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "latency",
        "tolerance",
        "outage",
        "slow",
        "rate",
        "durability",
        "detection",
        "deployment",
        "distance"
      })
  void shouldPlanForAListOfSizesWhatItPlansForEachSize(String experiment) {
    List<Cell> apart =
        Stream.of("100B", "4KiB").flatMap(size -> cells(experiment, size).stream()).toList();

    assertThat(apart).extracting(Cell::recordBytes).containsOnly(100, 4096);
    assertThat(cells(experiment, "4KiB, 100")).containsExactlyInAnyOrderElementsOf(apart);
  }

  /**
   * Returns the cells of all planned trials. A cell appears once for each trial that measures it.
   */
  private static List<Cell> cells(String experiment, String sizes) {
    List<String> keys =
        List.of(
            "preset=standard", "replicas=3", "experiment=" + experiment, "recordBytes=" + sizes);
    PlannedRun run =
        PlanDraft.plan(
            new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), keys)));
    return run.trials().stream()
        .flatMap(
            trial ->
                trial.step() instanceof Step.SlowStep first
                    ? SlowSteps.together(run.plan(), first).stream().map(Step.SlowStep::cell)
                    : trial.cells().stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          recordBytes=2MiB,3MiB              | exceed record.bytes.max
          recordBytes=1KiB,1024              | contains a duplicate value
          recordBytes=100B,8B                | must be 32B to 16MiB
          recordBytes=65,536                 | could be one size or several
          linger.ms=0,5                      | "rvi jmh -p settings=linger=0ms,linger=5ms"
          linger=0ms,5ms                     | "rvi sensitivity -P replicas=3 --vary linger=5ms"
          ratePerSecond=50,1000              | "rvi jmh -p ratePerSecond=50,1000"
          ratePerSecond=1,500                | without thousands separators
          fsyncDelay=1ms,lognormal(2ms, 0.6) | --vary 'fsyncDelay=lognormal(2ms, 0.6)'
          failureDetection=300ms,1s          | -P experiment=detection -P detectionTimes=300ms,1s
          outageTrials=5,10                  | "rvi compare"
          linger=1ms,soon                    | is not a duration
          """)
  void shouldSayWhatToDoAboutAListThatItCannotRun(String property, String advice) {
    assertThat(Typed.rvi("plan", "-P", property).errors(ExitCode.CONFIGURATION))
        .isNotEmpty()
        .allSatisfy(error -> assertThat(error).contains(advice));
  }

  @Test
  void shouldNameTheCommandThatComparesDisksToAUserOfJmh() {
    assertThat(Typed.rvi("jmh", "-p", "fsyncDelay=1ms,5ms").errors(ExitCode.CONFIGURATION))
        .singleElement()
        .asString()
        .contains("keep 1ms", "rvi sensitivity -P replicas=3 --vary fsyncDelay=5ms")
        .doesNotContain("rvi jmh");
  }
}
