package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.Trial;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the published presets measure. */
@Tag("slow")
final class StandardPlanTest {
  private static final List<String> DESIGNS =
      List.of("isr-n3-group-1024", "isr-n3-m2-group-1024", "raft-n3-group-1024");

  private static PlannedRun run(String... properties) {
    return PlanDraft.plan(
        new RunConfigReader(Lab.backends())
            .read(new ConfigSources(null, Map.of(), List.of(properties))));
  }

  private static Plan planned(String... properties) {
    return run(properties).plan();
  }

  private static List<String> names(List<Cell> cells) {
    return cells.stream().map(Cell::name).toList();
  }

  private static List<String> outageCells(Plan plan, OutageEvent event) {
    return plan.steps().stream()
        .flatMap(
            step ->
                step instanceof Step.OutageStep own
                    ? own.events().stream().filter(event::equals).map(one -> own.cell().name())
                    : Stream.empty())
        .toList();
  }

  @Test
  void shouldGiveTheThreeDesignsEveryFurtherExperiment() {
    Plan plan = planned("preset=standard", "durabilityEvents=all");

    assertThat(names(Objects.requireNonNull(plan.slow()).cells())).isEqualTo(DESIGNS);
    assertThat(names(Objects.requireNonNull(plan.rate()).cells())).isEqualTo(DESIGNS);
    assertThat(names(Objects.requireNonNull(plan.durability()).cells()))
        .containsAll(DESIGNS)
        .contains("isr-n3-m2-none-1024", "raft-n3-none-1024");
    List<String> restarts = outageCells(plan, OutageEvent.ROLLING_RESTART);
    assertThat(restarts).hasSameElementsAs(DESIGNS);
    assertThat(LoadFigures.hasInterval(restarts.size() / DESIGNS.size(), 2)).isTrue();
    assertThat(DecisionTables.isPreview(plan)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"NONE", "LEADER_KILL", "FOLLOWER_KILL", "ROLLING_RESTART"})
  void shouldGiveEachMinorOutageEventFiveTrials(OutageEvent event) {
    List<String> trials = outageCells(planned("preset=standard"), event);

    assertThat(trials).filteredOn("isr-n3-group-1024"::equals).hasSize(5);
    assertThat(trials).isSubsetOf("isr-n3-group-1024", "raft-n3-group-1024");
    assertThat(outageCells(planned("preset=standard", "outageEvents=none"), event)).isEmpty();
  }

  @Test
  void shouldNotPlanToStopAnExternalZooKeeper() {
    PlannedRun run = run("preset=standard", "zookeeper=127.0.0.1:1");

    assertThat(outageCells(run.plan(), OutageEvent.ZOOKEEPER_QUORUM_LOST)).isEmpty();
    assertThat(outageCells(run.plan(), OutageEvent.CONTROLLER_KILL)).hasSize(5);
    assertThat(run.inputs().notes())
        .anyMatch(note -> note.contains("does not stop an external ZooKeeper"));
  }

  @Test
  void shouldHaltNodesAfterTheLoadsOnlyWhereBriefRunsInOneJvm() {
    assertThat(run("preset=brief").trials())
        .map(Trial::name)
        .containsExactly("latency-isr-raft", "crashes");
    for (String key : List.of("topology=processes", "experiment=tolerance")) {
      assertThat(run("preset=brief", key).trials())
          .as(key)
          .filteredOn(trial -> trial.task().isEarly())
          .hasSize(key.startsWith("topology") ? 12 : 8);
    }
  }

  @Test
  void shouldLoadButNotCrashTheCellsWithoutFsyncOfThePlainRun() {
    PlannedRun run = run();

    assertThat(Objects.requireNonNull(run.plan().load()).cells()).contains("isr-n3-none-1024");
    assertThat(run.trials())
        .filteredOn(trial -> trial.step() instanceof Step.CellStep)
        .map(Trial::name)
        .hasSize(8)
        .allMatch(name -> name.endsWith("-group-1024"));
    assertThat(planned("flush=none,group", "latencyInOneJvm=true").cells()).allMatch(Cell::crashes);
  }

  @Test
  void shouldGiveEveryOutageClusterItsOwnNumber() {
    assertThat(planned("preset=standard").steps())
        .filteredOn(Step.OutageStep.class::isInstance)
        .map(step -> step.name() + "/" + step.fork())
        .contains("outage-raft-n3-group-1024/3")
        .doesNotHaveDuplicates();
  }

  @Test
  void shouldSkipPowerLossWithoutLoopDevicesUnlessItWasAskedFor() {
    // Not even root can create a disk image under /proc.
    String work = "work=/proc/rvi";
    PlannedRun preset = run("preset=standard", work);

    assertThat(preset.plan().durability()).isNull();
    assertThat(preset.inputs().notes())
        .anyMatch(note -> note.startsWith("durability skips power loss"));
    assertThat(preset.needVolumes()).isEmpty();
    assertThat(run("preset=standard", "experiment=durability", work).needVolumes())
        .containsExactly("durability");
  }

