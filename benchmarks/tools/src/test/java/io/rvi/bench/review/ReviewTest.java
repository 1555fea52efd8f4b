package io.rvi.bench.review;

import static io.rvi.bench.review.MadeUpRun.ISR;
import static io.rvi.bench.review.MadeUpRun.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.predict.Deployment;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.Subject;
import io.rvi.bench.review.Limit.Status;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.CommonSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how measurements confirm or veto a sizing and decide its time limits. All measurements are
 * made up.
 */
@Tag("slow")
final class ReviewTest {
  private static final Cell KAFKA = MadeUpRun.cell("kafka", 3, 2, Flush.NONE);
  private static final Survival ZONE = new Survival(0, 1, 3, ZoneLoss.ZONE, PowerLoss.NONE);

  private final MadeUpRun run = new MadeUpRun('a');

  @ParameterizedTest
  @CsvSource({"tolerance, writes-resume.measured", "jmh, FailuresTolerated.writesResumeAfter"})
  void shouldConfirmASizeWithTheUsersRun(String experiment, String metric) {
    run.total(MadeUpRun.cell("isr", 4, 2, Flush.NONE), experiment, metric, 2, "crashes");

    assertThat(text(surviving(new Survival(2, 1, 1, ZoneLoss.NONE, PowerLoss.NONE)), run.own()))
        .contains(
            "measured on rvi's ISR: 2 crashes (controllers stayed up); by theory: disk losses",
            "(rvi:aaaaaaaaaaaa), used for failures");
  }

  @ParameterizedTest
  @CsvSource({
    "tolerance, writes-resume.measured, 0",
    "tolerance, permanent-loss.measured, 0",
    "tolerance, acked.lost, 7",
    "tolerance, permanent-loss.lost, 7",
    "jmh, FailuresTolerated.lost, 0.5",
    "deployment, records.lost, 7",
    "durability, all.lost, 7"
  })
  void shouldLetAnyRunVetoWhatAnotherConfirms(String experiment, String metric, double value) {
    Source good = new MadeUpRun('b').total(RAFT, experiment, metric, value == 0 ? 1 : 0, "").own();
    Source bad = run.total(RAFT, experiment, metric, value, "").published();

    assertThat(recommended(Requirements.USUAL, good)).containsExactly("raft", "isr");
    assertThat(recommended(Requirements.USUAL, good, bad)).containsExactly("isr");
    assertThat(text(Requirements.USUAL, good, bad))
        .contains("Ruled out: Raft with fsync", "Choose ISR, because");
  }

  @Test
  void shouldVetoAViolationButNotADoubtfulCount() {
    run.marked(RAFT, "tolerance", "writes-resume.measured", 0, Mark.FAILED)
        .atLeast(ISR, "tolerance", "writes-resume.measured", 0, "crashes");
    assertThat(recommended(Requirements.USUAL, run.own())).containsExactly("raft", "isr");

    assertThat(recommended(Requirements.USUAL, run.problem(Severity.UNSAFE, ISR).own()))
        .containsExactly("raft");
  }

  @Test
  void shouldShowALossThatWasNotAskedAbout() {
    Source source = run.total(KAFKA, "durability", "all.lost", 12, "records").own();
    String loss = " lost 12 records when all replicas lost power.";

    assertThat(text(Requirements.USUAL, source)).contains(loss);
    assertThat(files(source).get(Review.MARKDOWN)).contains(loss);
    assertThat(files(run.published()).get(Review.MARKDOWN)).doesNotContain(loss);
    assertThat(files(run.published()).get(Review.APPENDIX)).contains("Kafka without fsync" + loss);
    assertThat(recommended(Requirements.USUAL, source)).contains("isr");
  }

  @ParameterizedTest
  @CsvSource({"0, 5, true", "3, 5, false", "0, 4, false"})
  void shouldConfirmAPowerLossOnlyIfTheLogWasReadBack(
      int unavailable, int served, boolean isConfirmed) {
    Map.of("lost", 0, "trials", 5, "unavailable", unavailable, "served", served)
        .forEach((metric, count) -> run.total(RAFT, "durability", "all." + metric, count, ""));

    String text = text(surviving(new Survival(1, 1, 1, ZoneLoss.NONE, PowerLoss.ALL)), run.own());

    assertThat(text.contains("measured: power loss")).isEqualTo(isConfirmed);
  }

  @ParameterizedTest
  @CsvSource({"3, 11, true", "5, 11, false", "5, 12, true"})
  void shouldNotTakeTheLossOfOneNodeForThatOfAZone(int replicas, int rules, boolean counts) {
    Cell cell = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
    Source source =
        run.rules(rules)
            .total(cell, "deployment", "zone-loss.worst", 900, "ms")
            .total(cell, "deployment", "records.lost", 0, "records")
            .own();

    String text =
        text(surviving(new Survival(replicas / 2, 1, 3, ZoneLoss.ZONE, PowerLoss.NONE)), source);

    assertThat(text.contains("measured: a zone")).isEqualTo(counts);
  }

