package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that adding a backend to the README's configuration file either changes nothing else, or
 * makes rvi report what changes.
 */
@Tag("slow")
final class SwappedBackendTest {
  private static final Path MINE = Path.of("src/main/resources/examples/mine.yaml");

  @Test
  void shouldAskKafkaTheSameQuestion() {
    PlannedRun run = plan("replicas=3");

    assertThat(cells(run))
        .containsOnly("isr-n3-m2-group-4096", "kafka-n3-m2-group-4096", "raft-n3-group-4096");
    assertThat(run.inputs().notes()).noneMatch(note -> note.contains("differ"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"brief", "quick"})
  void shouldSayThatKafkaTakesAPreviewOfTheOthersOutOfOneJvm(String preset) {
    Shell shell = new Shell();

    shell.run(ExitCode.FINE, "plan", "--preset", preset, "-Pbackend=isr,raft,kafka");

    assertThat(shell.errors())
        .contains(
            "kafka cannot run in the client's JVM",
            "every backend runs in server JVMs and crashes are kills");
  }

  @Test
  void shouldStoreThatChangeOnlyIfKafkaCausedIt() {
    assertThat(plan().inputs().deviations().settings())
        .extracting(Deviations.Unhonoured::key)
        .containsOnlyOnce("latencyInOneJvm");
    for (String property :
        List.of(
            "backend=isr,raft",
            "backend=kafka",
            "topology=processes",
            "latencyInOneJvm=false",
            "experiment=outage",
            "preset=standard")) {
      assertThat(plan(property).inputs().deviations().settings())
          .as(property)
          .noneMatch(one -> one.reason().contains("separate processes"));
    }
  }

  @ParameterizedTest
  @CsvSource({"topology=embedded, kafka skips topology=embedded, use topology=processes"})
  void shouldLeaveOutANamedBackendThatCannotRun(String property, String reason, String remedy) {
    PlannedRun run = plan(property);

    assertThat(cells(run)).isNotEmpty().noneMatch(cell -> cell.startsWith("kafka"));
    assertThat(run.inputs().deviations().ofTable())
        .contains("kafka is left out, because it can run no part of this plan")
        .anyMatch(line -> line.startsWith(reason) && line.contains(remedy));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafka.min.insync.replicas=1 | differ in min.insync.replicas (isr 2, kafka 1)",
        "isr.min.insync.replicas=2,3 | differ in min.insync.replicas (isr 2 and 3, kafka 2)",
        "storage.stall.max=2s | kafka cannot follow storage.stall.max=2s"
      })
  void shouldSayInWhatTheBackendsDiffer(String property, String note) {
    assertThat(plan(property).inputs().deviations().ofTable()).anyMatch(one -> one.contains(note));
  }

  @ParameterizedTest
  @ValueSource(strings = {"latency", "tolerance", "outage", "slow", "rate", "durability"})
  void shouldMeasureEachListedMinIsr(String experiment) {
    PlannedRun run =
        plan(
            "preset=standard",
            "experiment=" + experiment,
            "replicas=3",
            "durabilityFlush=group",
            "min.insync.replicas=3,2");

    assertThat(cells(run))
        .containsOnly(
            "isr-n3-m2-group-4096",
            "isr-n3-m3-group-4096",
            "kafka-n3-m2-group-4096",
            "kafka-n3-m3-group-4096",
            "raft-n3-group-4096");
    assertThat(run.inputs().notes()).noneMatch(note -> note.contains("only at"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"deployment", "distance", "detection"})
  void shouldSayWhichExperimentsMeasureOneMinIsr(String experiment) {
    assertThat(
            plan("backend=isr", "experiment=" + experiment, "min.insync.replicas=2,3")
                .inputs()
                .notes())
        .anyMatch(note -> note.startsWith(experiment + " measures isr only at"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"2,2 | duplicate", "2,0 | must be 1 to", "2, | whole"})
  void shouldRefuseAListWithAnInvalidValue(String list, String complaint) {
    assertThatThrownBy(() -> plan("min.insync.replicas=" + list))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("min.insync.replicas", complaint);
  }

  /** Plans a run with these properties. A later property overrides an earlier one. */
  private static PlannedRun plan(String... properties) {
    List<String> all = new ArrayList<>(List.of("preset=brief", "backend=isr,raft,kafka"));
    all.addAll(List.of(properties));
    return PlanDraft.plan(
        new RunConfigReader(Lab.backends()).read(new ConfigSources(MINE, Map.of(), all)));
  }

  private static List<String> cells(PlannedRun run) {
    return run.trials().stream().flatMap(trial -> trial.cells().stream()).map(Cell::name).toList();
  }
}
