package io.rvi.bench.experiment.latency;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.Planner;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.upgrade.Upgrade;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the figures, findings and validity of latency measurements at two rates, using synthetic
 * loads.
 */
final class DesignsReportTest {
  private static final Cell ISR = cell("isr", Flush.NONE);
  private static final Cell ISR_FSYNC = cell("isr", Flush.GROUP);
  private static final Cell RAFT = cell("raft", Flush.NONE);
  private static final Cell RAFT_FSYNC = cell("raft", Flush.GROUP);
  private static final LatencyIds BASE = new LatencyIds(LoadLevel.BASE);
  private static final LatencyIds HIGH = new LatencyIds(LoadLevel.HIGH);
  private static final int ROUNDS = 10;
  private static final long SECOND_NS = 1_000_000_000;

  private final Random random = new Random(7);
  private final List<Cell> cells = new ArrayList<>();
  private final List<CellFinding> found = new ArrayList<>();
  private int repetitions = 5;
  private int highRateAppends = 100;

  @TempDir private Path directory;

  @Test
  void shouldPairDesignsOfUnequalFlushClassesAtBothRates() throws IOException {
    addFourDesigns();
    RunData run = run();
    FigureIndex figures = figures(run);

    CitedFigure base = paired(figures, BASE.ratio(row(run, RAFT_FSYNC), row(run, ISR)));
    CitedFigure high = paired(figures, HIGH.ratio(row(run, RAFT_FSYNC), row(run, ISR)));

    assertThat(base.id()).hasToString("ratio/raft-n3-group-1024/p50.against-isr-flush-none");
    assertThat(base.value()).isCloseTo(4, within(0.1));
    assertThat(high.id())
        .hasToString("ratio/raft-n3-group-1024/high-rate.p50.against-isr-flush-none");
    assertThat(high.value()).isCloseTo(10, within(0.2));
    assertThat(paired(figures, HIGH.ratio(row(run, RAFT), row(run, ISR))).value())
        .isCloseTo(5, within(0.1));
    Basis basis = Objects.requireNonNull(new RunReport(run).bases().get(high.id()));
    assertThat(basis.load()).isEqualTo("2000 appends/s");
    assertThat(basis.subject().cells()).containsExactly(RAFT_FSYNC.name(), ISR.name());
  }

  @Test
  void shouldGiveTheCostOfFsyncInMillisecondsWhereTheFactorsDiffer() throws IOException {
    addFourDesigns();
    RunData run = run();
    FigureIndex figures = figures(run);

    for (Cell cell : List.of(ISR_FSYNC, RAFT_FSYNC)) {
      CitedFigure added = paired(figures, BASE.fsyncCost(cell.name()));
      assertThat(added.unit()).isEqualTo("ms");
      assertThat(Figures.low(added)).isBetween(0.45, Figures.value(added));
      assertThat(Figures.high(added)).isBetween(Figures.value(added), 0.55);
    }
    assertThat(paired(figures, BASE.ratio(row(run, ISR_FSYNC), row(run, ISR))).value())
        .isCloseTo(2, within(0.05));
    assertThat(paired(figures, BASE.ratio(row(run, RAFT_FSYNC), row(run, RAFT))).value())
        .isCloseTo(1.33, within(0.05));
    assertThat(paired(figures, HIGH.fsyncCost(RAFT_FSYNC.name())).value())
        .isCloseTo(1, within(0.05));
  }

  @Test
  void shouldSummariseEachRateUnderItsOwnName() throws IOException {
    add(ISR, 0.5, 3);
    add(RAFT_FSYNC, 2, 1);

    assertThat(page())
        .contains("Median latency (100 appends/s)", "Median latency (2000 appends/s)");
  }

  @Test
  void shouldNotRankDesignsByOneRepetition() throws IOException {
    repetitions = 1;
    addFourDesigns();

    assertThat(page()).contains("Median latency (").doesNotContain("Median latency relative to");
  }

