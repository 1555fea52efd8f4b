package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.engine.RunVerdict;
import io.rvi.bench.analysis.internal.raw.RawCheck;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfigReader;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.SampleLoads;
import io.rvi.bench.experiment.Slices;
import io.rvi.bench.experiment.SlowFindings;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.internal.experiments.distance.analysis.Design;
import io.rvi.bench.internal.experiments.distance.analysis.Distance;
import io.rvi.bench.internal.experiments.distance.analysis.DistanceAnalysis;
import io.rvi.bench.internal.experiments.distance.analysis.DistanceFinding;
import io.rvi.bench.internal.experiments.distance.analysis.DistanceIndex;
import io.rvi.bench.internal.experiments.distance.analysis.DistanceReporter;
import io.rvi.bench.internal.experiments.distance.analysis.Windows;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.report.internal.DescribedFigure;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Validity;
import io.rvi.spi.ReplicationProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What reports conclude about distant nodes and followers. The latencies are made up. */
final class NetworkFindingsTest {
  private static final String DISTANCE_BUNDLE = "20261228T180013Z-21d4c0a3";

  private static final Distance FAR = Distance.of(Duration.ofMillis(20));
  private static final Distance FOLLOWER = Distance.ofFollower(Duration.ofMillis(40));

  private static final Design ISR =
      new Design("isr-n3-m2-none-1024", "isr", Flush.NONE, Windows.CONFIGURED);
  private static final Design MATCHED = ISR.with(Windows.MATCHED);
  private static final Design KAFKA =
      new Design("kafka-n3-m2-none-1024", "kafka", Flush.NONE, Windows.CONFIGURED);
  private static final Design RAFT =
      new Design("raft-n3-group-1024", "raft", Flush.GROUP, Windows.CONFIGURED);

  private static final List<Flush> BOTH_CLASSES = List.of(Flush.NONE, Flush.GROUP);

  private static final Plan PLAN =
      PlanDraft.plan(
              new RunConfigReader(Lab.backends())
                  .read(new ConfigSources(null, Map.of(), List.of("preset=designs-network"))))
          .plan();

  @TempDir Path bundle;

  @Test
  void shouldFindEachFigureByDesignDistanceAndPercentile() throws IOException {
    DistanceIndex index = new DistanceIndex(data(run(40, 25, 140, 20)));

    assertThat(index.designs()).containsExactly(ISR, MATCHED, KAFKA, RAFT);
    assertThat(index.distances()).containsExactly(FAR, FOLLOWER);
    assertThat(index.latency(MATCHED, FOLLOWER, Design.Percentile.P50).orElseThrow().id())
        .hasToString("distance/isr-n3-m2-none-1024/follower-40ms-matched.p50");
    assertThat(index.ratio(RAFT, ISR, FAR).filter(Figures::hasInterval).map(Figures::value))
        .contains(0.5);
    assertThat(index.ratio(RAFT, MATCHED, FAR).map(Figures::value)).contains(0.8);
    assertThat(index.ratio(MATCHED, ISR, FAR).map(Figures::value)).contains(0.625);
    assertThat(index.ratio(KAFKA, ISR, FAR).map(Figures::value)).contains(3.5);
    assertThat(index.windowShare(ISR, RAFT, FAR).map(Figures::value)).contains(75.0);
    assertThat(index.windowShare(ISR, KAFKA, FAR)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "40 | 25 | 140 | 20 | raft | 75 % | mixes protocol, implementation and flush class",
        "40 | 25 | 20 | 140 | kafka | 75 % | is due to the implementation",
        "25 | 40 | 140 | 20 | raft | no clear part | mixes protocol"
      })
  void shouldSayWhoseLeadTheWindowsRemove(
      long isr, long matched, long kafka, long raft, String ahead, String share, String rest)
      throws IOException {
    assertThat(findings(data(run(isr, matched, kafka, raft))))
        .noneMatch(finding -> finding.contains("Cause:"))
        .anyMatch(
            finding -> finding.contains("one follower's round trip") && finding.contains("kafka"))
        .filteredOn(finding -> finding.startsWith("Of the lead"))
        .singleElement()
        .asString()
        .startsWith("Of the lead of " + ahead)
        .contains("matching the windows of isr removes " + share, "any rest " + rest);
  }

