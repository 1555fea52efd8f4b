package io.rvi.bench.report;

import static io.rvi.bench.report.MadeUpRun.ISR;
import static io.rvi.bench.report.MadeUpRun.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfigReader;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.report.internal.HostZones;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.report.internal.review.Need;
import io.rvi.bench.report.internal.review.Requirements;
import io.rvi.bench.report.internal.review.Review;
import io.rvi.bench.report.internal.review.Scenario;
import io.rvi.bench.report.internal.review.Source;
import io.rvi.bench.result.internal.meaning.Severity;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What may admit a design, what may reject one, and what decides nothing. */
final class ReviewTest {
  private static final Requirements P99_10 = oneSite(Need.P99, 10);
  private static final Cell RAFT_ON_HOSTS = MadeUpRun.cell("raft", 0, Flush.GROUP, Topology.HOSTS);

  @Test
  void shouldSwapTheVerdictAndTheChartWithTheData() {
    assertThat(verdict(P99_10, run().latency(ISR, 4).latency(RAFT, 20).own()))
        .contains("ISR without fsync qualifies.", "Raft with fsync does not qualify.")
        .contains("ISR without fsync has a lower median latency than Raft with fsync.");
    assertThat(verdict(P99_10, run().latency(ISR, 20).latency(RAFT, 4).own()))
        .contains("Raft with fsync qualifies.", "ISR without fsync does not qualify.")
        .contains("Raft with fsync has a lower median latency than ISR without fsync.");
    assertThat(verdict(P99_10, run().latency(ISR, 4).latency(RAFT, 4.2).own()))
        .contains(
            "Both designs qualify.", "No design in this run has a clearly lower median latency.");
  }

  @ParameterizedTest
  @CsvSource({
    "17.9, does not qualify",
    "18, is not decided",
    "21.9, is not decided",
    "22, qualifies"
  })
  void shouldDecideOnlyOutsideTheInterval(double limit, String outcome) {
    assertThat(verdict(oneSite(Need.P99, limit), run().latency(RAFT, 20).own()))
        .contains("- Raft with fsync " + outcome + ".");
  }

  @Test
  void shouldNeverRejectOnAPooledMarkedBorrowedOrForeignTime() {
    Cell otherMinIsr = MadeUpRun.cell("isr", 1, Flush.NONE, Topology.PROCESSES);
    Map<String, Source> doubtful =
        Map.of(
            "but it is pooled",
            run().latency(ISR, 20).pooled().own(),
            "but is unreliable (JVM PAUSES)",
            run().latency(ISR, 20, Mark.JVM_PAUSES).own(),
            "but it was measured at min ISR 1",
            run().planning(ISR).latency(otherMinIsr, 20).own(),
            "but it holds only for this run's machine",
            run().latency(ISR, 20).reported(),
            "but it does not come from your machines",
            run().latency(ISR, 20).published());

    doubtful.forEach(
        (why, source) ->
            assertThat(verdict(P99_10, source))
                .contains("ISR without fsync is not decided.", "is over the limit, " + why)
                .contains("./rvi run --preset designs -P experiment=latency"));
  }

  @Test
  void shouldAdmitOnAPooledTimeButNotOnAMarkedOne() {
    assertThat(
            verdict(P99_10, run().latency(ISR, 4).pooled().latency(RAFT, 4, Mark.JVM_PAUSES).own()))
        .contains("ISR without fsync qualifies. One design is not decided.");
  }

  @Test
  void shouldPreferOwnRunsOnlyIfTheyAreValid() {
    Source published = new MadeUpRun('b').latency(RAFT, 4).published();

    assertThat(verdict(P99_10, published, run().latency(RAFT, 20).own()))
        .contains("Raft with fsync does not qualify.");
    assertThat(
            verdict(
                P99_10, run().latency(RAFT, 20).problem(Severity.DEGRADED, RAFT).own(), published))
        .contains("Raft with fsync qualifies.");
  }