  @Test
  void shouldPoolTheTailOfTheHighRateOverRepetitions() throws IOException {
    highRateAppends = 6_000;
    add(ISR, 0.5, 1);

    CitedFigure tail = figures(run()).find(HIGH.percentile(ISR.name(), 0.999)).orElseThrow();

    assertThat(tail.note()).isEqualTo("pooled over 30000 operations");
    // The synthetic latencies are uniformly distributed, and the highest is 2% above the median.
    assertThat(Figures.low(tail)).isBetween(1.0199, Figures.value(tail));
    assertThat(Figures.high(tail)).isBetween(Figures.value(tail), 1.02);
  }

  @Test
  void shouldMarkButNotDegradeADesignThatFillsTheCpusAtTheHighRate() throws IOException {
    add(RAFT_FSYNC, 2, 3);
    add(ISR, 0.5, 1);
    changeHighRate(RAFT_FSYNC, Map.of("conditions", conditions(1.8, 0)));
    RunData run = run();
    FigureIndex figures = figures(run);

    assertThat(verdict().validity()).isEqualTo(Validity.VALID);
    assertThat(
            List.of(
                paired(figures, HIGH.percentile(RAFT_FSYNC.name(), 0.5)),
                paired(figures, HIGH.ratio(row(run, RAFT_FSYNC), row(run, ISR)))))
        .allSatisfy(figure -> assertThat(figure.marks()).containsExactly(Mark.CPU_STARVED));
    assertThat(paired(figures, BASE.percentile(RAFT_FSYNC.name(), 0.5)).marks()).isEmpty();
    assertThat(page()).contains("CPU STARVED means that the CPUs were overloaded");
  }

  @Test
  void shouldDegradeARunWhoseHighRateWasDisturbedOrMissed() throws IOException {
    add(ISR, 0.5, 1);
    add(RAFT, 1.5, 1);
    add(RAFT_FSYNC, 2, 3);
    changeHighRate(ISR, Map.of("conditions", conditions(0.5, 0.2)));
    changeHighRate(RAFT, Map.of("saturated", true));
    changeHighRate(RAFT_FSYNC, Map.of("warmUp", Map.of("windows", List.of(), "steady", false)));

    assertThat(verdict().validity()).isEqualTo(Validity.DEGRADED);
    assertThat(verdict().problems())
        .allMatch(problem -> problem.scope().part().equals(LatencyAnalysis.HIGH_RATE))
        .map(Problem::mark)
        .containsExactly(Mark.CPU_STARVED, Mark.SATURATED, Mark.NOT_STEADY);
  }

  @Test
  void shouldDegradeAHighRateThatWaitedForOtherPrograms() throws IOException {
    add(ISR, 0.5, 1);
    List<ProcessorUse> waiting = List.of(new ProcessorUse("n1", SECOND_NS / 2, 3 * SECOND_NS));
    changeHighRate(
        ISR,
        Map.of(
            "conditions",
            new LoadConditions(SECOND_NS, true, 0.01, 0.1, 0L, List.of(), waiting, 2, null, null)));

    assertThat(verdict().validity()).isEqualTo(Validity.DEGRADED);
  }

  @ParameterizedTest
  @CsvSource({"130, VALID", "170, VALID", "171, DEGRADED"})
  void shouldBlameWaitingOnOtherProgramsOnlyIfTheyTookAQuarterOfTheCpus(
      long busyTicks, Validity expected) throws IOException {
    add(ISR, 0.5, 1);
    List<ProcessorUse> own = List.of(new ProcessorUse("n1", SECOND_NS * 12 / 10, 3 * SECOND_NS));
    LoadConditions.Steal machine =
        new LoadConditions.Steal(0, 0, new LoadConditions.Ticks(0, busyTicks, 0, null), null);
    changeHighRate(
        ISR,
        Map.of(
            "conditions",
            new LoadConditions(SECOND_NS, true, 0.01, 0.1, 0L, List.of(), own, 2, null, machine)));

    assertThat(verdict().validity()).isEqualTo(expected);
    assertThat(paired(figures(run()), HIGH.percentile(ISR.name(), 0.5)).marks())
        .containsExactly(Mark.CPU_STARVED);
  }