  @Test
  void shouldVetoADesignThatAZoneLossStopped() {
    run.atLeast(RAFT, "deployment", "zone-loss.worst", 10_000, "ms");

    assertThat(recommended(surviving(ZONE), run.own())).containsExactly("isr");
  }

  @ParameterizedTest
  @CsvSource({"8.9, MISSED", "9.1, OPEN", "10.9, OPEN", "11.1, MET"})
  void shouldDecideAP99OnlyOnOwnRunsAndOutsideTheInterval(double limit, Status status) {
    run.latency(RAFT, 10);

    assertThat(status(Family.RAFT, p99(limit), run.own())).isEqualTo(status);
    assertThat(status(Family.RAFT, p99(limit), run.published())).isEqualTo(Status.OPEN);
    assertThat(status(Family.RAFT, p99(limit).with(ZONE), run.own())).isEqualTo(Status.OPEN);
    assertThat(
            status(
                Family.RAFT,
                p99(limit),
                new MadeUpRun('b').latency(RAFT, 10, Mark.CPU_STARVED).own()))
        .isEqualTo(Status.OPEN);
    assertThat(status(Family.RAFT, p99(limit), run.pooled().own()))
        .isEqualTo(status == Status.MISSED ? Status.OPEN : status);
  }

  @ParameterizedTest
  @CsvSource({"4.4, MISSED", "4.6, OPEN", "6, OPEN"})
  void shouldRuleOutADesignWhoseMedianIsAboveTheP99Limit(double limit, Status status) {
    run.latency(RAFT, 10).pooled();

    assertThat(status(Family.RAFT, p99(limit), run.own())).isEqualTo(status);
    assertThat(status(Family.RAFT, p99(limit), run.published())).isEqualTo(Status.OPEN);
  }

  @ParameterizedTest
  @CsvSource({
    "1ms, 1, MET, MISSED",
    "1ms, 0, OPEN, OPEN",
    "1ms, 5, OPEN, OPEN",
    "1ms + 30ms at 1%, 1, OPEN, OPEN"
  })
  void shouldJudgeAP99OnASimulationOfTheReadersSystem(
      String delay, double fsyncMs, Status raft, Status isr) {
    Cell kafka = MadeUpRun.cell("kafka", 3, 2, Flush.EACH);
    run.setting("roundTrip", "1.5ms")
        .setting("fsyncDelay", delay)
        .linkOverhead("500us")
        .fsync("1400us");
    Map.of(RAFT, 12.0, kafka, 32.0)
        .forEach(
            (cell, ms) ->
                run.time(cell, "jmh", "LatencyByReplicas.p50", ms / 2)
                    .time(cell, "jmh", "LatencyByReplicas.p99", ms));
    Requirements wanted =
        new Requirements(new Survival(0, 1, 3, ZoneLoss.ZONE, PowerLoss.ALL), 1.5, fsyncMs, 15, 0);

    assertThat(status(Family.RAFT, wanted, run.own())).isEqualTo(raft);
    assertThat(status(Family.ISR, wanted, run.own())).isEqualTo(isr);
    String text = text(wanted, run.own());
    assertThat(text.contains("p99 of 12 ms on a simulated network and disk"))
        .isEqualTo(raft == Status.MET);
    assertThat(text.contains("The latencies come from a simulated network and disk"))
        .isEqualTo(fsyncMs == 1);
    assertThat(text.contains("./rvi jmh")).isEqualTo(raft == Status.OPEN);
  }

  @Test
  void shouldSetTheListedSizesSideBySideInATableAndAChart() {
    List<String> keys =
        List.of("backend=raft,kafka", "replicas=3,5", "flush=group", "roundTrip=1.5ms");
    Deployment file =
        Deployment.read(
            new RunConfigReader(List.of()),
            new ConfigSources(null, Map.of(), keys),
            List.of(),
            note -> {});
    run.setting("roundTrip", "1.5ms");
    Map.of(
            RAFT,
            10.0,
            MadeUpRun.cell("raft", 5, 0, Flush.GROUP),
            14.0,
            MadeUpRun.cell("kafka", 3, 2, Flush.EACH),
            30.0,
            MadeUpRun.cell("kafka", 5, 3, Flush.EACH),
            40.0)
        .forEach(run::latency);
    Requirements wanted =
        new Requirements(ZONE, 1.5, 0, 15, 0, Load.NONE, 0, new Candidates(file, "", Set.of()));

    Map<String, String> files = new Review(List.of(run.own())).markdown(wanted, new Sentence());

    assertThat(text(wanted, run.own()).replaceAll(" +", " "))
        .contains(
            "Choose Raft, because",
            "p99, simulated 10 ms 14 ms 30 ms 40 ms",
            "p99 limit of 15 ms met undecided missed missed");
    assertThat(files.get(Review.MARKDOWN))
        .contains("| Raft, 5 replicas |", "come from a simulated network");
    assertThat(words(files.get("figures/recommended.svg")))
        .contains("p99 limit of 15 ms", "5 replicas, min ISR 3");
    assertThat(text(wanted, run.published()).replaceAll(" +", " "))
        .contains("Median, published run", "p99, published run 10 ms 14 ms 30 ms 40 ms");
  }

