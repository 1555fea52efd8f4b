package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Preset;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which designs run if the user says nothing about fsync, or only that it is wanted. */
@Tag("slow")
final class DefaultDesignsTest {
  private static final Pattern DESIGN = Pattern.compile("\\w+-n\\d-(?:none|group|each)");

  private static List<Cell> timed(String... properties) {
    return PlanDraft.plan(
            new RunConfigReader(Lab.backends())
                .read(new ConfigSources(null, Map.of(), List.of(properties))))
        .trials()
        .stream()
        .filter(trial -> !trial.experiment().equals("durability"))
        .flatMap(trial -> trial.cells().stream())
        .toList();
  }

  private static List<String> planned(String arguments) {
    Typed plan = Typed.rvi(("plan " + arguments).split(" ", -1));
    assertThat(plan.code()).as(plan.err()).isZero();
    return DESIGN.matcher(plan.out()).results().map(MatchResult::group).distinct().toList();
  }

  @ParameterizedTest
  @EnumSource(Preset.class)
  void shouldTimeRaftOnlyWithFsyncInEveryPreset(Preset preset) {
    assertThat(timed("preset=" + preset.label()))
        .filteredOn(cell -> cell.backend().equals("raft"))
        .map(Cell::flush)
        .containsOnly(Flush.GROUP);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seed=1                  | isr-n3-group raft-n3-group isr-n3-none
          backend=raft,kafka      | raft-n3-group kafka-n3-group kafka-n3-none
          backend=raft,mysql      | raft-n3-group mysql-n3-none
          flush=none              | isr-n3-none raft-n3-none
          flush=group,none        | isr-n3-group raft-n3-group isr-n3-none raft-n3-none
          deployments=every       | isr-n3-group raft-n3-group isr-n3-none raft-n3-none
          deployments=isr/none    | raft-n3-group isr-n3-none
          """)
  void shouldChooseTheSameDesignsInARunAndUnderJmh(String key, String designs) {
    List<String> expected = List.of(designs.split(" ", -1));

    assertThat(timed("preset=brief", "replicas=3", key))
        .map(cell -> cell.name().replace("-1024", ""))
        .hasSameElementsAs(expected);
    assertThat(planned("LatencyByReplicas -p " + key.replace("seed", "seconds")))
        .hasSameElementsAs(expected);
  }

  @Test
  void shouldGiveEveryOtherBenchmarkFsync() {
    assertThat(planned("jmh . -e LatencyByReplicas")).containsOnly("isr-n3-group", "raft-n3-group");
  }

  @Test
  void shouldSyncEachRequestOnlyWithoutGroupCommit() {
    assertThat(timed("backend=raft,kafka", "flush=group", "replicas=3"))
        .map(cell -> cell.name() + " " + CellCluster.spec(cell).settings().get("flush"))
        .containsOnly("raft-n3-group-1024 group", "kafka-n3-group-1024 each");
  }
}