  @Test
  void shouldChartAndRankOneBundleOnly() {
    Source[] sources = {run().latency(ISR, 4).own(), new MadeUpRun('b').latency(RAFT, 40).own()};

    Element page = page(P99_10, sources);

    assertThat(page.select(".charts h3").text())
        .isEqualTo("This run cannot rank the designs by latency");
    assertThat(page.select(".charts .m").eachAttr("data-id"))
        .isNotEmpty()
        .allMatch(id -> id.contains("/isr-"));
    assertThat(row(page, "p99 latency")).contains("measured in A", "measured in B");
  }

  @Test
  void shouldLetTheoryRejectButNotAdmit() {
    Source planned = run().planning(ISR).planning(RAFT).own();

    assertThat(verdict(oneSite(Need.CRASHES, 1), planned))
        .contains(
            "No design is confirmed or ruled out yet.",
            "In theory it survives 1 crash, which was not measured.")
        .contains("for ISR without fsync and Raft with fsync, run: ./rvi run --preset designs");
    assertThat(verdict(oneSite(Need.CRASHES, 2), planned)).contains("No design qualifies.");
    assertThat(verdict(oneSite(Need.POWER, Need.ALL_NODES), planned))
        .contains(
            "No design is confirmed yet. One design does not qualify, and one is not decided.")
        .contains("ISR without fsync does not qualify.", "Raft with fsync is not decided.");
  }

  @Test
  void shouldNotRejectOnACountThatIsOnlyALowerBound() {
    Cell spare = MadeUpRun.cell("isr", 1, Flush.NONE, Topology.PROCESSES);
    String metric = "writes-resume.measured";
    Source stopped = run().total(spare, "tolerance", metric, 1, "crashes").own();
    Source cutShort = run().atLeast(spare, "tolerance", metric, 1, "crashes").own();

    assertThat(verdict(oneSite(Need.CRASHES, 2), stopped)).contains("It survived only 1 crash.");
    assertThat(verdict(oneSite(Need.CRASHES, 2), cutShort)).contains("is not decided.");
    assertThat(verdict(oneSite(Need.CRASHES, 1), cutShort)).contains("qualifies.");
  }

  @Test
  void shouldOfferALooserLimitOnlyIfThatIsAllThatFails() {
    Source source = run().latency(ISR, 20).own();
    Map<Need, Double> both = Map.of(Need.P99, 10.0, Need.POWER, Need.ALL_NODES);

    assertThat(verdict(P99_10, source)).contains("would meet a p99 limit of 22 ms.");
    assertThat(verdict(new Requirements(Scenario.ONE_SITE, 0, 0, both), source))
        .doesNotContain("would meet");
  }

  @Test
  void shouldSayIfRecordsSurviveADiskLossButAreNotServed() {
    Source source =
        run()
            .total(ISR, "tolerance", "permanent-loss.measured", 1, "disks")
            .total(ISR, "tolerance", "permanent-loss.served", 0, "trials")
            .own();

    assertThat(verdict(oneSite(Need.DISKS, 1), source))
        .contains("It survived 1 disk loss, but service did not return.");
  }

  @Test
  void shouldRejectAViolationWhateverIsRequired() {
    Source unsafe = new MadeUpRun('b').planning(RAFT).problem(Severity.UNSAFE, RAFT).own();

    assertThat(verdict(P99_10, run().latency(RAFT, 4).published(), unsafe))
        .contains("No design qualifies.", "violated a safety guarantee in rvi:bbbbbbbbbbbb");
  }

  @Test
  void shouldJudgeTheLongestStallAndNotTheMedian() {
    Source source = run().stalls(ISR, 700, 600).stalls(RAFT, 20, 600).own();

    assertThat(verdict(oneSite(Need.STALL, 1_000), source))
        .contains("Raft with fsync qualifies.", "stall of 1050 ms is over the limit.")
        .contains("Losing a follower stalls ISR longer than Raft.");
    assertThat(
            verdict(
                new Requirements(Scenario.DISTANT_SITES, 0, 0, Map.of(Need.STALL, 1_000.0)),
                source))
        .contains("No design is confirmed or ruled out yet.", "measured within one site");
  }