  @Test
  void shouldNameASimulationWhoseLatenciesAreInDoubt() {
    run.setting("roundTrip", "1.5ms")
        .time(RAFT, "jmh", "LatencyByReplicas.p50", 5, Mark.NOT_STEADY);

    assertThat(text(new Requirements(ZONE, 1.5, 0, 15, 0), run.own()))
        .contains(
            "rvi:aaaaaaaaaaaa simulated this network, but has no reliable latency", "./rvi jmh");
  }

  @Test
  void shouldSayWhyARunWasNotUsed() {
    Source degraded = run.latency(RAFT, 10).problem(Severity.UNSAFE, ISR).own();

    assertThat(status(Family.RAFT, p99(50), degraded)).isEqualTo(Status.OPEN);
    assertThat(text(p99(50), degraded)).contains("not used", "DEGRADED times decide nothing");
  }

  @Test
  void shouldJudgeALimitDespiteAnotherDesignsProblem() {
    Source degraded = run.latency(RAFT, 10).problem(Severity.DEGRADED, "latency", ISR).own();

    assertThat(status(Family.RAFT, p99(50), degraded)).isEqualTo(Status.MET);
  }

  @Test
  void shouldJudgeNoLimitOnADesignWithAProblem() {
    Source degraded = run.latency(RAFT, 10).problem(Severity.DEGRADED, "latency", RAFT).own();

    assertThat(status(Family.RAFT, p99(50), degraded)).isEqualTo(Status.OPEN);
  }

  @Test
  void shouldJudgeIsrByKafkaWhereTheyDiffer() {
    assertThat(text(p99(5), run.latency(ISR, 2).own())).contains("Kafka may differ");
    assertThat(recommended(p99(5), run.latency(KAFKA, 9).own())).containsExactly("raft");
  }

  @Test
  void shouldShowBothOfTwoRunsThatDisagree() {
    assertThat(text(p99(5), run.latency(RAFT, 2).own(), new MadeUpRun('b').latency(RAFT, 9).own()))
        .containsPattern("It depends on the conditions: .*rvi:a+, but .*rvi:b+");
  }

  @ParameterizedTest
  @CsvSource({"700, MISSED, MISSED", "900, MET, OPEN"})
  void shouldJudgeTheLongestStallAndLetNoCrashAnswerForAZone(
      double limit, Status crash, Status zone) {
    Source source = run.roundTrip("1ms").stalls(RAFT, 20, 600).own();
    Requirements wanted = new Requirements(Survival.USUAL, 1, 0, 0, limit);

    assertThat(status(Family.RAFT, wanted, source)).isEqualTo(crash);
    assertThat(status(Family.RAFT, wanted.with(ZONE), source)).isEqualTo(zone);
  }

  @ParameterizedTest
  @CsvSource({"600ms, OPEN", "150ms, OPEN", "100ms, MISSED"})
  void shouldNotRuleOutAStallThatAShorterTimerCouldCure(String timer, Status status) {
    Source source = run.setting("failureDetection", timer).stalls(RAFT, 20, 600).own();
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 0, 700);