  @Test
  void shouldBlameStealTimeOnFsyncOnlyIfADesignWithoutFsyncHadNone() throws IOException {
    add(RAFT_FSYNC, 2, 3);
    changeHighRate(RAFT_FSYNC, Map.of("conditions", conditions(1, 0.09)));
    assertThat(verdict().problems()).map(Problem::mark).contains(Mark.CPU_STARVED);

    add(ISR, 0.5, 1);
    assertThat(verdict().validity()).isEqualTo(Validity.VALID);
    assertThat(paired(figures(run()), HIGH.percentile(RAFT_FSYNC.name(), 0.5)).marks())
        .containsExactly(Mark.CPU_STARVED);

    changeHighRate(ISR, Map.of("conditions", conditions(1, 0.09)));
    assertThat(verdict().validity()).isEqualTo(Validity.DEGRADED);
  }

  @Test
  void shouldCallALossAtTheHighRateUnsafe() throws IOException {
    add(ISR, 0.5, 1);
    LoadFinding.Records lost = new LoadFinding.Records(99, 1, 0, 0, "offset 7 is missing");
    changeHighRate(ISR, Map.of("audit", new LoadFinding.Audit(lost, List.of(), List.of())));

    assertThat(verdict().failure()).contains(Severity.UNSAFE);
    assertThat(row(run(), ISR).marks()).anyMatch(mark -> mark.contains("offset 7 is missing"));
  }

  @Test
  void shouldKeepTheHighRateThroughALaterStepAndAResume() throws IOException {
    repetitions = 1;
    add(ISR, 0.5, 1);
    FindingsLog first = new FindingsLog();
    first.add(found.get(0));
    first.add(new CellFinding(ISR.name(), 0, null, null, null, null));
    FindingsLog resumed = new FindingsLog();

    resumed.restore(RunFiles.read(RunFiles.write(first.snapshot(false)), Findings.class));

    assertThat(resumed.cells).isEqualTo(found);
  }

  @Test
  void shouldComplainOfARepetitionThatLacksOnlyItsHighRate() throws IOException {
    add(ISR, 0.5, 1);
    found.set(3, new CellFinding(ISR.name(), 3, found.get(3).load(), null, null, null));

    assertThat(new RunReport(run()).check())
        .filteredOn(complaint -> complaint.contains("at the high rate"))
        .singleElement()
        .asString()
        .startsWith(RawCheck.directory(ISR.name(), 3));
  }

  private static Cell cell(String backend, Flush flush) {
    Map<String, String> settings = backend.equals("isr") ? Map.of(Cell.MIN_IN_SYNC, "2") : Map.of();
    return new Cell(backend, 3, flush, 1_024, Topology.PROCESSES, settings, false);
  }

  private void addFourDesigns() throws IOException {
    add(ISR, 0.5, 0.2);
    add(ISR_FSYNC, 1, 0.9);
    add(RAFT, 1.5, 1);
    add(RAFT_FSYNC, 2, 2);
  }

  private void add(Cell cell, double baseMs, double highMs) throws IOException {
    cells.add(cell);
    for (int fork = 0; fork < repetitions; fork++) {
      Path raw = Files.createDirectories(directory.resolve(RawCheck.directory(cell.name(), fork)));
      LoadFinding base = load(raw, LoadLevel.BASE, baseMs, 100);
      LoadFinding high = load(raw, LoadLevel.HIGH, highMs, highRateAppends);
      found.add(new CellFinding(cell.name(), fork, base, null, null, null, high));
    }
  }

