package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.experiment.distance.Distance;
import io.rvi.bench.experiment.distance.DistanceExperiment;
import io.rvi.bench.experiment.distance.DistanceFinding;
import io.rvi.bench.experiment.distance.WindowedDesign;
import io.rvi.bench.experiment.distance.Windows;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.SlowFindings;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.Samples;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.ReplicationProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the reported figures for distant nodes and followers, using made-up latencies. */
@Tag("slow")
final class NetworkFindingsTest {

  private static final Distance FAR = Distance.of(Duration.ofMillis(20));
  private static final Distance FOLLOWER = Distance.ofFollower(Duration.ofMillis(40));

  private static final WindowedDesign ISR =
      new WindowedDesign("isr-n3-m2-none-1024", "isr", Flush.NONE, Windows.CONFIGURED);
  private static final WindowedDesign MATCHED = ISR.with(Windows.MATCHED);
  private static final WindowedDesign KAFKA =
      new WindowedDesign("kafka-n3-m2-none-1024", "kafka", Flush.NONE, Windows.CONFIGURED);
  private static final WindowedDesign RAFT =
      new WindowedDesign("raft-n3-group-1024", "raft", Flush.GROUP, Windows.CONFIGURED);

  private static final List<Flush> BOTH_CLASSES = List.of(Flush.NONE, Flush.GROUP);

  private static final Plan PLAN =
      PlanDraft.plan(
              new RunConfigReader(Lab.backends())
                  .read(new ConfigSources(null, Map.of(), List.of("preset=designs-network"))))
          .plan();

  @TempDir Path bundle;

  @Test
  void shouldFindEachFigureByDesignDistanceAndPercentile() throws IOException {
    ReportData data = data(run(40, 25, 140, 20));

    assertThat(value(data, MATCHED, "follower-40ms-matched.p50")).isPresent();
    assertThat(value(data, RAFT, "20ms.p50.against-isr-flush-none")).contains(0.5);
    assertThat(value(data, RAFT, "20ms.p50.against-isr-flush-none-matched")).contains(0.8);
    assertThat(value(data, MATCHED, "20ms-matched.p50.against-isr")).contains(0.625);
    assertThat(value(data, KAFKA, "20ms.p50.against-isr")).contains(3.5);
    assertThat(shareOfRaftsLead(run())).contains(75.0);
    assertThat(value(data, ISR, "20ms.p50.window-share.against-kafka")).isEmpty();
    assertThat(Samples.values(Samples.page(data), "Median latency with 40 ms")).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({"20, 40", "21, 20"})
  void shouldNotSplitALeadThatIsAbsentOrTiny(long isr, long raft) throws IOException {
    assertThat(shareOfRaftsLead(run(isr, 18, 140, raft))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 20, 40", "6, 40, 20"})
  void shouldNeedALeadBothInEveryRepetitionAndOverall(int changed, long medianMs, long slicesMs)
      throws IOException {
    assertThat(shareOfRaftsLead(run(40, 25, 140, 20))).isPresent();

    for (int fork = 0; fork < changed; fork++) {
      long scale = 1_000_000L * (fork + 1);
      LoadFinding load =
          SampleLoads.with(
              load(slicesMs * scale, 0), Map.of("p50", load(medianMs * scale, 0).p50()));
      List<DistanceFinding.Load> loads = List.of(new DistanceFinding.Load(FAR, load));
      write(RAFT, new DistanceFinding(RAFT.cell(), fork, loads, null, BOTH_CLASSES, Map.of()));
    }

    assertThat(shareOfRaftsLead(run())).isEmpty();
  }

  @Test
  void shouldNotPairFlushClassesThatHadTrialsOfTheirOwn() throws IOException {
    store(ISR, 40, 0, List.of());
    store(KAFKA, 140, 0, List.of());
    store(RAFT, 20, 0, List.of());
    ReportData data = data(run());

    assertThat(value(data, KAFKA, "20ms.p50.against-isr")).isPresent();
    assertThat(value(data, RAFT, "20ms.p50.against-isr-flush-none")).isEmpty();
  }

  @Test
  void shouldDegradeDesignsThatDidNotFitIntoMemoryTogether() throws IOException {
    store(ISR, 40, 0, BOTH_CLASSES);
    store(MATCHED, 25, 0, BOTH_CLASSES);
    store(RAFT, 20, 1, BOTH_CLASSES);

    assertThat(verdict(run()).sentence()).startsWith("DEGRADED").contains("not paired");
    assertThat(shareOfRaftsLead(run())).isEmpty();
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

  private static Optional<Double> value(ReportData data, WindowedDesign design, String metric) {
    return data.figures().measured("distance", design.cell(), metric).map(Figures::value);
  }

  private static Optional<Double> shareOfRaftsLead(RunData run) {
    return value(data(run), ISR, "20ms.p50.window-share.against-raft-flush-group");
  }

  private static RunVerdict verdict(RunData run) {
    RunVerdict verdict = new RunVerdict();
    new DistanceExperiment().judge(run, verdict);
    return verdict;
  }

  private static ReportData data(RunData run) {
    List<CitedFigure> figures = DescribedFigure.figures(new DistanceExperiment().figures(run));
    Cell.Declaration inSync = new Cell.Declaration(ReplicationProtocol.IN_SYNC_SET, false);
    Cell.Declaration majority = new Cell.Declaration(ReplicationProtocol.MAJORITY, false);
    return Samples.declaring(
        Samples.data(run.table(), figures, conditions()),
        Map.of("isr", inSync, "kafka", inSync, "raft", majority));
  }

  private static Conditions conditions() {
    return Samples.conditions(
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of()),
        """
        {"%s": {"value": "2ms, 20ms", "origin": "default"}, "%s": {"value": "40ms", "origin": "default"}}
        """
            .formatted(Distance.KEY, Distance.FOLLOWER_KEY),
        "{}");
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

  private void store(WindowedDesign design, long ms, int set, List<Flush> flushes)
      throws IOException {
    for (int fork = 0; fork < PLAN.repetitions(); fork++) {
      LoadFinding load = load(ms * 1_000_000 * (fork + 1), set);
      List<DistanceFinding.Load> loads =
          List.of(new DistanceFinding.Load(FAR, load), new DistanceFinding.Load(FOLLOWER, load));
      write(design, new DistanceFinding(design.cell(), fork, loads, null, flushes, keys(design)));
    }
  }

  /**
   * Builds a load whose speed differs between repetitions and between its time slices, as a host's
   * speed does. The analysis must cancel out these differences by pairing the slices of two loads.
   */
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

  private static Map<String, String> keys(WindowedDesign design) {
    return design.windows() == Windows.MATCHED ? Map.of("replicationWindow", "8") : Map.of();
  }

  private void write(WindowedDesign design, DistanceFinding finding) throws IOException {
    Path directory = bundle.resolve(RawCheck.directory(design.cell(), finding.fork()));
    Files.writeString(
        Files.createDirectories(directory).resolve(DistanceFinding.file(design.windows())),
        RunFiles.write(finding));
  }
}
