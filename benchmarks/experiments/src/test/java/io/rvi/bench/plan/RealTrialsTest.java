package io.rvi.bench.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.durability.DurabilityRun;
import io.rvi.bench.experiment.outage.OutageCluster;
import io.rvi.bench.experiment.slow.SlowRun;
import io.rvi.bench.experiment.tolerance.CrashTrial;
import io.rvi.bench.experiment.tolerance.LossTrial;
import io.rvi.bench.experiment.tolerance.Machines;
import io.rvi.bench.experiment.tolerance.StallTiming;
import io.rvi.bench.experiment.tolerance.Variants;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.finding.RawFiles;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.TrialContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that disk losses and outages take effect and match theory, using real processes of both
 * backends.
 */
@Tag("clusters")
@Tag("harness")
class RealTrialsTest {
  private static final Topology TOPOLOGY = Topology.PROCESSES;
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(20).build();

  @TempDir private Path directory;

  private static Cell cell(String backend, int minInSync) {
    return cell(backend, 3, minInSync);
  }

  private static Cell cell(String backend, int replicas, int minInSync) {
    Map<String, String> settings =
        minInSync > 1 ? Map.of(Cell.MIN_IN_SYNC, Integer.toString(minInSync)) : Map.of();
    return new Cell(backend, replicas, Flush.NONE, 128, TOPOLOGY, settings, true);
  }

  @ParameterizedTest
  @CsvSource({
    "isr, 2, 1, IN_TURN_LEADER_FIRST",
    "isr, 4, 2, AT_ONCE_WITH_LEADER",
    "raft, 2, 1, IN_TURN_FOLLOWERS_FIRST",
    "raft, 4, 1, AT_ONCE_WITH_LEADER",
    "raft, 5, 1, IN_TURN_LEADER_FIRST"
  })
  void shouldWriteOnAfterAsManyCrashesAsTheoryHas(
      String backend, int replicas, int minInSync, CrashVariant variant) throws Exception {
    Cell cell = cell(backend, replicas, minInSync);

    CrashFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(CellCluster.spec(cell))) {
      Path history = directory.resolve("history");
      CrashTrial.Result result =
          new CrashTrial(
                  new Machines(cluster, false), cell, LOAD_SPEC, variant, 5, StallTiming.EACH_KILL)
              .run(history);
      finding = result.finding();
    }

