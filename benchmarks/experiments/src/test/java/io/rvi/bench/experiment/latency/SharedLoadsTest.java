package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Heaps;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests loads on nodes that share one server JVM. */
@Tag("slow")
final class SharedLoadsTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Map<String, String> PATIENT =
      Map.of("failureDetection", "5s", "request.deadline", "60s");
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).warmUp(SHORT).measured(SHORT).lossRecords(0).rounds(3).build();

  @TempDir private Path directory;

  @Test
  void shouldPairEveryDesignOfABackendInOneJvm() throws Exception {
    List<Cell> cells = List.of(cell(2, Flush.NONE), cell(1, Flush.NONE), cell(1, Flush.GROUP));
    Workload spread =
        new Workload(Workload.Kind.APPEND, Workload.Rhythm.CONSTANT, new Workload.Layout(2, 1, 0));
    Plan plan = plan(LOAD_SPEC.toBuilder().workload(spread).build(), cells, scope(cells));
    List<Integer> sizes = new ArrayList<>();
    Set<Long> pids = new HashSet<>();

    List<LoadFinding> loads;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      lab.onStart(
          cluster -> {
            sizes.add(cluster.nodes().size());
            cluster.nodes().forEach(node -> pids.add(cluster.pid(node).orElseThrow()));
          });
      loads = run(lab, plan);
    }

    assertThat(sizes).containsExactly(2, 1, 1);
    assertThat(pids).hasSize(1);
    assertThat(loads).hasSize(3);
    for (LoadFinding load : loads) {
      assertThat(Objects.requireNonNull(load.slices()).set()).isZero();
      assertThat(Objects.requireNonNull(load.conditions()).jvms())
          .extracting(JvmPauses::process)
          .containsExactly(JvmPauses.HARNESS, JvmPauses.SHARED);
    }
  }

  @Test
  void shouldKeepProcessesForFaultsAndForLongTurns() {
    List<Cell> cells = List.of(cell(3, Flush.NONE));
    LoadSpec longTurns = LOAD_SPEC.toBuilder().measured(Duration.ofSeconds(7)).build();

    assertThat(CellCluster.spec(cells.get(0)).topology()).isEqualTo(Topology.PROCESSES);
    assertThat(new SharedClusters(plan(LOAD_SPEC, cells, scope(cells))))
        .matches(sharing -> sharing.hasOneServerJvm(cells.get(0)));
    assertThat(new SharedClusters(plan(longTurns, cells, scope(cells))))
        .matches(sharing -> !sharing.hasOneServerJvm(cells.get(0)));
  }

  /** A limit that is met cannot be known in so few turns, whereas a missed one is known at once. */
  @Test
  @Tag("thorough")
  void shouldSpendTheExtraTimeOnlyOnAnUndecidedP99() throws Exception {
    assertThat(appendsMeasured(Duration.ofMinutes(1))).isEqualTo(60 + 4 * 20);
    assertThat(appendsMeasured(Duration.ofNanos(1))).isEqualTo(60);
  }

  private long appendsMeasured(Duration limit) throws Exception {
    List<Cell> cells = List.of(cell(1, Flush.NONE));
    LoadScope.UntilDecided extra = new LoadScope.UntilDecided(limit, Duration.ofMillis(400));
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      return run(lab, plan(LOAD_SPEC, cells, scope(cells).untilDecided(extra)))
          .get(0)
          .p50()
          .samples();
    }
  }

  @Test
  @Tag("thorough")
  void shouldRepeatATurnWithACollectionAndMarkTheTailIfThatFails() throws Exception {
    Cell cell = cell(1, Flush.NONE);
    LoadSpec oneTurn = LoadSpec.builder(10).measured(Duration.ofSeconds(3)).rounds(1).build();
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(CellCluster.spec(cell).startingOften().sharingJvm(1));
        LogClient client = cluster.connect("load", Map.of())) {
      Topics.create(client, "topic", 1);
      try (TopicClients clients =
              new TopicClients(cluster, client, "topic", Workload.Layout.SINGLE, 64, 1);
          LoadTrial trial = new LoadTrial(cluster, clients, cell, oneTurn, 1)) {
        roundWhileCollecting(trial, cluster);
        // Steal time can cause further attempts.
        assertThat(trial.sent()).isGreaterThanOrEqualTo(3 * 30);

        Step step = new Step.CellStep(cell, 0);
        WarmUpCurve warm = new WarmUpCurve(List.of(), true);
        LoadFinding load = trial.finish(this::raw, step, "load", name -> raw(step, name), warm);
        assertThat(load.p50().samples()).isEqualTo(30);
        assertThat(load.marks(load.p99())).contains(Mark.JVM_PAUSES);
      }
    }
  }

  private static void roundWhileCollecting(LoadTrial trial, Cluster cluster) throws Exception {
    AtomicBoolean hasEnded = new AtomicBoolean();
    CompletableFuture<Void> collector =
        CompletableFuture.runAsync(
            () -> {
              while (!hasEnded.get()) {
                Heaps.collect(cluster);
              }
            });
    try {
      trial.latencyRound();
    } finally {
      hasEnded.set(true);
      collector.get();
    }
  }

  private List<LoadFinding> run(Lab lab, Plan plan) throws InterruptedException {
    TrialRunner runner = new TrialRunner(lab, directory, ClusterSpec::startingOften, this::raw);
    runner.run(plan.seed(), Trial.of(plan, StepOrder.loadStep(plan.cells(), 0), 1).get(0));
    assertThat(runner.findings().cells()).extracting(CellFinding::failure).containsOnlyNulls();
    return runner.findings().cells().stream()
        .map(found -> Objects.requireNonNull(found.load()))
        .toList();
  }

  private static LoadScope.Builder scope(List<Cell> cells) {
    return LoadScope.builder(cells.stream().map(Cell::name).toList(), 1)
        .onlyLatency()
        .skipsBaselines();
  }

  private static Plan plan(LoadSpec loadSpec, List<Cell> cells, LoadScope.Builder scope) {
    return Planner.plan(Plan.builder("test").loadSpec(loadSpec).cells(cells).load(scope.build()));
  }

  private static Cell cell(int replicas, Flush flush) {
    return new Cell("isr", replicas, flush, 64, Topology.SHARED, PATIENT, false);
  }

  private Path raw(Step step, String name) throws IOException {
    return Files.createDirectories(directory.resolve(step.name())).resolve(name);
  }
}