  @ParameterizedTest
  @CsvSource({"20, 40", "21, 20"})
  void shouldNotSplitALeadThatIsAbsentOrTiny(long isr, long raft) throws IOException {
    assertThat(findings(data(run(isr, 18, 140, raft))))
        .isNotEmpty()
        .noneMatch(finding -> finding.contains("lead"));
  }

  @ParameterizedTest
  @CsvSource({"1, 20, 40", "6, 40, 20"})
  void shouldNeedALeadBothInEveryRepetitionAndOverall(int changed, long medianMs, long slicesMs)
      throws IOException {
    assertThat(new DistanceIndex(data(run(40, 25, 140, 20))).windowShare(ISR, RAFT, FAR))
        .isPresent();

    for (int fork = 0; fork < changed; fork++) {
      long scale = 1_000_000L * (fork + 1);
      LoadFinding load =
          SampleLoads.with(
              load(slicesMs * scale, 0), Map.of("p50", load(medianMs * scale, 0).p50()));
      List<DistanceFinding.Load> loads = List.of(new DistanceFinding.Load(FAR, load));
      write(RAFT, new DistanceFinding(RAFT.cell(), fork, loads, null, BOTH_CLASSES, Map.of()));
    }

    assertThat(new DistanceIndex(data(run())).windowShare(ISR, RAFT, FAR)).isEmpty();
  }

  @Test
  void shouldNotPairFlushClassesThatHadTrialsOfTheirOwn() throws IOException {
    store(ISR, 40, 0, List.of());
    store(KAFKA, 140, 0, List.of());
    store(RAFT, 20, 0, List.of());
    DistanceIndex index = new DistanceIndex(data(run()));

    assertThat(index.ratio(KAFKA, ISR, FAR)).isPresent();
    assertThat(index.ratio(RAFT, ISR, FAR)).isEmpty();
  }

  @Test
  void shouldDegradeDesignsThatDidNotFitIntoMemoryTogether() throws IOException {
    store(ISR, 40, 0, BOTH_CLASSES);
    store(MATCHED, 25, 0, BOTH_CLASSES);
    store(RAFT, 20, 1, BOTH_CLASSES);

    assertThat(verdict(run()).sentence()).startsWith("DEGRADED").contains("not paired");
    assertThat(new DistanceIndex(data(run())).windowShare(ISR, RAFT, FAR)).isEmpty();
  }

  @Test
  void shouldInvalidateARunWhoseMatchedClusterFailed() throws IOException {
    store(ISR, 40, 0, BOTH_CLASSES);
    assertThat(verdict(run()).validity()).isEqualTo(Validity.VALID);

    write(
        MATCHED,
        new DistanceFinding(ISR.cell(), 0, List.of(), "no leader", BOTH_CLASSES, keys(MATCHED)));

    assertThat(verdict(run()).sentence())
        .startsWith("INVALID")
        .contains("matched windows: FAILED: no leader");
  }