    assertThat(finding.writesResume())
        .as("%s", finding)
        .isEqualTo(Predictions.tolerance(cell).writesResume());
    assertThat(finding.audit().clean()).as("%s", finding).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "isr, 1, AT_ONCE_LEADER_FIRST",
    "isr, 1, AT_ONCE_LEADER_LAST",
    "isr, 2, IN_TURN_LEADER_LAST",
    "isr, 2, IN_TURN_LEADER_FIRST",
    "raft, 1, IN_TURN_LEADER_LAST",
    "raft, 1, IN_TURN_LEADER_FIRST"
  })
  void shouldLoseNoRecordBeforeTheoryDoes(String backend, int minInSync, LossVariant variant)
      throws Exception {
    Cell cell = cell(backend, minInSync);
    Tolerance theory = Predictions.tolerance(cell);

    LossFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(CellCluster.spec(cell))) {
      finding =
          new LossTrial(cluster, cell, LOAD_SPEC, variant, directory, 5)
              .run(Variants.revives(variant));
    }

    assertThat(finding.promiseBroken()).as("%s", finding).isFalse();
    assertThat(finding.permanentLoss()).as("%s", finding).isEqualTo(theory.permanentLoss());
    if (Variants.revives(variant)) {
      LossFinding.Revival revived = Objects.requireNonNull(finding.revived());
      assertThat(revived.served()).as("%s", revived).isTrue();
    }
    assertThat(finding.permanentLossFull()).isEqualTo(theory.permanentLossFull());
    if (Variants.triesLeftBehind(variant)) {
      LossFinding.Revival behind = Objects.requireNonNull(finding.leftBehind());
      assertThat(behind.served()).as("%s", behind).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"isr, ALL", "isr, ACK_SET", "raft, ALL", "raft, ACK_SET"})
  void shouldLoseNothingInAPowerLossThatWasAckedAfterAnFsync(String backend, DurabilityEvent event)
      throws Exception {
    Waits.assume(LoopVolume.unavailable(directory));
    Cell cell = new Cell(backend, 3, Flush.GROUP, 128, TOPOLOGY, Map.of(), true);
    RawFiles raw = (step, name) -> directory.resolve(name);

    DurabilityFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      Step.DurabilityStep step = new Step.DurabilityStep(cell, event, 0);
      Duration resumeMax = Duration.ofSeconds(20);
      DurabilityPlan plan = new DurabilityPlan(List.of(cell), List.of(event), 1, 100, null);
      finding = new DurabilityRun(context(lab, raw), step, plan, resumeMax).run();
    }

    assertThat(finding.failure()).isNull();
    DurabilityFinding.Trial trial = Objects.requireNonNull(finding.trial());
    assertThat(trial.acked()).isPositive();
    assertThat(trial.countedLost()).as("%s", trial).isZero();
    assertThat(trial.audit().clean()).as("%s", trial).isTrue();
    assertThat(trial.served()).as("%s", trial).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"isr", "raft"})
  void shouldMeasureOutagesOfKillsThatEndAndLoseNothing(String backend) throws Exception {
    Cell cell = cell(backend, 1);
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session =
            OutageCluster.start(
                lab,
                cell,
                UnaryOperator.identity(),
                200,
                Duration.ofSeconds(10),
                directory.resolve("history"),
                5)) {
      for (OutageEvent event : List.of(OutageEvent.LEADER_KILL, OutageEvent.FOLLOWER_KILL)) {
        OutageFinding.Trial trial = session.trial(event);
        assertThat(trial.voidBecause()).as("%s", trial).isNull();
        assertThat(Objects.requireNonNull(trial.gap()).ended()).as("%s", trial).isTrue();
      }
      assertThat(session.end().audit().clean()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"isr", "raft"})
  void shouldServeThroughASlowAPausedAndACutOffFollowerAndLoseNothing(String backend)
      throws Exception {
    Cell cell = cell(backend, 1);
    List<SlowLevel> levels =
        List.of(
            new SlowLevel(SlowLevel.Kind.DELAY, 20, 1),
            new SlowLevel(SlowLevel.Kind.PAUSES, 300, 1),
            new SlowLevel(SlowLevel.Kind.LINK_CUT, 4_000, 1));
    SlowPlan plan = new SlowPlan(List.of(cell), levels, Duration.ofSeconds(3), 1, 200);
    RawFiles raw = (step, name) -> directory.resolve(name);

    SlowFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      Step.SlowStep step = new Step.SlowStep(cell, 0, levels);
      SlowRun run = new SlowRun(context(lab, raw), step, plan, WarmUpLimits.fixed(Duration.ZERO));
      finding = SlowRun.run(List.of(run), MemoryBudget.of(Fleet.NONE), new Random(1)).get(0);
    }

    assertThat(finding.failure()).isNull();
    assertThat(Objects.requireNonNull(finding.audit()).clean()).as("%s", finding).isTrue();
    assertThat(finding.levels())
        .hasSize(3)
        .allMatch(level -> level.voidBecause() == null && level.settled().acked() > 0);
    assertThat(finding.levels().get(2).rolesDuring().leaderChanges())
        .as("%s", finding)
        .isLessThanOrEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"isr", "raft"})
  void shouldRecordUnderWhatConditionsALoadWasMeasured(String backend) throws Exception {
    Cell cell = new Cell(backend, 3, Flush.NONE, 128, TOPOLOGY, Map.of(), false);
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(200).warmUp(second).measured(second).resumeMax(second).build();
    Step.CellStep step = new Step.CellStep(cell, 0);

    CellFinding finding;
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      RawFiles raw = (of, name) -> directory.resolve(name);
      finding =
          new TrialRunner(lab, directory, UnaryOperator.identity(), raw).run(loadSpec, step, 5);
    }

    assertThat(finding.failure()).isNull();
    LoadConditions conditions =
        Objects.requireNonNull(Objects.requireNonNull(finding.load()).conditions());
    assertThat(conditions.measuredNs()).isGreaterThan(second.toNanos() / 2);
    assertThat(conditions.senderCores()).isBetween(1e-6, 1.0);
    assertThat(conditions.harnessCores()).isNotNull();
    assertThat(conditions.leaderMoves()).as("%s", conditions).isNotNull();
    assertThat(conditions.jvms())
        .extracting(JvmPauses::process)
        .containsExactly(JvmPauses.HARNESS, "n1", "n2", "n3");
    List<ProcessorUse> processors = Objects.requireNonNull(conditions.processors());
    assertThat(processors)
        .extracting(ProcessorUse::process)
        .containsExactly(JvmPauses.HARNESS, "n1", "n2", "n3");
    assertThat(processors).allMatch(use -> use.ranNs() > 0 && use.waitedNs() >= 0);
    double senderCores = Objects.requireNonNull(conditions.senderCores());
    assertThat(processors.get(0).ranNs())
        .as("the sender's thread, which has ended, among the harness's")
        .isGreaterThan((long) (senderCores * conditions.measuredNs()));
    for (JvmPauses jvm : conditions.jvms().subList(1, 4)) {
      String log = Files.readString(directory.resolve(jvm.process() + ".gc.log"));
      assertThat(JvmPauses.of(jvm.process(), log)).isEqualTo(jvm);
    }
  }

  private TrialContext context(Lab lab, RawFiles raw) {
    return new TrialContext(
        lab, directory, UnaryOperator.identity(), raw, 5, new FindingsLog(), phase -> {});
  }
}