    assertThat(status(Family.RAFT, wanted, source)).isEqualTo(status);
    assertThat(text(wanted, source)).contains("900 ms", "failure detection " + timer);
  }

  @Test
  void shouldRuleOutAStallAtTheShortestTimerThatTheNetworkAllows() {
    Source source = run.setting("failureDetection", "210ms").stalls(RAFT, 20, 1_000).own();

    assertThat(status(Family.RAFT, new Requirements(Survival.USUAL, 70, 0, 0, 1_000), source))
        .isEqualTo(Status.MISSED);
  }

  @Test
  void shouldMeetNoLimitAfterAStallThatDidNotEnd() {
    run.setting("failureDetection", "3s")
        .time(RAFT, "deployment", "append.p50", 2)
        .atLeast(RAFT, "deployment", "node-kill.worst", 30_000, "ms");
    Survival spread = new Survival(1, 1, 3, ZoneLoss.NONE, PowerLoss.NONE);

    assertThat(status(Family.RAFT, new Requirements(spread, 0, 0, 0, 60_000), run.own()))
        .isEqualTo(Status.OPEN);
  }

  @Test
  void shouldJudgeAnExistingClusterAsItIsDeployed() {
    run.total(KAFKA, "attach", "records.lost", 0, "records")
        .total(KAFKA, "attach", "fault.stall.max", 900, "ms")
        .time(KAFKA, "attach", "append.p99", 4);
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 10, 500);

    assertThat(text(wanted, run.own()))
        .contains("Within the limit: a p99 of 4 ms", "Ruled out: a stall of 900 ms");
    assertThat(text(wanted, run.problem(Severity.UNSAFE, ISR).own()))
        .contains("This run does not decide the p99 limit.", "Ruled out: a stall of 900 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 1024, MET, MISSED",
    "40000, 1024, OPEN, MISSED",
    "1000, 65536, OPEN, MISSED",
    "10, 1024, MET, OPEN",
    "1000, 100, MET, OPEN"
  })
  void shouldDecideTheP99OfAnExistingClusterOnlyForALoadThatTheRunCovers(
      double rate, int bytes, Status loose, Status tight) {
    Source source =
        attached('a')
            .setting("ratePerSecond", "1000")
            .setting("recordBytes", "1KiB")
            .time(KAFKA, "attach", "append.p99", 10)
            .own();

    Limit p99 = ExistingCluster.of(List.of(source)).get(0).times(new Load(rate, bytes)).p99();

    assertThat(p99.at(50).orElseThrow().status()).isEqualTo(loose);
    assertThat(p99.at(5).orElseThrow().status()).isEqualTo(tight);
    assertThat(
            text(new Requirements(Survival.USUAL, 0, 0, 50, 0, new Load(rate, bytes)), source)
                .contains("Within the limit: a p99"))
        .isEqualTo(loose == Status.MET);
  }

  @ParameterizedTest
  @CsvSource({"4.4, 1000, MISSED", "4.6, 1000, OPEN", "4.4, 10, OPEN"})
  void shouldRuleOutAnExistingClusterWhoseMedianIsAboveTheP99Limit(
      double limit, double rate, Status status) {
    Source source =
        attached('a')
            .setting("ratePerSecond", "1000")
            .setting("recordBytes", "1KiB")
            .time(KAFKA, "attach", "append.p50", 5)
            .time(KAFKA, "attach", "append.p99", 10)
            .pooled()
            .own();

    Limit p99 = ExistingCluster.of(List.of(source)).get(0).times(new Load(rate, 1_024)).p99();

    assertThat(p99.at(limit).orElseThrow().status()).isEqualTo(status);
  }

  private static MadeUpRun attached(char digit) {
    return new MadeUpRun(digit).total(KAFKA, "attach", "records.lost", 0, "records");
  }

  @Test
  void shouldNotForgetAnOutageOfAnExistingCluster() {
    Source good = attached('a').total(KAFKA, "attach", "fault.stall.max", 9_000, "ms").own();
    Source open = attached('b').atLeast(KAFKA, "attach", "watch.stall.max", 5_000, "ms").own();
    Source marked =
        attached('c').time(KAFKA, "attach", "watch.stall.max", 60_000, Mark.QUOTA).own();
    Source down = attached('d').total(KAFKA, "attach", "watch.unrecovered", 1, "trials").own();
    Requirements loose = new Requirements(Survival.USUAL, 0, 0, 0, 10_000);
    Requirements tight = new Requirements(Survival.USUAL, 0, 0, 0, 8_000);

    assertThat(text(loose, good)).contains("Within the limit: a stall");
    for (Source bad : List.of(open, marked, down)) {
      assertThat(text(loose, good, bad)).doesNotContain("Within the limit: a stall");
      assertThat(text(tight, good, bad)).contains("Ruled out: a stall");
    }
    assertThat(text(loose, good, down)).contains("not seen to recover in run " + down.key());
  }

  @Test
  void shouldTakeTheSlowDisksTimesFromARunOfTheTablesRecordSize() {
    Cell large =
        new Cell(
            "raft", 3, Flush.GROUP, 4_096, RAFT.topology(), Map.of(), false, RAFT.declaration());
    Source other = new MadeUpRun('b').setting("fsyncDelay", "2ms").latency(large, 28).published();
    Source slow = new MadeUpRun('c').setting("fsyncDelay", "2ms").latency(RAFT, 46).published();

    String page = files(run.latency(RAFT, 4).published(), other, slow).get(Review.APPENDIX);

    assertThat(Objects.requireNonNull(page).lines().filter(row -> row.contains("on a slower disk")))
        .satisfiesExactly(
            median -> assertThat(median).contains("Median", "23 ms"),
            p99 -> assertThat(p99).contains("p99", "46 ms"));
  }

  @Test
  void shouldAdviseATimerThatCanReachTheLimit() {
    Source source = run.planning(RAFT).published();

    assertThat(text(new Requirements(Survival.USUAL, 0, 0, 0, 500), source))
        .contains("failureDetection=100ms", "(a while)");
    assertThat(text(new Requirements(Survival.USUAL, 0, 0, 0, 100), source))
        .contains("Neither protocol")
        .doesNotContain("./rvi run");
  }

  @Test
  void shouldNeverGiveBetterHardwareAWorseVerdict() {
    Random random = new Random(1);
    Set<Status> seen = EnumSet.noneOf(Status.class);
    for (int i = 0; i < 500; i++) {
      Source[] sources = {randomRun('a', random), randomRun('b', random)};
      boolean isP99 = random.nextBoolean();
      Requirements slow =
          new Requirements(
              Survival.USUAL,
              random.nextDouble(0.1, 12),
              random.nextDouble(0.1, 12),
              isP99 ? random.nextDouble(1, 40) : 0,
              isP99 ? 0 : random.nextDouble(100, 3_000));
      Requirements fast =
          new Requirements(
              Survival.USUAL,
              slow.roundTripMs() * random.nextDouble(0.1, 1),
              slow.fsyncMs() * random.nextDouble(0.1, 1),
              slow.p99Ms(),
              slow.stallMs());

      for (Family family : Family.values()) {
        Status before = status(family, slow, sources);
        assertThat(status(family, fast, sources))
            .as("%s against %s", fast, slow)
            .isLessThanOrEqualTo(before);
        seen.add(before);
      }
    }
    assertThat(seen).containsExactly(Status.values());
  }

  @Test
  void shouldNeverGiveALooserStallLimitAWorseVerdict() {
    Random random = new Random(2);
    for (int i = 0; i < 50; i++) {
      Source[] sources = {randomRun('a', random), randomRun('b', random)};
      for (Family family : Family.values()) {
        assertThat(
                Stream.iterate(100_000.0, ms -> ms > 100, ms -> ms * 0.8)
                    .map(
                        ms ->
                            status(family, new Requirements(Survival.USUAL, 4, 4, 0, ms), sources)))
            .isSorted();
      }
    }
  }

  @Test
  void shouldAdviseAShorterTimerThanOneThatMissedTheLimit() {
    Source missed = run.setting("failureDetection", "500ms").stalls(RAFT, 20, 1_500).own();
    Source met =
        new MadeUpRun('b').setting("failureDetection", "250ms").stalls(RAFT, 20, 700).own();
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 0, 2_000);

    assertThat(text(wanted, missed))
        .contains("election timeout of 250 ms", "failureDetection=250ms");
    assertThat(status(Family.RAFT, wanted, missed, met)).isEqualTo(Status.MET);
  }

  @Test
  void shouldCountTheStallOfAZoneLossOnlyIfItIsRequired() {
    run.time(RAFT, "deployment", "append.p50", 2)
        .total(RAFT, "deployment", "node-kill.worst", 500, "ms")
        .total(RAFT, "deployment", "zone-loss.worst", 2_000, "ms");
    Requirements wanted =
        new Requirements(new Survival(1, 1, 3, ZoneLoss.NONE, PowerLoss.NONE), 0, 0, 0, 1_000);

    assertThat(status(Family.RAFT, wanted, run.own())).isEqualTo(Status.MET);
    assertThat(status(Family.RAFT, wanted.with(ZONE), run.own())).isEqualTo(Status.MISSED);
  }

  @Test
  void shouldSayIfRecordsSurviveADiskLossButAreNotServed() {
    run.total(KAFKA, "tolerance", "permanent-loss.measured", 1, "")
        .total(KAFKA, "tolerance", "permanent-loss.served", 0, "");

    assertThat(text(Requirements.USUAL, run.own()))
        .contains(
            "on Kafka: 1 disk loss (records kept, but offline when all nodes crashed and 1 never returned)");
  }

  private static Source randomRun(char digit, Random random) {
    MadeUpRun made =
        new MadeUpRun(digit)
            .setting("failureDetection", 100 * random.nextInt(1, 4) + "ms")
            .roundTrip(random.nextInt(1, 9) + "ms")
            .fsync(random.nextInt(1, 9) + "ms");
    for (Cell cell : List.of(RAFT, random.nextBoolean() ? ISR : KAFKA)) {
      made.latency(cell, random.nextDouble(2, 40)).stalls(cell, 20, random.nextDouble(300, 2_000));
    }
    return random.nextInt(4) == 0 ? made.published() : made.own();
  }

  @Test
  void shouldTakeARowAndAChartOfTimesFromOneRun() {
    Map<String, String> files =
        files(run.latency(RAFT, 4).own(), new MadeUpRun('b').latency(ISR, 2).published());

    assertThat(files.get("figures/append-latency.svg"))
        .contains("Raft with fsync")
        .doesNotContain("ISR without");
    assertThat(files.get(Review.APPENDIX)).containsPattern("p99 latency.* 4 ms \\| not measured");
  }

  @Test
  void shouldGiveKafkaAloneItsOwnRowAndKeepItOutOfTheReadersOwnTimes() {
    run.time(RAFT, "distance", "follower-40ms.p50", 900)
        .time(ISR, "distance", "follower-40ms.p50", 800);
    Source kafka =
        new MadeUpRun('b')
            .setting("preset", "alone")
            .time(KAFKA, "distance", "follower-40ms.p50", 700)
            .published();

    assertThat(files(run.published(), kafka).get(Review.APPENDIX))
        .contains("| 800 ms | not measured |")
        .containsPattern("run alone.*\\| not measured \\| not measured \\| 700 ms \\|");
    assertThat(files(run.own(), kafka).get(Review.APPENDIX)).doesNotContain("700 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "seed, 2, true",
    "median fsync, 900us, true",
    "roundTrip, 0.0ms, true",
    "fsyncDelay, 0us, true",
    "roundTrip, 10ms, false",
    "fsyncDelay, 500us, false",
    "median fsync, 4ms, false",
    "ratePerSecond, 2000, false",
    "partitions, 12, false"
  })
  void shouldSetKafkaAloneOnlyBesideARunWithItsLinksDiskAndLoad(
      String key, String value, boolean counts) {
    Source both = run.time(RAFT, "distance", "follower-40ms.p50", 900).published();
    MadeUpRun other = new MadeUpRun('b');
    Source kafka =
        (key.equals("median fsync") ? other.fsync(value) : other.setting(key, value))
            .time(KAFKA, "distance", "follower-40ms.p50", 700)
            .published();

    assertThat(kafkaBeside(both, kafka).isPresent()).isEqualTo(counts);
  }

  @ParameterizedTest
  @CsvSource({"20, simulated fsync: 2ms, false", "21, simulated flush: 2ms, true"})
  void shouldTellDelayedCallsFromChargedFlushes(int rules, String words, boolean counts) {
    run.setting("fsyncDelay", "2ms");
    Source both = run.time(RAFT, "distance", "follower-40ms.p50", 900).published();
    Source kafka =
        new MadeUpRun('b')
            .rules(rules)
            .setting("fsyncDelay", "2ms")
            .time(KAFKA, "distance", "follower-40ms.p50", 700)
            .published();

    assertThat(kafka.disk()).isEqualTo(words);
    assertThat(kafkaBeside(both, kafka).isPresent()).isEqualTo(counts);
  }

  private static Optional<MeasuredFigure> kafkaBeside(Source run, Source kafka) {
    return new Library(List.of(run, kafka))
        .ofKafkaAlone(run.read(Subject.ROUND_TRIPS, "follower-40ms.p50").get(0));
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 1024, MET, MISSED",
    "40000, 1024, OPEN, MISSED",
    "1000, 65536, OPEN, MISSED",
    "10, 1024, MET, OPEN"
  })
  void shouldDecideAP99OnlyForALoadThatTheRunCovers(
      double rate, int bytes, Status loose, Status tight) {
    Source source = run.setting("ratePerSecond", "1000").latency(RAFT, 10).own();
    Load load = new Load(rate, bytes);

    assertThat(status(Family.RAFT, new Requirements(Survival.USUAL, 0, 0, 50, 0, load), source))
        .isEqualTo(loose);
    assertThat(status(Family.RAFT, new Requirements(Survival.USUAL, 0, 0, 5, 0, load), source))
        .isEqualTo(tight);
  }

  @ParameterizedTest
  @CsvSource({"100, MET", "2000, MISSED"})
  void shouldUseTheSecondRateOfARunOnlyForALoadThatNeedsIt(double rate, Status status) {
    run.setting("ratePerSecond", "100")
        .setting("highRatePerSecond", "2000")
        .latency(RAFT, 10)
        .time(RAFT, "latency", "high-rate.append.response.p99", 40)
        .under("2000 appends/s");
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 20, 0, new Load(rate, 1_024));

    assertThat(status(Family.RAFT, wanted, run.own())).isEqualTo(status);
    assertThat(text(wanted, run.published()).contains("at 2000 appends/s")).isEqualTo(rate > 100);
  }

  @Test
  void shouldQuoteOneRunForBothDesignsOrSayThatTheTimesCannotBeCompared() {
    Source raft = run.latency(RAFT, 4).own();
    Source kafka = new MadeUpRun('b').latency(KAFKA, 3).own();
    Source both = new MadeUpRun('c').latency(RAFT, 7).latency(KAFKA, 8).own();

    assertThat(text(Requirements.USUAL, raft, kafka)).contains("4 ms", "3 ms", "not comparable");
    assertThat(text(Requirements.USUAL, raft, kafka, both))
        .contains("was 7 ms", "was 8 ms (3 replicas, same run)");
  }

  @ParameterizedTest
  @CsvSource({"12000, 0, MISSED", "12000, 1, OPEN", "100, 0, OPEN", "0, 0, OPEN"})
  void shouldDecideByASweepOnlyAtTheReadersRateIfEveryClusterKeptUp(
      double rate, int missed, Status status) {
    run.setting("rates", "12000")
        .setting("rateTime", "30s")
        .time(RAFT, "rate", "12000.p99", 100)
        .total(RAFT, "rate", "12000.missed", missed, "trials");
    Load load = rate == 0 ? Load.NONE : new Load(rate, 1_024);
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 20, 0, load);

    assertThat(status(Family.RAFT, wanted, run.own())).isEqualTo(status);
    assertThat(text(wanted, run.own()).contains("could not keep up")).isEqualTo(missed > 0);
  }

  @Test
  void shouldGiveTheIntervalOfAP99ThatIsTooCloseToTheLimit() {
    Source own = run.latency(RAFT, 10).latency(KAFKA, 11).own();
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 10.5, 0);

    assertThat(status(Family.RAFT, wanted, own)).isEqualTo(Status.OPEN);
    assertThat(text(wanted, own))
        .containsPattern("Too close to tell: Raft had a p99 of 10 ms .* interval of 9 to 11 ms")
        .containsPattern("Too close to tell: Kafka had a p99 of 11 ms .* of 9.90 to 12.1 ms")
        .doesNotContain("decides nothing");
  }

  @ParameterizedTest
  @CsvSource({"1000, 3, false", "100, 3, true", "1000, 4, true"})
  void shouldAdviseOnlyASimulationThatDiffersFromTheReadersRun(
      int rate, int replicas, boolean isAdvised) {
    Cell raft = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
    Source own = run.setting("ratePerSecond", "1000").latency(raft, 10).latency(KAFKA, 10).own();
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 10, 0, new Load(rate, 1_024));

    assertThat(text(wanted, own).contains("To simulate this")).isEqualTo(isAdvised);
  }

  @Test
  void shouldNotCallARateCompletedThatCostAReplica() {
    run.setting("rates", "1000,2000,12000")
        .setting("rateTime", "30s")
        .total(KAFKA, "rate", "1000.missed", 0, "trials")
        .total(KAFKA, "rate", "2000.missed", 0, "trials")
        .time(KAFKA, "rate", "2000.p50", 3, Mark.REPLICA_DROPPED)
        .total(KAFKA, "rate", "12000.missed", 1, "trials");
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 20, 0, new Load(12_000, 1_024));

    assertThat(text(wanted, run.own()))
        .contains("completed 1000 appends/s, but could not keep up with 12000");
  }

  @Test
  void shouldSayIfAMissedRateHadOneRequestInFlight() {
    Cell narrow =
        new Cell(
            RAFT.backend(),
            RAFT.replicas(),
            RAFT.flush(),
            RAFT.recordBytes(),
            RAFT.topology(),
            Map.of(CommonSettings.IN_FLIGHT.key(), "1"),
            false,
            RAFT.declaration());
    run.setting("rates", "12000")
        .setting("rateTime", "30s")
        .total(narrow, "rate", "12000.missed", 1, "trials");
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 20, 0, new Load(12_000, 1_024));

    assertThat(text(wanted, run.own())).containsPattern("could not keep up.*one request in flight");
  }

  @Test
  void shouldQuoteASweepInMemoryOnlyIfItIsTheReadersAndSayWhereTheDataWas() {
    run.setting("rates", "12000").setting("rateTime", "30s").time(KAFKA, "rate", "12000.p99", 77);
    Requirements wanted = new Requirements(Survival.USUAL, 0, 0, 20, 0, new Load(12_000, 1_024));
    assertThat(text(wanted, run.published())).contains("77 ms").doesNotContain("in memory");

    run.withDataInMemory();

    assertThat(text(wanted, run.published())).doesNotContain("77 ms");
    assertThat(text(wanted, run.own())).contains("77 ms", "data in memory");
  }

  @Test
  void shouldNotRuleOutAMajorityInOneZoneByTheRoundTrip() {
    Source source = run.roundTrip("50ms").latency(RAFT, 120).own();
    Requirements two =
        new Requirements(new Survival(1, 1, 2, ZoneLoss.NONE, PowerLoss.NONE), 50, 0, 10, 0);
    Requirements three = two.with(new Survival(1, 1, 3, ZoneLoss.NONE, PowerLoss.NONE));

    assertThat(recommended(two, source)).containsExactly("raft");
    assertThat(recommended(three, source)).isEmpty();
  }

  @Test
  void shouldNotAdmitALimitWithAP99BelowTheLeastTimeOfAWrite() {
    Source source = run.roundTrip("20ms").latency(RAFT, 22).own();

    assertThat(text(new Requirements(Survival.USUAL, 24, 0, 30, 0), source))
        .contains("A write takes at least 24 ms.")
        .doesNotContain("22 ms", "Within the limit");
  }

  @Test
  void shouldNotCallATimerCautiousThatARunShowsToMissTheLimit() {
    Source source = run.setting("failureDetection", "250ms").stalls(RAFT, 20, 2_000).published();

    assertThat(text(new Requirements(Survival.USUAL, 0, 0, 0, 2_000), source))
        .contains(
            "may be too long even with an election timeout of 500 ms",
            "250ms missed the stall limit");
  }

  @Test
  void shouldNotCallATimerCautiousIfAnyOwnRunMissedTheLimit() {
    Source met = run.setting("failureDetection", "600ms").stalls(RAFT, 20, 600).own();
    Source missed =
        new MadeUpRun('b').setting("failureDetection", "600ms").stalls(RAFT, 20, 1_500).own();
    Sizing raft = Sizing.smallest(Family.RAFT.protocol, Survival.USUAL).orElseThrow();
    TimerAdvice timers =
        new Timing(new Library(List.of(met, missed)), raft, Requirements.USUAL).timers();

    Limit theory = Limit.of(timers.verdicts(raft, false), List.of());

    assertThat(theory.at(2_249).orElseThrow().reason().text()).contains("which no run confirms");
    assertThat(theory.at(2_250).orElseThrow().reason().text())
        .startsWith("The stall limit calls for");
  }

  @Test
  void shouldWarnOfShortTimersOnEveryPage() {
    Source source = run.planning(RAFT).published();

    assertThat(files(source).get(Review.HTML)).contains(Caveat.SHORT_TIMERS);
    assertThat(new Review(List.of(source)).index()).contains(Caveat.SHORT_TIMERS);
    assertThat(files(source).get(Review.MARKDOWN)).doesNotContain(Caveat.SHORT_TIMERS);
  }

  @Test
  void shouldGiveTheTimerInTheTitleOfTheStallsAndSayIfControllersWereSpared() {
    String chart = "figures/recommended.svg";
    run.setting("failureDetection", "600ms").stalls(RAFT, 20, 600);
    assertThat(files(run.published())).as("one design compares nothing").doesNotContainKey(chart);
    assertThat(words(files(run.stalls(ISR, 600, 700).published()).get(chart)))
        .doesNotContain("controllers stayed up");

    assertThat(words(files(run.stalls(KAFKA, 600, 700).published()).get(chart)))
        .contains("Median write stall with failure detection 600ms", "controllers stayed up");
  }

  /**
   * Returns the text of a chart as one line, so that assertions do not depend on where the chart
   * wraps it.
   */
  private static String words(@Nullable String svg) {
    return String.join(" ", Jsoup.parse(Objects.requireNonNull(svg)).select("text").eachText());
  }

  @Test
  void shouldNotAttributeTheLossOfARaceToOneOrder() {
    String lost = "acker-with-laggards.lost";
    run.rules(13).total(KAFKA, "durability", lost, 12, "records");
    Source ordered = new MadeUpRun('b').total(KAFKA, "durability", lost, 0, "records").published();

    assertThat(files(run.own(), ordered).get(Review.APPENDIX))
        .containsPattern("one lost power \\S+ \\| lost 12 records")
        .containsPattern("before the leader crashed \\S+ \\| lost nothing");
    assertThat(files(run.published(), ordered).get(Review.APPENDIX)).doesNotContain("| lost 12");
  }

  @Test
  void shouldKeepUserTextAsText() {
    String text = "</script><!--\"><img src=x><b>bold";
    run.setting("preset", text).setting("failureDetection", text).sharingAKernel(text);

    Map<String, String> files = files(run.latency(RAFT, 4).stalls(RAFT, 20, 600).own());

    Element page = Jsoup.parse(Objects.requireNonNull(files.get(Review.HTML)));
    assertThat(page.select("img, b")).isEmpty();
    assertThat(List.of(".times", ".table", ".runs"))
        .allSatisfy(part -> assertThat(page.select(part).text()).contains(text));
    assertThat(Json.parse(page.expectFirst("#review script").data()).path("pool").toString())
        .contains("&lt;img")
        .doesNotContain("<img", "<b>");
    assertThat(files.get(Review.MARKDOWN) + files.get(Review.APPENDIX))
        .doesNotContain("<img", "<b>");
  }

  private static Requirements surviving(Survival survival) {
    return Requirements.USUAL.with(survival);
  }

  private static Requirements p99(double ms) {
    return new Requirements(Survival.USUAL, 0, 0, ms, 0);
  }

  private static Status status(Family family, Requirements wanted, Source... sources) {
    Sizing sizing = Sizing.smallest(family.protocol, wanted.survival()).orElseThrow();
    return new Timing(new Library(List.of(sources)), sizing, wanted)
        .times()
        .verdicts(wanted)
        .findFirst()
        .orElseThrow()
        .status();
  }

  private static List<String> recommended(Requirements wanted, Source... sources) {
    return new Review(List.of(sources))
        .answer(wanted)
        .json()
        .path("recommendations")
        .findValuesAsString("protocol");
  }

  private static String text(Requirements wanted, Source... sources) {
    return String.join(
        "\n",
        TextRenderer.render(
            new Review(List.of(sources)).answer(wanted).forTerminal(settings -> "a while"), 1_000));
  }

  private static Map<String, String> files(Source... sources) {
    return new Review(List.of(sources)).files(Requirements.USUAL, new Sentence());
  }
}