  @Test
  void shouldMatchWindowsOnlyIfTheSlowExperimentWasAskedFor() {
    assertThat(planned("preset=standard").extras())
        .noneMatch(trial -> trial.experiment().equals("slow"));
    assertThat(planned("preset=standard", "experiment=slow").extras())
        .anyMatch(trial -> trial.experiment().equals("slow"));
  }

  @Test
  void shouldJudgeARateSweepByItsOwnClusters() {
    assertThat(Objects.requireNonNull(planned("preset=standard").rate()).clusters()).isEqualTo(5);
    assertThat(DecisionTables.isPreview(planned("experiment=rate", "repetitions=4"))).isTrue();
    assertThat(DecisionTables.isPreview(planned("experiment=rate", "repetitions=5"))).isFalse();
  }

  @Test
  void shouldSweepEachBackendInTheFlushClassOfItsDeployment() {
    Plan plan = planned("experiment=rate", "flush=none,group", "deployments=raft/group");

    assertThat(Objects.requireNonNull(plan.rate()).cells())
        .map(Cell::name)
        .containsExactly("isr-n3-none-1024", "raft-n3-group-1024");
  }

  @Test
  void shouldHeadTheExpectedFiguresOnlyIfThereAreAny() {
    assertThat(Typed.rvi("plan", "--preset", "smoke", "--verbose").out())
        .contains("\nExpected:\n  ");
    assertThat(Typed.rvi("plan", "--preset", "three-zones", "--verbose").out())
        .contains("steps")
        .doesNotContain("Expected:");
  }

  private static List<String> sweeps(PlannedRun run) {
    return run.trials().stream()
        .filter(one -> one.experiment().equals("rate"))
        .map(Trial::description)
        .toList();
  }

  @Test
  void shouldSweepRatesInTheJvmsOfEachLatencyRepetition() {
    PlannedRun run = run("preset=standard");

    assertThat(sweeps(run)).isEmpty();
    assertThat(run.trials())
        .filteredOn(trial -> trial.step() instanceof Step.LoadStep)
        .hasSize(5)
        .allSatisfy(
            trial ->
                DESIGNS.forEach(
                    cell -> assertThat(trial.description()).containsOnlyOnce("then rate-" + cell)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "saturation=0s",
        "linkDelay=1ms",
        "partitions=2",
        "rateReplicas=7",
        "topology=embedded"
      })
  void shouldSweepOnFreshClustersIfThoseJvmsDoNotSuit(String property) {
    assertThat(sweeps(run("preset=standard", "experiment=latency,rate", property)))
        .hasSize(5 * DESIGNS.size());
  }

  @Test
  void shouldKeepTheConfiguredDesignBesideThoseOfMinInSync() {
    Plan plan = planned("experiment=tolerance,slow", "replicas=3", "minInSync=2");

    assertThat(names(Objects.requireNonNull(plan.slow()).cells())).isEqualTo(DESIGNS);
  }

  @Test
  void shouldCrashEveryFlushClassAndTheFirstInEveryRepetition() {
    Plan plan =
        planned(
            "experiment=tolerance",
            "backend=raft",
            "replicas=3",
            "flush=group,none",
            "repetitions=2");

    assertThat(plan.steps())
        .map(step -> step.name() + "/" + step.fork())
        .containsExactlyInAnyOrder(
            "raft-n3-group-1024/0", "raft-n3-group-1024/1", "raft-n3-none-1024/0");
  }

  @Test
  void shouldShareJvmsBetweenFlushClassesOnlyOfItsOwnNodes() {
    Plan plan =
        planned(
            "experiment=latency",
            "backend=raft,etcd",
            "replicas=3",
            "flush=none,group",
            "topology=processes");

    assertThat(plan.cells().stream().map(new SharedClusters(plan)::clusterOf).distinct())
        .map(Cell::backend)
        .containsExactlyInAnyOrder("raft", "etcd", "etcd");
    assertThat(
            plan.cells().stream()
                .map(new SharedClusters(Plans.withRules(plan, 7))::clusterOf)
                .distinct())
        .hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"NONE", "LEADER_KILL", "FOLLOWER_KILL", "LEADER_PAUSED", "LEADER_ISOLATED"})
  void shouldKeepTheReleasedEventsOfPresetReference(OutageEvent event) {
    assertThat(outageCells(planned("preset=reference"), event))
        .contains("isr-n3-group-1024", "raft-n3-group-1024", "kafka-n3-group-1024");
  }

  @Test
  void shouldKillKafkaAtMinIsrTwoInPresetReference() {
    Plan plan = planned("preset=reference");

    assertThat(names(plan.cells())).contains("kafka-n3-m2-group-1024");
    assertThat(outageCells(plan, OutageEvent.FOLLOWER_KILL)).contains("kafka-n3-m2-group-1024");
    assertThat(DecisionTables.isPreview(plan)).isFalse();
  }
}