  @Test
  void shouldSayThatTheBaselinesRatioFollowsFromTheJitter() throws IOException {
    String page = SharedRuns.rendered(DISTANCE_BUNDLE, ReportFiles.HTML);

    assertThat(Jsoup.parse(page).select(".findings li:contains(instead of a majority)").text())
        .contains("1.11 x", "follows from the chosen jitter");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "87 | 2 | MAJORITY | true | isr | rule alone takes 41 ms for isr (min ISR 1) and 1 ms for other.",
        "2 | 87 | MAJORITY | true | other | rule alone takes 41 ms for isr (min ISR 1) and 1 ms for other.",
        "87 | 2 | MAJORITY | false | isr | cannot tell protocol from implementation.",
        "87 | 2 | IN_SYNC_SET | false | isr | Cause: the implementation, not the protocol."
      })
  void shouldNameTheCauseOfASlowFollowersCostOnlyIfNothingElseDiffers(
      double isrMs,
      double otherMs,
      ReplicationProtocol protocol,
      boolean hasBaselines,
      String slower,
      String ending) {
    DecisionTable table = Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("other", 3, 1, 1));
    List<CitedFigure> figures = new ArrayList<>();
    figures.addAll(List.of(slowed("isr", "", isrMs), slowed("other", "", otherMs)));
    if (hasBaselines) {
      figures.addAll(List.of(slowed("isr", ".baseline", 41), slowed("other", ".baseline", 1)));
    }
    ReportData data =
        Samples.declaring(
            Samples.data(table, figures, conditions()),
            Map.of(
                "isr", new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, true),
                "other", new Cell.Declaration(protocol, false)));

    assertThat(findings(data))
        .filteredOn(finding -> finding.startsWith("One slow follower costs " + slower))
        .singleElement()
        .asString()
        .endsWith(ending);
  }

  private static CitedFigure slowed(String backend, String suffix, double ms) {
    return CitedFigure.of(
        new FigureId("slow", backend + "-n3-none-1024", "delay-20ms.p50.settled" + suffix),
        ms,
        "ms");
  }

  private static RunVerdict verdict(RunData run) {
    RunVerdict verdict = new RunVerdict();
    new DistanceAnalysis().judge(run, verdict);
    return verdict;
  }

  private static List<String> findings(ReportData data) {
    return Samples.page(data).select(".findings li").eachText();
  }

  private static ReportData data(RunData run) {
    List<CitedFigure> figures = DescribedFigure.figures(new DistanceReporter().figures(run));
    Cell.Declaration inSync = new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, false);
    Cell.Declaration majority = new Cell.Declaration(ReplicationProtocol.MAJORITY, false);
    return Samples.declaring(
        Samples.data(run.table(), figures, conditions()),
        Map.of("isr", inSync, "kafka", inSync, "raft", majority));
  }

  private static Conditions conditions() {
    return new Conditions(
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of()),
        List.of(
            new Conditions.Fact(Distance.KEY, "2ms, 20ms"),
            new Conditions.Fact(Distance.FOLLOWER_KEY, "40ms")),
        "./rvi run");
  }

  private RunData run(long isrMs, long matchedMs, long kafkaMs, long raftMs) throws IOException {
    store(ISR, isrMs, 0, BOTH_CLASSES);
    store(MATCHED, matchedMs, 0, BOTH_CLASSES);
    store(KAFKA, kafkaMs, 0, BOTH_CLASSES);
    store(RAFT, raftMs, 0, BOTH_CLASSES);
    return run();
  }

  private RunData run() {
    return new RunData(PLAN, SlowFindings.findings(), bundle);
  }

  private void store(Design design, long ms, int set, List<Flush> flushes) throws IOException {
    for (int fork = 0; fork < PLAN.repetitions(); fork++) {
      LoadFinding load = load(ms * 1_000_000 * (fork + 1), set);
      List<DistanceFinding.Load> loads =
          List.of(new DistanceFinding.Load(FAR, load), new DistanceFinding.Load(FOLLOWER, load));
      write(design, new DistanceFinding(design.cell(), fork, loads, null, flushes, keys(design)));
    }
  }

  /** The host's speed differs between repetitions and between rounds, which pairing must cancel. */
  private static LoadFinding load(long ns, int set) {
    List<Slices.Slice> slices =
        IntStream.of(2, 1, 3, 1, 2)
            .mapToObj(factor -> new Slices.Slice(600, factor * ns, List.of()))
            .toList();
    return SampleLoads.with(
        SampleLoads.late(0, 0),
        Map.of(
            "p50", new Percentile(0.5, 2 * ns, false, true, 3_000),
            "slices", new Slices(set, slices, null)));
  }

  private static Map<String, String> keys(Design design) {
    return design.windows() == Windows.MATCHED ? Map.of("replicationWindow", "8") : Map.of();
  }

  private void write(Design design, DistanceFinding finding) throws IOException {
    Path directory = bundle.resolve(RawCheck.directory(design.cell(), finding.fork()));
    Files.writeString(
        Files.createDirectories(directory).resolve(DistanceFinding.file(design.windows())),
        RunJson.write(finding));
  }
}