  @Test
  void shouldNotTakeLoopbackLatencyForThatOfZonesOrOfOtherHardware() {
    Source loopback = run().setting(Conditions.FSYNC, "140us").latency(RAFT, 4).own();
    Map<Need, Double> needs = Map.of(Need.P99, 10.0);

    for (Requirements wanted :
        List.of(
            new Requirements(Scenario.THREE_ZONES, 0, 0, needs),
            new Requirements(Scenario.ONE_SITE, 2, 0, needs),
            new Requirements(Scenario.ONE_SITE, 0, 2, needs))) {
      assertThat(verdict(wanted, loopback))
          .contains("is not decided. Its p99 was not measured in this scenario.");
    }
    assertThat(verdict(new Requirements(Scenario.DISTANT_SITES, 9, 2, needs), loopback))
        .contains("does not qualify.", "a round trip of 9 ms and an fsync of 2 ms");
  }

  @Test
  void shouldTakeLatencyOnRealHostsForThatOfZones() {

    Source own = run().setting(Conditions.ROUND_TRIP, "1200us").latency(RAFT_ON_HOSTS, 6).own();
    Source published =
        new MadeUpRun('b')
            .time(RAFT, "deployment", "append.p50", 6)
            .time(RAFT, "deployment", "append.p99", 12)
            .total(RAFT, "deployment", "zone-loss.worst", 2_000, "ms")
            .total(RAFT, "deployment", "records.lost", 0, "records")
            .published();
    Requirements wanted =
        new Requirements(Scenario.THREE_ZONES, 0, 0, Map.of(Need.ZONE, 1.0, Need.P99, 10.0));

    assertThat(verdict(wanted, published)).contains("Raft with fsync is not decided.");
    assertThat(verdict(wanted, published, own)).contains("Raft with fsync qualifies.");
  }

  @Test
  void shouldRejectADesignThatLostRecordsWithAZone() {
    Source source =
        run()
            .total(RAFT, "deployment", "zone-loss.worst", 2_000, "ms")
            .total(RAFT, "deployment", "records.lost", 3, "records")
            .published();

    assertThat(verdict(Requirements.usual(Scenario.THREE_ZONES, 0), source))
        .contains("does not qualify. It lost 3 acknowledged records in the zone trials.");
  }

  @Test
  void shouldSayWhatOnePowerLossTookAndWhoWaited() {
    Cell unsynced = MadeUpRun.cell("raft", 0, Flush.NONE, Topology.PROCESSES);
    Source source =
        run()
            .total(unsynced, "durability", "acker-with-laggards.lost", 473, "records")
            .total(ISR, "durability", "acker-with-laggards.lost", 0, "records")
            .total(ISR, "durability", "acker-with-laggards.resumed.with-intact", 5, "trials")
            .published();

    assertThat(verdict(oneSite(Need.POWER, Need.ONE_NODE), source))
        .contains("Raft without fsync does not qualify. It lost 473 acknowledged records")
        .contains(
            "ISR without fsync qualifies.",
            "another lags and the leader crashes, but stopped until that leader returned.");
  }

  @Test
  void shouldNotAdmitOnAPowerLossThatErasedNothingOrThatAnotherRunContradicts() {
    Requirements wanted = oneSite(Need.POWER, Need.ONE_NODE);
    String lost = "acker-with-laggards.lost";
    MadeUpRun kept = run().total(ISR, "durability", lost, 0, "records");
    Source losing = new MadeUpRun('b').total(ISR, "durability", lost, 7, "records").published();

    assertThat(verdict(wanted, kept.own())).contains("ISR without fsync qualifies.");
    assertThat(verdict(wanted, kept.own(), losing)).contains("It lost 7 acknowledged records");
    assertThat(
            verdict(
                wanted,
                kept.total(ISR, "durability", "acker-with-laggards.erasing", 0, "trials").own()))
        .contains("is not decided. Its power losses came after write-back");
  }

  @Test
  void shouldSuggestCheckingAPassOnlyIfItComesFromOtherHardware() {
    assertThat(verdict(P99_10, run().latency(RAFT, 4).published()))
        .contains("Raft with fsync qualifies.", "To measure the p99 on your own machines");
    assertThat(verdict(P99_10, run().latency(RAFT, 4).own())).contains("need no further run.");
  }

