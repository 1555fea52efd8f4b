package io.rvi.bench.experiment.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.claims.FrozenClaims;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityEvent.Promise;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.TruncatedRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the verdicts of durability trials are derived from their findings, whether or not the
 * findings match theory.
 */
class DurabilityTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  @TempDir Path directory;

  private static Cell cell(String backend, Flush flush) {
    return new Cell(backend, 3, flush, 64, Topology.PROCESSES, Map.of(), false);
  }

  private static Plan plan() {
    List<Cell> cells = new ArrayList<>();
    for (Flush flush : List.of(Flush.NONE, Flush.GROUP)) {
      cells.add(cell("isr", flush));
      cells.add(cell("raft", flush));
    }
    DurabilityPlan durability =
        new DurabilityPlan(cells, List.of(DurabilityEvent.values()), 1, 100, null);
    return Planner.plan(Plan.builder("test").loadSpec(LOAD_SPEC).durability(durability));
  }

  private static DurabilityFinding found(
      Cell cell, DurabilityEvent event, long lost, long countedLost) {
    AckAudit audit =
        new AckAudit(
            200,
            lost,
            0,
            0,
            0,
            lost > 0 ? Map.of("LOST", lost, "DIVERGED", 5L) : Map.of(),
            List.of());
    DurabilityFinding.Trial trial =
        new DurabilityFinding.Trial(
            NODES,
            NODES,
            List.of("power-loss: down"),
            200,
            Map.of("n1", 200 - lost),
            true,
            true,
            500L,
            audit,
            countedLost,
            null,
            null,
            List.of(),
            null,
            Map.of(),
            null);
    return new DurabilityFinding(cell.name(), event, 0, 7, trial, null);
  }

  private static Findings findings(DurabilityFinding... durability) {
    return new Findings(
        List.of(), List.of(), List.of(), List.of(durability), List.of(), List.of(), true);
  }

  private static Claim claim(String id, DurabilityFinding... durability) {
    return FrozenClaims.of(new RunData(plan(), findings(durability), null)).claims().stream()
        .filter(claim -> claim.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static Status status(String id, DurabilityFinding... durability) {
    return claim(id, durability).status();
  }

  @Test
  void shouldPlanNoEventThatACellCannotHave() {
    assertThat(plan().steps())
        .noneMatch(step -> step.name().equals("durability-raft-n3-none-64-last-standing"))
        .noneMatch(step -> step.name().equals("durability-isr-n3-group-64-unclean-election"))
        .anyMatch(step -> step.name().equals("durability-isr-n3-none-64-unclean-election"))
        .hasSize(9 + 7 + 6 + 6);
  }

  @Test
  void shouldPromiseThatAnFsyncKeepsAll() {
    for (DurabilityEvent event : DurabilityEvent.values()) {
      if (event.takesPower()) {
        assertThat(event.promise(cell("raft", Flush.GROUP))).isEqualTo(Promise.KEPT);
        assertThat(event.promise(cell("isr", Flush.EACH))).isEqualTo(Promise.KEPT);
      }
    }
    assertThat(DurabilityEvent.ALL.promise(cell("isr", Flush.NONE))).isEqualTo(Promise.MAY_BE_LOST);
  }

  @Test
  void shouldPromiseOnePowerLossOnlyOfAnInSyncSetThatTrustsACrashedReplica() {
    DurabilityEvent event = DurabilityEvent.ACKER_WITH_LAGGARDS;

    assertThat(event.promise(cell("isr", Flush.NONE))).isEqualTo(Promise.KEPT);
    assertThat(event.promise(cell("raft", Flush.NONE))).isEqualTo(Promise.MAY_BE_LOST);
    assertThat(event.promise(cell("kafka", Flush.NONE))).isEqualTo(Promise.MAY_BE_LOST);
    assertThat(event.promise(cell("kafka", Flush.EACH))).isEqualTo(Promise.KEPT);
    assertThat(DurabilityEvent.LEADER.promise(cell("kafka", Flush.NONE))).isEqualTo(Promise.KEPT);
    assertThat(List.of("isr", "raft", "kafka"))
        .as("all meet the power loss at the same moments")
        .allMatch(backend -> WriteBacks.matter(cell(backend, Flush.NONE), event));
    assertThat(WriteBacks.matter(cell("raft", Flush.NONE), event, 0)).isTrue();
    assertThat(WriteBacks.matter(cell("isr", Flush.NONE), event, 0)).isFalse();
  }

  @Test
  void shouldPlanOnlyPowerLossesForKafkaAndSaySo() {
    PlannedRun run =
        PlanDraft.plan(
            new RunConfigReader(Lab.backends())
                .read(
                    new ConfigSources(
                        null, Map.of(), List.of("backend=kafka", "experiment=durability"))));

    assertThat(run.plan().steps().stream().map(step -> ((Step.DurabilityStep) step).event()))
        .hasSameElementsAs(
            Stream.of(DurabilityEvent.values()).filter(DurabilityEvent::takesPower).toList());
    assertThat(run.inputs().notes())
        .anyMatch(note -> note.startsWith("kafka skips unclean-election and truncation: "))
        .noneMatch(note -> note.startsWith("kafka skips flush="));
    assertThat(run.trials())
        .anyMatch(
            trial -> trial.description().contains("one follower is down, the other loses power"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 | 2 | one follower is down, the other loses power, and then the leader crashes",
        "3 | 3 | one follower loses power, and then the other replicas crash",
        "5 | 1 | 2 followers are down, another loses power, and then the other replicas crash",
        "5 | 4 | one follower is down, another loses power, and then the other replicas crash"
      })
  void shouldNameTheScenarioThatACellGets(int replicas, int minInSync, String scenario) {
    assertThat(
            Scenarios.describe(
                DurabilityEvent.ACKER_WITH_LAGGARDS, replicas, minInSync, new Rules(Plan.RULES)))
        .isEqualTo(scenario);
  }

  @Test
  void shouldNameNoOrderWhereTheFailuresRaced() {
    assertThat(Scenarios.describe(DurabilityEvent.ACKER_WITH_LAGGARDS, 3, 2, new Rules(12)))
        .endsWith("loses power, and the leader crashes at the same time");
  }

  @ParameterizedTest
  @CsvSource({"isr, 1, MAY_BE_LOST", "isr, 2, KEPT", "kafka, 2, MAY_BE_LOST"})
  void shouldPromiseALastPowerLossOnlyIfAnIntactReplicaStaysEligible(
      String backend, String minInSync, Promise promise) {
    Cell cell =
        new Cell(
            backend,
            3,
            Flush.NONE,
            64,
            Topology.PROCESSES,
            Map.of(Cell.MIN_IN_SYNC, minInSync),
            false);

    assertThat(DurabilityEvent.ACKER_LAST.promise(cell)).isEqualTo(promise);
  }

  @Test
  void shouldCallALossUnderAnFsyncABrokenPromise() {
    Findings findings = findings(found(cell("raft", Flush.GROUP), DurabilityEvent.ALL, 3, 3));

    DurabilityRow row = DurabilityRow.of(plan(), findings).get(0);

    assertThat(row.broken()).isEqualTo(1);
    assertThat(row.losing()).isEqualTo(1);
    assertThat(row.losingShareMax95()).isNull();
  }

  @Test
  void shouldNotCallALossThatWasAllowedBrokenAndBoundTheShareOfNone() {
    Findings findings =
        findings(
            found(cell("isr", Flush.NONE), DurabilityEvent.ALL, 100, 100),
            found(cell("raft", Flush.NONE), DurabilityEvent.ALL, 0, 0));

    List<DurabilityRow> rows = DurabilityRow.of(plan(), findings);

    assertThat(rows).allMatch(row -> row.broken() == 0);
    assertThat(rows.get(1).losingShareMax95()).isNotNull();
  }

  @Test
  void shouldJudgeAPowerLossOfAllByBothBackendsWithAndWithoutFsync() {
    DurabilityFinding isr = found(cell("isr", Flush.NONE), DurabilityEvent.ALL, 100, 100);
    DurabilityFinding raft = found(cell("raft", Flush.NONE), DurabilityEvent.ALL, 5, 5);
    DurabilityFinding kept = found(cell("isr", Flush.GROUP), DurabilityEvent.ALL, 0, 0);
    DurabilityFinding broken = found(cell("raft", Flush.GROUP), DurabilityEvent.ALL, 1, 1);

    assertThat(status("C12", isr, raft, kept)).isEqualTo(Status.CONFIRMED);
    assertThat(status("C12", isr, raft, kept, broken)).isEqualTo(Status.REFUTED);
    assertThat(status("C12", isr, raft)).isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldDecideNothingWhereTheTwoCountsDiffer() {
    DurabilityFinding unclean =
        found(cell("isr", Flush.NONE), DurabilityEvent.UNCLEAN_ELECTION, 100, 99);

    assertThat(status("C08", unclean)).isEqualTo(Status.INCONCLUSIVE);
    assertThat(
            status("C08", found(cell("isr", Flush.NONE), DurabilityEvent.UNCLEAN_ELECTION, 9, 9)))
        .isEqualTo(Status.CONFIRMED);
  }

  @ParameterizedTest
  @CsvSource({"C09, LAST_STANDING, isr", "C10, ACKER_WITH_LAGGARDS, raft", "C12, ALL, isr"})
  void shouldNotRefuteByAbsenceWhatOnlyCanHappen(String id, DurabilityEvent event, String backend) {
    DurabilityFinding none = found(cell(backend, Flush.NONE), event, 0, 0);
    DurabilityFinding group = found(cell(backend, Flush.GROUP), event, 0, 0);
    DurabilityFinding other = found(cell("raft", Flush.NONE), DurabilityEvent.ALL, 4, 4);

    assertThat(status(id, none, group, other)).isEqualTo(Status.INCONCLUSIVE);
  }

  @Test
  void shouldSayWhatTrialsWithoutALossUnderAnFsyncExclude() {
    DurabilityEvent event = DurabilityEvent.LAST_STANDING;
    DurabilityFinding none = found(cell("isr", Flush.NONE), event, 9, 9);
    DurabilityFinding group = found(cell("isr", Flush.GROUP), event, 0, 0);

    assertThat(claim("C09", none, group, group, group))
        .satisfies(claim -> assertThat(claim.status()).isEqualTo(Status.CONFIRMED))
        .satisfies(
            claim ->
                assertThat(claim.seen())
                    .contains("none lost with an fsync in 3 trials, which excludes more than 63"));
  }

  @Test
  void shouldNotCallSafeWhatFewTrialsDidNotLose() {
    DurabilityFinding follower = found(cell("isr", Flush.NONE), DurabilityEvent.FOLLOWER, 0, 0);
    DurabilityFinding leader = found(cell("isr", Flush.NONE), DurabilityEvent.LEADER, 0, 0);
    DurabilityFinding losing = found(cell("isr", Flush.NONE), DurabilityEvent.LEADER, 1, 1);
    DurabilityFinding[] many =
        Stream.of(follower, leader)
            .flatMap(one -> Collections.nCopies(15, one).stream())
            .toArray(DurabilityFinding[]::new);

    assertThat(status("C11", follower, leader)).isEqualTo(Status.INCONCLUSIVE);
    assertThat(status("C11", many)).isEqualTo(Status.CONFIRMED);
    assertThat(status("C11", follower, losing)).isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldReadWhatNodesSayTheyCut() {
    NodeLosses said = new NodeLosses();

    said.collect("ERROR d-0: in any words " + new TruncatedRecords(5, 7, true).field());
    said.collect(new TruncatedRecords(8, 9, false).field() + " and in others");
    said.collect("WARN d-0: [truncated=7..8 committed=false]");
    said.collect("INFO records 5 to 99 were read");

    assertThat(said.least()).isEqualTo(3);
    assertThat(said.most()).isEqualTo(5);
  }

  @Test
  void shouldNotAgreeWithNodesThatSayTheyCutFewerRecordsThanAreLost() {
    Cell cell = cell("isr", Flush.NONE);
    DurabilityFinding silent = found(cell, DurabilityEvent.UNCLEAN_ELECTION, 100, 100);

    assertThat(status("C08", saying(silent, 0, 100))).isEqualTo(Status.CONFIRMED);
    assertThat(status("C08", saying(silent, 0, 99))).isEqualTo(Status.INCONCLUSIVE);
    assertThat(status("C08", saying(silent, 101, 110))).isEqualTo(Status.INCONCLUSIVE);
  }

  /**
   * Returns a copy of the finding in which the nodes reported these lower and upper bounds on the
   * loss.
   */
  private static DurabilityFinding saying(DurabilityFinding found, long least, long most) {
    DurabilityFinding.Trial trial = Objects.requireNonNull(found.trial());
    DurabilityFinding.Trial said =
        new DurabilityFinding.Trial(
            trial.acknowledging(),
            trial.victims(),
            trial.proofs(),
            trial.acked(),
            trial.heldByVictims(),
            trial.servedWithoutRest(),
            trial.served(),
            trial.outageMs(),
            trial.audit(),
            trial.countedLost(),
            least,
            most,
            trial.remarks(),
            null,
            Map.of(),
            null);
    return new DurabilityFinding(
        found.cell(), found.event(), found.fork(), found.seed(), said, found.failure());
  }

  @Test
  void shouldCountAgainFromItsFileWhatIsNeitherServedNorOnADisk() throws IOException {
    AckLedger count = new AckLedger();
    count.acknowledged(0, 0);
    count.acknowledged(1, 1);
    Path file = directory.resolve("acked.csv");

    count.write(file);

    assertThat(count.lost()).isEqualTo(2);
    assertThat(AckFile.lostOf(file)).isEqualTo(2);
    Files.writeString(file, "sequence,served,on_disk\n0,true,false\n1,,true\n2,false,true\n");
    assertThat(AckFile.lostOf(file)).isEqualTo(1);
    Files.writeString(file, "sequence,served,on_disk\n0,true,false\n0,true,false\n");
    assertThatThrownBy(() -> AckFile.lostOf(file)).hasMessageContaining("malformed");
  }
}
