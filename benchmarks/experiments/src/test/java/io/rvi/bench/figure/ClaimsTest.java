package io.rvi.bench.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.claims.FrozenClaims;
import io.rvi.bench.experiment.outage.OutageRow;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.LossVariant;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.spi.ReplicationProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each claim is confirmed or refuted according to the findings. */
class ClaimsTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(50).build();
  private static final AckAudit CLEAN = new AckAudit(100, 0, 0, 0, 0, Map.of(), List.of());
  private static final AckAudit LOSING =
      new AckAudit(100, 3, 0, 0, 0, Map.of("LOST", 3L), List.of());
  private static final OutcomeCounts COUNTS = new OutcomeCounts(Map.of());
  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  private static Cell cell(String replication) {
    return cell(3, Map.of("memory.replication", replication));
  }

  private static Cell cell(int replicas, Map<String, String> settings) {
    int recordBytes = settings.containsValue("in-sync") ? 64 : 128;
    return new Cell("memory", replicas, Flush.NONE, recordBytes, Topology.EMBEDDED, settings, true);
  }

  private static Plan plan(Cell... cells) {
    List<OutagePlan.Scope> scopes =
        List.of(cells).stream().map(cell -> new OutagePlan.Scope(cell, 1, 10, null)).toList();
    return Plans.of("test", 1, 1, LOAD_SPEC, List.of(cells), new OutagePlan(scopes, 200, null));
  }

  /**
   * Returns a disk-loss trial of three replicas. Each argument is the number of lost disks at which
   * records start to go missing. The first is for records that only the minimum number of replicas
   * acknowledged, and the second is for records that all replicas had.
   */
  private static LossFinding losses(int lostLeastFrom, int lostFullFrom) {
    return losses(lostLeastFrom, lostFullFrom, 2);
  }

  /** Returns a disk-loss trial of three replicas that ends after {@code last} losses. */
  private static LossFinding losses(int lostLeastFrom, int lostFullFrom, int last) {
    List<LossFinding.Stage> stages = new ArrayList<>();
    for (int losses = 0; losses <= last; losses++) {
      stages.add(
          new LossFinding.Stage(
              losses,
              NODES.subList(losses, 3),
              losses >= lostFullFrom ? 50 : 0,
              losses >= lostLeastFrom ? 50 : 0));
    }
    return new LossFinding(
        1,
        LossVariant.AT_ONCE_LEADER_FIRST,
        NODES.subList(0, 1),
        NODES.subList(1, 3),
        NODES,
        50,
        50,
        stages,
        List.of(),
        null,
        null);
  }

  private static CrashFinding crashes(int resumed, AckAudit audit) {
    List<CrashFinding.Kill> kills = new ArrayList<>();
    for (int down = 1; down <= 3; down++) {
      kills.add(
          new CrashFinding.Kill(
              NODES.get(down - 1), down == 1, down, down * 1_000L, down <= resumed, null, "down"));
    }
    return new CrashFinding(
        kills,
        audit,
        COUNTS,
        10,
        CrashVariant.IN_TURN_LEADER_FIRST,
        1L,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static Findings found(Cell cell, CrashFinding crash, LossFinding loss) {
    return found(repeated(1, cell, crash, loss));
  }

  private static Stream<CellFinding> repeated(
      int times, Cell cell, CrashFinding crash, LossFinding loss) {
    return IntStream.range(0, times)
        .mapToObj(fork -> new CellFinding(cell.name(), fork, null, crash, loss, null));
  }

  private static Findings found(Stream<CellFinding> cells) {
    return new Findings(cells.toList(), List.of(), List.of(), true);
  }

  private static OutageFinding outages(
      Cell cell, OutageEvent event, long lengthMs, AckAudit audit) {
    List<OutageFinding.Trial> trials = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      long atNs = 1_000_000_000L * i;
      trials.add(
          new OutageFinding.Trial(
              event,
              event.label(),
              "landed",
              null,
              i % 2 == 0,
              new OutageFinding.Times(atNs, atNs, atNs, atNs, null, null, null),
              new OutageFinding.Gap(
                  atNs, atNs + (lengthMs + i) * 1_000_000, true, 1_000, null, null),
              null));
    }
    return new OutageFinding(cell.name(), 0, 1, 600, trials, audit, COUNTS, null);
  }

  /** Returns a copy of the finding in which writes did not resume before the fault was healed. */
  private static OutageFinding unended(OutageFinding one) {
    List<OutageFinding.Trial> trials = new ArrayList<>();
    for (OutageFinding.Trial trial : one.trials()) {
      OutageFinding.Gap gap = Objects.requireNonNull(trial.gap());
      trials.add(
          new OutageFinding.Trial(
              trial.event(),
              trial.what(),
              trial.proof(),
              null,
              false,
              trial.times(),
              new OutageFinding.Gap(gap.fromNs(), gap.toNs(), false, gap.bandNs(), null, null),
              null));
    }
    return new OutageFinding(
        one.cell(), 0, 1, one.detectionMs(), trials, one.audit(), one.counts(), null);
  }

  /** Returns a copy of the first finding with the trials of the second finding added. */
  private static OutageFinding with(OutageFinding one, OutageFinding other) {
    return new OutageFinding(
        one.cell(),
        one.fork(),
        one.seed(),
        one.detectionMs(),
        Stream.concat(one.trials().stream(), other.trials().stream()).toList(),
        one.audit(),
        one.counts(),
        null);
  }

  private static Findings found(OutageFinding... outages) {
    return new Findings(List.of(), List.of(), List.of(outages), true);
  }

  private static Claim claim(Claims claims, String id) {
    return claims.claims().stream()
        .filter(claim -> claim.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static Status status(Claims claims, String id) {
    return claim(claims, id).status();
  }

  @Test
  void shouldHaveEveryClaimWithItsTextAndSayWhyItWasNotRun() {
    Claims claims = FrozenClaims.of(new RunData(plan(cell("in-sync")), found(Stream.of()), null));

    assertThat(claims.claims())
        .extracting(Claim::id)
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 40)
                .mapToObj(number -> String.format(Locale.ROOT, "C%02d", number))
                .toList());
    assertThat(claims.claims())
        .allSatisfy(claim -> assertThat(claim.claim()).isNotBlank())
        .allSatisfy(claim -> assertThat(claim.seen()).isNotBlank())
        .allSatisfy(claim -> assertThat(claim.status()).isEqualTo(Status.NOT_RUN));
  }

  @Test
  void shouldConfirmWhatThirtyTrialsOfEachProtocolShow() {
    Cell set = cell("in-sync");
    Cell majority = cell("majority");
    Stream<CellFinding> ofSet = repeated(30, set, crashes(2, CLEAN), losses(1, 3));
    Stream<CellFinding> ofMajority = repeated(30, majority, crashes(1, CLEAN), losses(2, 3));

    Claims claims =
        FrozenClaims.of(
            new RunData(plan(set, majority), found(Stream.concat(ofSet, ofMajority)), null));

    assertThat(status(claims, "C01")).isEqualTo(Status.CONFIRMED);
    assertThat(status(claims, "C03")).isEqualTo(Status.CONFIRMED);
    assertThat(status(claims, "C04")).isEqualTo(Status.CONFIRMED);
    assertThat(status(claims, "C06")).isEqualTo(Status.CONFIRMED);
    assertThat(claim(claims, "C06").trials()).isEqualTo(60);
    assertThat(status(claims, "C33")).isEqualTo(Status.NOT_RUN);
    assertThat(status(claims, "C19")).isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldSayOfOneProtocolNothingAboutBoth() {
    Cell set = cell("in-sync");

    Claims claims =
        FrozenClaims.of(
            new RunData(
                plan(set), found(repeated(30, set, crashes(2, CLEAN), losses(1, 3))), null));

    assertThat(status(claims, "C06")).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim(claims, "C06").seen()).contains("no trial of a majority");
    assertThat(status(claims, "C04")).isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldCountOnlyTrialsThatCouldHaveContradictedAndSayWhatTheyExclude() {
    Cell cell = cell("in-sync");
    Cell alone = cell(1, Map.of("memory.replication", "in-sync"));
    Stream<CellFinding> whole = repeated(2, cell, crashes(2, CLEAN), losses(1, 3));
    Stream<CellFinding> early = repeated(2, cell, crashes(2, CLEAN), losses(1, 3, 0));
    Stream<CellFinding> single = repeated(5, alone, crashes(0, CLEAN), losses(1, 1, 0));

    Claim claim =
        claim(
            FrozenClaims.of(
                new RunData(
                    plan(cell, alone),
                    found(Stream.of(whole, early, single).flatMap(some -> some)),
                    null)),
            "C01");

    assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim.trials()).isEqualTo(2);
    assertThat(claim.seen())
        .startsWith("not contradicted in 2 trials, which excludes more than 77.6 %")
        .contains("memory-n3-none-64: L_full 2 (2 trials)");
  }

  @Test
  void shouldNotRefuteLossesByWhatACrashDid() {
    Cell cell = cell("in-sync");

    Claims claims =
        FrozenClaims.of(
            new RunData(plan(cell), found(cell, crashes(2, LOSING), losses(1, 3)), null));

    assertThat(status(claims, "C01")).isEqualTo(Status.INCONCLUSIVE);
  }

  @Test
  void shouldCompareASetAndAMajorityRepetitionByRepetition() {
    Cell set =
        new Cell(
            "isr", 3, Flush.NONE, 128, Topology.EMBEDDED, Map.of("min.insync.replicas", "2"), true);
    Cell majority = cell("majority");
    Plan plan = plan(set, majority);
    List<CellFinding> equal =
        Stream.concat(
                repeated(2, set, crashes(1, CLEAN), losses(2, 3)),
                repeated(2, majority, crashes(1, CLEAN), losses(2, 3)))
            .toList();
    Stream<CellFinding> unequal =
        Stream.concat(
            Stream.of(equal.get(0), equal.get(2)),
            Stream.concat(
                repeated(1, set, crashes(2, CLEAN), losses(2, 3)),
                repeated(1, majority, crashes(1, CLEAN), losses(2, 3))));

    assertThat(claim(FrozenClaims.of(new RunData(plan, found(equal.stream()), null)), "C05").seen())
        .startsWith("not contradicted in 2 trials")
        .endsWith("n=3: W 1 and L 1 beside W 1 and L 1");
    assertThat(status(FrozenClaims.of(new RunData(plan, found(unequal), null)), "C05"))
        .isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldRefuteWhereMoreIsLostOrLessResumesThanPromised() {
    Cell cell = cell("in-sync");

    Claims claims =
        FrozenClaims.of(
            new RunData(plan(cell), found(cell, crashes(1, CLEAN), losses(1, 2)), null));

    assertThat(status(claims, "C01")).isEqualTo(Status.REFUTED);
    assertThat(status(claims, "C06")).isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldRefuteAMajorityThatToleratesMoreThanPromised() {
    Cell cell = cell("majority");

    Claims claims =
        FrozenClaims.of(
            new RunData(plan(cell), found(cell, crashes(2, CLEAN), losses(2, 3)), null));

    assertThat(status(claims, "C04")).isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldJudgeOutagesByTheirTimesAndTheCheckersVerdict() {
    // given failovers of both backends that take between one and two detection times
    Cell set = cell("in-sync");
    Cell majority = cell("majority");
    Plan plan = plan(set, majority);
    Findings findings =
        new Findings(
            List.of(),
            List.of(),
            List.of(
                outages(set, OutageEvent.LEADER_KILL, 700, CLEAN),
                outages(majority, OutageEvent.LEADER_KILL, 650, CLEAN),
                outages(majority, OutageEvent.LEADER_PAUSED, 650, LOSING)),
            true);

    // when
    Claims claims = FrozenClaims.of(new RunData(plan, findings, null));

    // then
    assertThat(status(claims, "C33")).isEqualTo(Status.CONFIRMED);
    assertThat(status(claims, "C34")).isEqualTo(Status.CONFIRMED);
    assertThat(status(claims, "C13")).isEqualTo(Status.REFUTED);
    assertThat(status(claims, "C14")).isEqualTo(Status.NOT_RUN);
    assertThat(status(claims, "C37")).isNotEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldNotHoldAgainstALeaderCutOffWhatSomethingElseMayHaveLost() {
    Cell cell = cell("majority");
    OutageFinding cutOff = outages(cell, OutageEvent.LEADER_CUT_OFF, 650, LOSING);
    OutageFinding restarts = outages(cell, OutageEvent.ROLLING_RESTART, 650, LOSING);

    Claims alone = FrozenClaims.of(new RunData(plan(cell), found(cutOff), null));
    Claims among = FrozenClaims.of(new RunData(plan(cell), found(with(cutOff, restarts)), null));

    assertThat(status(alone, "C14")).isEqualTo(Status.REFUTED);
    assertThat(status(among, "C14")).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim(among, "C14").seen()).contains("0 of 100 acked records lost by it, 3 not");
  }

  @Test
  void shouldConfirmThatALeaderCutOffIsSilentByThirtyTrialsOfEachProtocol() {
    Cell set = cell("in-sync");
    Cell majority = cell("majority");
    OutageFinding ofSet = outages(set, OutageEvent.LEADER_CUT_OFF, 650, CLEAN);
    OutageFinding ofMajority = outages(majority, OutageEvent.LEADER_CUT_OFF, 650, CLEAN);
    Plan plan = plan(set, majority);

    Claims few = FrozenClaims.of(new RunData(plan, found(ofSet, ofSet, ofSet, ofMajority), null));
    Claims many =
        FrozenClaims.of(
            new RunData(
                plan, found(ofSet, ofSet, ofSet, ofMajority, ofMajority, ofMajority), null));

    assertThat(status(few, "C14")).isEqualTo(Status.INCONCLUSIVE);
    assertThat(status(many, "C14")).isEqualTo(Status.CONFIRMED);
  }

  @Test
  void shouldRefuteThatTheSetNeedsItsQuorumWhereWritesResumeWithoutOne() {
    Cell set = cell("in-sync");
    OutageFinding goesOn = outages(set, OutageEvent.ZOOKEEPER_QUORUM_LOST, 20, CLEAN);
    OutageFinding stops = unended(outages(set, OutageEvent.QUORUM_AND_FOLLOWER_LOST, 5000, CLEAN));
    OutageFinding resumes = outages(set, OutageEvent.QUORUM_AND_FOLLOWER_LOST, 700, CLEAN);

    assertThat(status(FrozenClaims.of(new RunData(plan(set), found(goesOn), null)), "C38"))
        .isEqualTo(Status.NOT_RUN);
    assertThat(
            claim(FrozenClaims.of(new RunData(plan(set), found(goesOn, stops), null)), "C38")
                .seen())
        .startsWith("goes on: not contradicted in 10 trials");
    assertThat(status(FrozenClaims.of(new RunData(plan(set), found(goesOn, resumes), null)), "C38"))
        .isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldNotConfirmByALeaderThatNobodyWroteToAgain() {
    Cell cell = cell("majority");
    OutageFinding paused = outages(cell, OutageEvent.LEADER_PAUSED, 650, CLEAN);

    Claim claim =
        claim(
            FrozenClaims.of(new RunData(plan(cell), found(paused, paused, paused, paused), null)),
            "C13");

    assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim.seen()).contains("nobody wrote to it");
  }

  @Test
  void shouldRefuteAFailoverThatIsTooLong() {
    Cell set = cell("in-sync");
    Cell majority = cell("majority");
    Findings findings =
        new Findings(
            List.of(),
            List.of(),
            List.of(
                outages(set, OutageEvent.LEADER_KILL, 5_000, CLEAN),
                outages(majority, OutageEvent.LEADER_KILL, 650, CLEAN)),
            true);

    Claims claims = FrozenClaims.of(new RunData(plan(set, majority), findings, null));

    assertThat(status(claims, "C33")).isEqualTo(Status.REFUTED);
    assertThat(status(claims, "C34")).isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldCountWhatDidNotResumeAsLong() {
    Cell cell = cell("majority");
    OutageFinding some = outages(cell, OutageEvent.LEADER_KILL, 700, CLEAN);
    List<OutageFinding.Trial> open =
        some.trials().stream()
            .map(
                trial ->
                    new OutageFinding.Trial(
                        trial.event(),
                        trial.what(),
                        trial.proof(),
                        null,
                        false,
                        trial.times(),
                        new OutageFinding.Gap(0, 5_000_000_000L, false, 1, null, null),
                        null))
            .toList();
    OutageFinding none = new OutageFinding(cell.name(), 0, 1, 600, open, CLEAN, COUNTS, null);

    List<OutageRow> rows =
        OutageRow.of(plan(cell), new Findings(List.of(), List.of(), List.of(none), true));

    OutageRow row = rows.get(0);
    assertThat(row.resumed()).isZero();
    assertThat(row.outage().atLeast()).isTrue();
    assertThat(row.longOnes()).isEqualTo(10);
  }

  @Test
  void shouldJudgeEachBackendByItsOwnTrials() {
    Cell good = declared("good", ReplicationProtocol.MAJORITY);
    Cell bad = declared("bad", ReplicationProtocol.MAJORITY);
    Cell set = declared("set", ReplicationProtocol.IN_SYNC_SET);
    Cell unknown = declared("unknown", ReplicationProtocol.UNDECLARED);
    Plan plan = plan(unknown, good, set, bad);
    Findings findings =
        found(
            Stream.of(
                    repeated(30, good, crashes(1, CLEAN), losses(2, 3)),
                    repeated(1, bad, crashes(0, CLEAN), losses(2, 3)),
                    repeated(1, set, crashes(2, CLEAN), losses(1, 3)),
                    repeated(1, unknown, crashes(2, CLEAN), losses(1, 3)))
                .flatMap(cells -> cells));

    assertThat(FrozenClaims.of(new RunData(plan, findings, null)).claims())
        .extracting(claim -> claim.id() + " " + claim.status() + " " + claim.trials())
        .contains("C04 CONFIRMED 30", "C04@bad REFUTED 1", "C01 INCONCLUSIVE 1")
        .noneMatch(line -> line.startsWith("C01@") || line.contains("unknown"));
    assertThat(FrozenClaims.of(new RunData(Plans.withRules(plan, 2), findings, null)).claims())
        .as("older bundles keep their pooled verdicts")
        .extracting(claim -> claim.id() + " " + claim.status())
        .hasSize(40)
        .contains("C04 REFUTED");
  }

  @Test
  void shouldKeepTheSetOfClaimsFrozen() {
    Plan empty =
        Plans.of(
            "none",
            1,
            1,
            LoadSpec.builder(100).resumeMax(Duration.ofSeconds(1)).lossRecords(0).build(),
            List.of(),
            null);

    assertThat(
            FrozenClaims.of(
                    new RunData(empty, new Findings(List.of(), List.of(), List.of(), true), null))
                .claims())
        .extracting(Claims.Claim::id)
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 40)
                .mapToObj(i -> String.format(Locale.ROOT, "C%02d", i))
                .toList());
  }

  private static Cell declared(String backend, ReplicationProtocol protocol) {
    Cell.Declaration declaration = new Cell.Declaration(protocol, false);
    return new Cell(backend, 3, Flush.NONE, 64, Topology.EMBEDDED, Map.of(), true, declaration);
  }

  @ParameterizedTest
  @CsvSource({
    "C34, LEADER_KILL, 5000, 650, REFUTED, 'direction confirmed, size refuted'",
    "C34, LEADER_KILL, 300, 650, REFUTED, refuted",
    "C35, FOLLOWER_KILL, 600, 10, CONFIRMED, confirmed",
    "C35, FOLLOWER_KILL, 3000, 10, CONFIRMED, 'direction confirmed, size refuted'",
    "C35, FOLLOWER_KILL, 200, 10, CONFIRMED, 'direction confirmed, size refuted'",
    "C35, FOLLOWER_KILL, 10, 10, REFUTED, refuted",
    "C35, FOLLOWER_KILL, 3000, 600, REFUTED, refuted",
    "C36, LEADER_STOP, 20, 20, CONFIRMED, confirmed",
    "C36, LEADER_STOP, 20, 200, REFUTED, 'direction confirmed, size refuted'",
    "C36, LEADER_STOP, 20, 700, REFUTED, refuted"
  })
  void shouldJudgeTheDirectionAndSizeOfAnOutageSeparately(
      String id, OutageEvent event, long setMs, long majorityMs, Status status, String verdict) {
    Cell set = cell("in-sync");
    Cell majority = cell("majority");
    Findings findings =
        found(
            outages(set, event, setMs, CLEAN),
            outages(majority, event, majorityMs, CLEAN),
            outages(majority, OutageEvent.NONE, 10, CLEAN));

    assertThat(claim(FrozenClaims.of(new RunData(plan(set, majority), findings, null)), id))
        .returns(status, Claim::status)
        .returns(verdict, Claim::verdict);
  }
}