  @Test
  void shouldShowTheHigherRateAndMatchedWindows() {
    Source source =
        run()
            .setting("roundTrips", "20ms")
            .latency(ISR, 4)
            .time(ISR, "latency", "high-rate.append.response.p99", 7)
            .time(ISR, "distance", "20ms.p50", 39)
            .time(ISR, "distance", "20ms.p99", 60)
            .time(ISR, "distance", "20ms-matched.p99", 35)
            .own();
    Requirements distant = new Requirements(Scenario.DISTANT_SITES, 0, 0, Map.of(Need.P99, 40.0));

    assertThat(row(page(P99_10, source), "p99 at the higher rate")).contains("7 ms");
    assertThat(row(page(distant, source), "p99 with matched windows")).contains("35 ms");
    assertThat(verdict(distant, source)).contains("With matched windows it was 35 ms.");
  }

  @Test
  void shouldSayWhatAPassRestsOn() {
    Source source =
        run()
            .setting(Conditions.FSYNC, "170us")
            .time(RAFT, "deployment", "append.p50", 2)
            .time(RAFT, "deployment", "append.p99", 4)
            .pooled()
            .published();

    assertThat(
            verdict(new Requirements(Scenario.THREE_ZONES, 0, 0, Map.of(Need.P99, 10.0)), source))
        .contains("Zones were simulated.", "An fsync took 0.17 ms", "although it is pooled.");
  }

  @ParameterizedTest
  @EnumSource
  void shouldDecideOnAStallOnlyAtItsOwnRoundTrip(Scenario scenario) {
    Source far = run().setting(Conditions.ROUND_TRIP, "6ms").stalls(RAFT_ON_HOSTS, 20, 600).own();
    Source near = run().setting(Conditions.ROUND_TRIP, "1ms").stalls(RAFT_ON_HOSTS, 20, 600).own();

    for (double limit : List.of(100.0, 2_000.0)) {
      Map<Need, Double> needs = Map.of(Need.STALL, limit);
      for (Source source : List.of(far, near)) {
        assertThat(verdict(new Requirements(scenario, 150, 0, needs), source))
            .contains("Raft with fsync is not decided.", "stalls on your own machines");
      }
      assertThat(verdict(new Requirements(scenario, 6, 0, needs), far))
          .contains(limit > 900 ? "fsync qualifies." : "fsync does not qualify.");
    }
  }

  @ParameterizedTest
  @CsvSource({"800, does not qualify", "1000, is not decided", "2000, qualifies"})
  void shouldNotLetACrashAnswerForALongerZoneLoss(double limit, String outcome) {
    Source crashes = run().stalls(RAFT_ON_HOSTS, 20, 600).own();
    Source zones =
        new MadeUpRun('b').total(RAFT, "deployment", "zone-loss.worst", 2_000, "ms").published();

    assertThat(
            verdict(
                new Requirements(Scenario.THREE_ZONES, 0, 0, Map.of(Need.STALL, limit)),
                crashes,
                zones))
        .contains("- Raft with fsync " + outcome + ".", "900 ms after a crash");
  }

  @Test
  void shouldJudgeAZoneLossOnOwnHostsAndSayWhetherTheirZonesAreKnown() {
    MadeUpRun own =
        run()
            .time(RAFT_ON_HOSTS, "deployment", "zone-loss.led", 1_000)
            .time(RAFT_ON_HOSTS, "deployment", "zone-loss.followed", 100)
            .total(RAFT_ON_HOSTS, "deployment", "zone-loss.worst", 2_000, "ms");
    Requirements wanted = new Requirements(Scenario.THREE_ZONES, 0, 0, Map.of(Need.STALL, 1_500.0));

    assertThat(verdict(wanted, own.own()))
        .contains("Raft with fsync does not qualify.", "not known to be in different zones")
        .doesNotContain("after a crash");
    assertThat(verdict(wanted, own.setting(HostZones.OWN, "a, b, c").own()))
        .doesNotContain("not known to be in different zones");
  }

  @Test
  void shouldOfferOwnStallsAndHalfTheDetectionTime() {
    Source source = run().setting("failureDetection", "300ms").stalls(RAFT, 20, 600).published();

    assertThat(verdict(oneSite(Need.STALL, 100), source))
        .contains("-P failureDetection=150ms", "To measure stalls on your own machines");
  }

