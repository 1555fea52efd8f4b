package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.TopicDescription;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Runs;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Heaps;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.PauseLog;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests clusters and baselines that run at the same time, and replica counts that share a cluster.
 */
@Tag("slow")
final class LatencyRunTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200)
          .warmUp(SHORT)
          .measured(SHORT)
          .resumeMax(Duration.ofSeconds(5))
          .lossRecords(0)
          .rounds(3)
          .build();

  @TempDir private Path directory;

  @Test
  void shouldPlanOneClusterForEachBackendSettingsAndRepetition() {
    Cell isr1 = cell("isr", 1, Map.of());
    Cell isr3 = cell("isr", 3, Map.of());
    Cell strict = cell("isr", 3, Map.of(Cell.MIN_IN_SYNC, "2"));
    Cell raft = cell("raft", 3, Map.of());

    Plan plan = Plans.of("test", 1, 2, LOAD_SPEC, List.of(isr1, isr3, strict, raft), null);

    assertThat(plan.steps()).filteredOn(Step.CellStep.class::isInstance).hasSize(8);
    List<Step.LoadStep> paired =
        plan.steps().stream()
            .filter(Step.LoadStep.class::isInstance)
            .map(Step.LoadStep.class::cast)
            .toList();
    assertThat(paired)
        .hasSize(2)
        .allSatisfy(
            step ->
                assertThat(new LatencyRun(plan, step).clusters())
                    .containsExactlyInAnyOrder(
                        List.of(isr3, isr1), List.of(strict), List.of(raft)));
    assertThat(paired)
        .extracting(step -> new LatencyRun(plan, step).clusters().get(0))
        .doesNotHaveDuplicates();
    assertThat(plan.steps())
        .as("released plans list their baselines; the load step measures them")
        .anyMatch(Step.BaselineStep.class::isInstance);
  }

  @Test
  void shouldShareJvmsBetweenFlushClassesOnlyUnderRulesThatDo() {
    Plan plan = Plans.of("test", 1, 1, LOAD_SPEC, bothFlushClasses("isr"), null);

    assertThat(new SharedClusters(Plans.withRules(plan, 6)).mixFlushClasses()).isTrue();
    assertThat(new SharedClusters(Plans.withRules(plan, 4)).mixFlushClasses()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "5000, 1800, 18, true",
    "5001, 1800, 18, false",
    "20000, 10, 18, true",
    "20001, 10, 18, false",
    "20000, 1800, 17, true",
    "20001, 10, 17, false"
  })
  void shouldPlanNoBaselineBesideAFastLongLoad(int rate, int seconds, int rules, boolean hasOne) {
    LoadSpec loadSpec =
        Loads.withMeasured(Loads.withRate(LOAD_SPEC, rate), Duration.ofSeconds(seconds));

    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(cell("isr", 3, Map.of())), null);

    assertThat(
            Plans.withRules(plan, rules).steps().stream()
                .anyMatch(Step.BaselineStep.class::isInstance))
        .isEqualTo(hasOne);
  }

  @Test
  void shouldPutEachFlushClassFirstEquallyOften() {
    assertThat(
            IntStream.range(0, 4)
                .mapToObj(fork -> StepOrder.loadStep(bothFlushClasses("isr"), fork).cell().flush()))
        .containsExactly(Flush.NONE, Flush.GROUP, Flush.GROUP, Flush.NONE);
  }

  @Test
  @Tag("thorough")
  void shouldMeasureEachFlushClassOnItsOwnClusterInTheSameJvms() throws Exception {
    Step step = StepOrder.loadStep(bothFlushClasses("isr"), 0);
    Plan plan = Plans.of("test", 1, 1, LOAD_SPEC, bothFlushClasses("isr"), null);
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      List<Cluster> started = new ArrayList<>();
      List<Long> pids = new ArrayList<>();
      lab.onStart(
          cluster -> {
            started.add(cluster);
            pids.add(cluster.pid(cluster.nodes().get(0)).orElseThrow());
          });
      TrialRunner runner = new TrialRunner(lab, directory, ClusterSpec::startingOften, this::raw);

      runner.run(plan.seed(), Trial.of(plan, step, 1).get(0));

      List<CellFinding> found = runner.findings().cells();
      assertThat(found).hasSize(2).extracting(CellFinding::failure).containsOnlyNulls();
      assertThat(pids).containsOnly(pids.get(0));
      assertThat(started)
          .extracting(cluster -> cluster.spec().settings().get("flush"))
          .containsExactlyInAnyOrder("none", "group");
      assertThat(found).extracting(one -> slices(one).set()).containsOnly(0);
      assertThat(found).extracting(one -> slices(one).cpu()).doesNotContainNull();
      assertThat(runner.findings().baselines())
          .hasSize(2)
          .filteredOn(one -> !String.valueOf(one.failure()).contains("could not sustain"))
          .allSatisfy(baseline -> assertThat(baseline.pacedOperations()).isEqualTo(60));
    }
  }

  @ParameterizedTest
  @CsvSource({",, 4, true", "true,, 0, true", ", true, 2, false"})
  @Tag("thorough")
  void shouldMeasureOnlyWhatItsScopeAsksFor(
      @Nullable Boolean skipsBaselines,
      @Nullable Boolean onlyLatency,
      int baselines,
      boolean hasCpuTime)
      throws Exception {
    Cell cell = new Cell("isr", 3, Flush.NONE, 64, Topology.PROCESSES, Map.of(), false);
    LoadScope scope =
        new LoadScope(
            List.of(cell.name()), 1, null, null, null, skipsBaselines, onlyLatency, null, null);
    Plan plan =
        Planner.plan(Plan.builder("test").loadSpec(LOAD_SPEC).cells(List.of(cell)).load(scope));
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      TrialRunner runner = new TrialRunner(lab, directory, ClusterSpec::startingOften, this::raw);

      runner.run(plan.seed(), Trial.of(plan, StepOrder.loadStep(List.of(cell), 0), 1).get(0));

      assertThat(runner.findings().baselines()).hasSize(baselines);
      assertThat(slices(runner.findings().cells().get(0)).cpu() != null).isEqualTo(hasCpuTime);
    }
  }

  @ParameterizedTest
  @CsvSource({", true", "1ms, false"})
  void shouldSettleALightLoadBesideOthersUnlessLinksAreDelayed(
      @Nullable String linkDelay, boolean isBeside) throws Exception {
    Cell cell = Repetitions.withCrashes(cell("isr", 2, Map.of()), false);
    // At this rate, a load is light unless an append takes 100 ms.
    LoadSpec loadSpec =
        LoadSpec.builder(1)
            .warmUp(Duration.ofSeconds(2))
            .measured(SHORT)
            .resumeMax(Duration.ofSeconds(5))
            .lossRecords(0)
            .linkDelay(linkDelay)
            .rounds(3)
            .build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(cell), null);
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      TrialContext context =
          new TrialContext(
              lab,
              directory,
              UnaryOperator.identity(),
              this::raw,
              1,
              new FindingsLog(),
              phase -> {});
      ClusterTarget target = new ClusterTarget(context, plan, List.of(cell), 0);
      try {
        target.start(0);

        assertThat(target.settlesBesideOthers()).isEqualTo(isBeside);
      } finally {
        target.close();
      }
    }
  }

  private static Slices slices(CellFinding found) {
    return Objects.requireNonNull(Objects.requireNonNull(found.load()).slices());
  }

  @Test
  void shouldRunBackendsOneAfterAnotherAndSaySoIfMemoryIsShort() throws Exception {
    List<Cell> cells =
        Stream.of("memory", "isr")
            .map(backend -> Repetitions.withCrashes(cell(backend, 1, Map.of()), false))
            .toList();
    Plan plan = Plans.of("test", 1, 1, LOAD_SPEC, cells, null);
    FindingsLog found = new FindingsLog();
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      new LatencyRun(plan, StepOrder.loadStep(cells, 0))
          .run(
              new TrialContext(
                  lab, directory, UnaryOperator.identity(), this::raw, 1, found, phase -> {}),
              new MemoryBudget(MemoryBudget.of(Fleet.NONE).kernels(), 150 << 20));
    }
    RunVerdict verdict = new RunVerdict();

    new LatencyExperiment().judge(new RunData(plan, found.snapshot(true), null), verdict);

    assertThat(found.cells).hasSize(2).extracting(one -> slices(one).set()).doesNotHaveDuplicates();
    assertThat(verdict.problems())
        .extracting(Problem::label)
        .containsExactly("not paired", "not paired");
  }

  private static List<Cell> bothFlushClasses(String backend) {
    Map<String, String> patient = Map.of("failureDetection", "3s");
    return Stream.of(Flush.NONE, Flush.GROUP)
        .map(flush -> new Cell(backend, 2, flush, 64, Topology.PROCESSES, patient, false))
        .toList();
  }

  @Test
  void shouldWarmOnceAndGiveEachCellOneFindingWithLoadAndCrashes() throws Exception {
    Map<String, String> settings =
        Map.of("memory.replication", "in-sync", "failureDetection", "100ms");

    List<CellFinding> found = run(cell("memory", 1, settings), cell("memory", 2, settings));

    assertThat(found).hasSize(2);
    WarmUpCurve curve = Objects.requireNonNull(found.get(0).load()).warmUp();
    Path stored = directory.resolve(cell("memory", 2, settings).name()).resolve("warm-up.json");
    assertThat(RunFiles.read(Files.readString(stored), WarmUpCurve.class).byStage())
        .isEqualTo(curve);
    for (CellFinding finding : found) {
      assertThat(finding.failure()).isNull();
      assertThat(finding.crash()).isNotNull();
      LoadFinding load = Objects.requireNonNull(finding.load());
      assertThat(load.p50().samples()).isEqualTo(60);
      assertThat(load.warmUp()).isNotNull().isSameAs(curve);
    }
  }

  @Test
  void shouldFailACellThatCommitsNothing() throws Exception {
    Cell refusing =
        Repetitions.withCrashes(cell("memory", 1, Map.of("record.bytes.max", "1KiB")), false);

    CellFinding finding = run(refusing).get(0);

    assertThat(finding.load()).isNull();
    assertThat(finding.failure())
        .contains("committed nothing", "the backend refused appends", "record.bytes.max");
  }

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  @Tag("thorough")
  void shouldPlaceTopicsTogetherWatchTheNodesAndFailWhenOneIsLost(String backend) throws Exception {
    Map<String, String> patient = Map.of("failureDetection", "3s");
    Cell cell = new Cell(backend, 3, Flush.NONE, 64, Topology.PROCESSES, patient, false);
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(CellCluster.spec(cell).startingOften());
        LogClient client = cluster.connect("load", Map.of())) {
      Topics.create(client, "wide", 3);
      Topics.createBeside(cluster, client, "narrow", 1, "wide");
      TopicDescription.Partition wide = client.describe("wide").get().partitions().get(0);
      assertThat(client.describe("narrow").get().partitions().get(0).replicas())
          .containsExactly(wide.replicas().get(0));

      Heaps.collect(cluster);
      assertThat(PauseLog.of(cluster, wide.replicas().get(0))).content().contains("System.gc()");

      try (TopicClients clients = new TopicClients(cluster, client, "wide", Layout.SINGLE, 64, 1);
          LoadTrial trial = new LoadTrial(cluster, clients, cell, LOAD_SPEC, 1)) {
        WarmUpCurve cold =
            new ClusterWarmUp(cluster, LOAD_SPEC.warmUpLimits(), List.of())
                .apply(trial.closedLoop());
        assertThat(cold.windows().get(0).compilationMs()).isPositive();

        cluster.kill(wide.replicas().get(2));
        String lost = "node " + wide.replicas().get(2) + " was lost under load";
        assertThatThrownBy(trial::latencyRound).hasMessageContaining(lost);
      }
    }
  }

  private static Cell cell(String backend, int replicas, Map<String, String> settings) {
    return new Cell(backend, replicas, Flush.NONE, 2_048, Topology.EMBEDDED, settings, true);
  }

  private List<CellFinding> run(Cell... cells) throws Exception {
    return Runs.of(
            Plans.of("test", 1, 1, LOAD_SPEC, List.of(cells), null),
            directory,
            this::raw,
            line -> {})
        .cells();
  }

  private Path raw(Step step, String name) throws IOException {
    return Files.createDirectories(directory.resolve(step.name())).resolve(name);
  }
}