  private LoadFinding load(Path raw, LoadLevel level, double medianMs, int appends)
      throws IOException {
    long[] timesNs =
        LongStream.generate(() -> Math.round(1e6 * medianMs * (0.98 + 0.04 * random.nextDouble())))
            .limit(appends)
            .toArray();
    StringBuilder text = new StringBuilder("after_last_ns,late_ns,response_ns,outcome\n");
    Arrays.stream(timesNs).forEach(ns -> text.append("1000,0,").append(ns).append(",committed\n"));
    try (OutputStream out =
        new GZIPOutputStream(
            Files.newOutputStream(raw.resolve(LatencyAnalysis.file(level) + ".csv.gz")))) {
      out.write(text.toString().getBytes(UTF_8));
    }
    int each = appends / ROUNDS;
    List<Slices.Slice> slices =
        IntStream.range(0, ROUNDS)
            .mapToObj(i -> SliceMarks.slice(Arrays.copyOfRange(timesNs, i * each, (i + 1) * each)))
            .toList();
    return SampleLoads.with(
        SampleLoads.late(0, 0),
        Map.of(
            "targetPerSecond",
            level == LoadLevel.BASE ? 100.0 : 2_000.0,
            "p50",
            percentile(timesNs, 0.5),
            "p99",
            percentile(timesNs, 0.99),
            "slices",
            new Slices(0, slices, null)));
  }

  private static Percentile percentile(long[] timesNs, double quantile) {
    int count = timesNs.length;
    long ns = Arrays.stream(timesNs).sorted().toArray()[(int) Math.ceil(quantile * count) - 1];
    return new Percentile(quantile, ns, false, SampleSize.carries(quantile, count), count, ns);
  }

  /** Returns the conditions of a load that ran for one second on two cores. */
  private static LoadConditions conditions(double busyCores, double stolenShare) {
    return new LoadConditions(
        SECOND_NS,
        true,
        0.05,
        0.1,
        0L,
        List.of(),
        List.of(new ProcessorUse("n1", Math.round(busyCores * SECOND_NS), 0)),
        2,
        null,
        new LoadConditions.Steal(stolenShare, 0, null, null));
  }

  private void changeHighRate(Cell cell, Map<String, ?> changes) {
    found.replaceAll(
        one ->
            one.cell().equals(cell.name())
                ? new CellFinding(
                    one.cell(),
                    one.fork(),
                    one.load(),
                    null,
                    null,
                    null,
                    SampleLoads.with(Objects.requireNonNull(one.highRateLoad()), changes))
                : one);
  }

  private RunData run() {
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(100)
            .measured(second)
            .resumeMax(second)
            .lossRecords(0)
            .rounds(ROUNDS)
            .build();
    LoadScope scope =
        LoadScope.builder(cells.stream().map(Cell::name).toList(), repetitions)
            .highRatePerSecond(2_000)
            .build();
    Plan plan = Planner.plan(Plan.builder("test").loadSpec(loadSpec).cells(cells).load(scope));
    return new RunData(plan, new Findings(found, List.of(), List.of(), true), directory);
  }

  private RunVerdict verdict() {
    return Analyses.judge(run(), "test", false);
  }

  private static Row row(RunData run, Cell cell) {
    return run.table().rows().stream()
        .filter(row -> row.cell().equals(cell.name()))
        .findFirst()
        .orElseThrow();
  }

  private static FigureIndex figures(RunData run) throws IOException {
    List<DescribedFigure> all = new ArrayList<>(new LatencyExperiment().headlineFigures(run));
    all.addAll(new LatencyExperiment().figures(run));
    List<CitedFigure> figures = DescribedFigure.figures(all);
    assertThat(figures).map(CitedFigure::id).doesNotHaveDuplicates();
    return new FigureIndex(figures);
  }

  private static CitedFigure paired(FigureIndex figures, FigureId id) {
    return figures.find(id).orElseThrow();
  }

  /** The text of the HTML report. */
  private String page() throws IOException {
    RunData run = run();
    write(RunFiles.PLAN, RunFiles.write(run.plan()));
    write(
        RecordedSettings.PATH,
        "{\"ratePerSecond\": {\"value\": \"100\"}, \"highRatePerSecond\": {\"value\": \"2000\"}}");
    write(RecordedEnvironment.PATH, "{}");
    write(RecordedParity.PATH, "{}");
    RunReport report = new RunReport(run);
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    Map<String, String> files =
        report.render(report.derive(), standing, Upgrade.meanings(report.bases(), List.of()));
    return Jsoup.parse(Objects.requireNonNull(files.get(ReportFiles.HTML))).text();
  }

  private void write(String path, String text) throws IOException {
    Path file = directory.resolve(path);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, text);
  }
}