  @Test
  void shouldNotRejectOnAMarkedCount() {
    Source source =
        run().marked(RAFT, "tolerance", "writes-resume.measured", 0, Mark.JVM_PAUSES).own();

    assertThat(verdict(oneSite(Need.CRASHES, 1), source))
        .contains("Raft with fsync is not decided.", "but is unreliable (JVM PAUSES)");
    assertThat(verdict(oneSite(Need.CRASHES, 2), source))
        .contains("does not qualify. In theory it survives only 1 crash.");
  }

  @Test
  void shouldRejectADesignThatRestartedWithoutItsRecords() {
    Source source =
        run()
            .total(ISR, "tolerance", "permanent-loss.measured", 1, "disks")
            .total(ISR, "tolerance", "permanent-loss.lost", 4, "records")
            .own();

    assertThat(verdict(oneSite(Need.DISKS, 1), source))
        .contains("does not qualify. It lost 4 acknowledged records when it restarted");
  }

  @ParameterizedTest
  @CsvSource({"0, 5, qualifies", "3, 5, is not decided", "0, 4, is not decided"})
  void shouldAdmitOnAPowerLossOnlyIfTheLogWasReadBack(int unavailable, int served, String outcome) {
    Source source =
        run()
            .total(RAFT, "durability", "all.lost", 0, "records")
            .total(RAFT, "durability", "all.trials", 5, "trials")
            .total(RAFT, "durability", "all.unavailable", unavailable, "records")
            .total(RAFT, "durability", "all.served", served, "trials")
            .own();

    assertThat(verdict(oneSite(Need.POWER, Need.ALL_NODES), source))
        .contains("- Raft with fsync " + outcome + ".");
  }

  @ParameterizedTest
  @CsvSource({"5, 3", "7, 4"})
  void shouldOfferCommandsThatRunTheDesign(int replicas, String minInSync) {
    Cell cell =
        new Cell(
            "isr",
            replicas,
            Flush.GROUP,
            1_024,
            Topology.PROCESSES,
            Map.of(Cell.MIN_IN_SYNC, minInSync),
            false,
            ISR.declaration());
    Source source = run().planning(cell).own();

    Plan power = offered(oneSite(Need.POWER, Need.ALL_NODES), source);
    assertThat(Objects.requireNonNull(power.durability()).cells())
        .extracting(Cell::name)
        .containsExactly(cell.name());
    assertThat(
            offered(oneSite(Need.STALL, 1_000), source).steps().stream()
                .filter(
                    step ->
                        step instanceof Step.OutageStep one
                            && one.cell().name().equals(cell.name()))
                .flatMap(step -> ((Step.OutageStep) step).events().stream())
                .filter(OutageEvent.LEADER_KILL::equals))
        .hasSize(21);
  }

  /** The plan of the only command in a verdict. */
  private static Plan offered(Requirements wanted, Source source) {
    String text = verdict(wanted, source);
    String command =
        text.substring(text.indexOf("--preset ")).strip().replace("--preset ", "preset=");
    ConfigSources sources = new ConfigSources(null, Map.of(), List.of(command.split(" -P ", -1)));
    return PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources)).plan();
  }

  private static MadeUpRun run() {
    return new MadeUpRun('a');
  }

  private static Requirements oneSite(Need need, double value) {
    return new Requirements(Scenario.ONE_SITE, 0, 0, Map.of(need, value));
  }

  private static String verdict(Requirements wanted, Source... sources) {
    List<String> lines = TextRenderer.render(new Review(List.of(sources)).verdict(wanted), 1_000);
    return String.join(" ", lines).replaceAll(" +", " ");
  }

  private static Element page(Requirements wanted, Source... sources) {
    return Jsoup.parse(
        Objects.requireNonNull(new Review(List.of(sources)).files(wanted).get(Review.HTML)));
  }

  private static String row(Element page, String title) {
    return page.expectFirst(".matrix tr:has(th:containsOwn(" + title + "))").text();
  }
}
