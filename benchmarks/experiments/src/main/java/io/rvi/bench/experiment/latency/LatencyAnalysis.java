package io.rvi.bench.experiment.latency;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.CellWarnings;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.EndToEnd;
import io.rvi.bench.report.MissedLoads;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.bench.verify.StoredValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Judges and reports append latency, throughput and the resources that appends use. */
public abstract class LatencyAnalysis implements Analysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "latency";

  static final String P50 = "append.response.p50";
  static final String P99 = "append.response.p99";

  /** Figures and problems at the high rate are listed under this part of the experiment. */
  static final String HIGH_RATE = "high-rate";

  private static final String NOISY = "noisy repetitions";

  /** Returns the base name, without extension, of the files that hold a load level's operations. */
  public static String file(LoadLevel level) {
    return level == LoadLevel.BASE ? NAME : NAME + "." + LatencyAnalysis.HIGH_RATE;
  }

  /** Returns the file name prefix of a load level's pause logs. */
  public static String pauseLogs(LoadLevel level) {
    return level == LoadLevel.BASE ? "" : file(level) + ".";
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.LATENCY);
  }

  @Override
  public boolean usesWorkloadKeys() {
    return true;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    run.derived(LatencyVerdicts.class, LatencyVerdicts::new).problems().forEach(verdict::add);
    for (CellFinding found : run.findings().cells()) {
      verdict.cell(name(), found.cell(), found.cell()).addConsumers(found.load());
    }
    for (Cell cell : run.plan().cells()) {
      List<LoadFinding> loads = CellFilter.found(run.findings(), cell, CellFinding::load);
      CellVerdict own = verdict.cell(name(), cell.name(), cell.name());
      own.addAudits(loads, "repetitions");
      own.addIfApart(Pairing.wasApart(run.plan(), run.findings(), cell));
      // Running in one JVM degrades a bundle, except for a preview, which cannot be cited anyway.
      own.addIf(
          !loads.isEmpty()
              && Pairing.isInOneJvm(run.plan())
              && !DecisionTables.isPreview(run.plan()),
          Severity.DEGRADED,
          CellWarnings.ONE_JVM);
      judgeHighRate(run, cell, verdict);
    }
  }

  /**
   * Judges a cell's loads at the high rate. Warning marks on the median degrade the bundle, as at
   * the base rate. The exception is a design that exhausts the CPUs by itself. At the high rate
   * that is a valid result, so its figures are marked but the bundle is not degraded.
   */
  private void judgeHighRate(RunData run, Cell cell, RunVerdict verdict) {
    List<LoadFinding> loads = run.findings().loads(cell.name(), LoadLevel.HIGH);
    if (loads.isEmpty()) {
      return;
    }
    String where = cell.name() + " at " + Measurement.rate(loads.get(0).targetPerSecond());
    CellVerdict own = verdict.cell(name(), cell.name(), where).part(LatencyAnalysis.HIGH_RATE);
    own.addAudits(loads, "repetitions");
    loads.forEach(own::addConsumers);
    List<Mark> marks = new LoadFigures(run.plan()).percentile(loads, LoadFinding::p50).marks();
    CellWarnings.missedRate(run.plan(), loads)
        .ifPresent(missed -> own.addIf(true, Severity.DEGRADED, missed));
    for (Warning warning : ConditionMarks.of(loads, "repetitions", true)) {
      own.addIf(
          marks.contains(warning.mark()) && warning.mark() != Mark.CPU_STARVED,
          Severity.DEGRADED,
          warning);
    }
    boolean judgesSteal = cell.flush() == Flush.NONE || !hasHighRateWithoutFsync(run);
    List<Warning> withheld =
        loads.stream()
            .flatMap(load -> ConditionMarks.ofWithheldCpu(load, judgesSteal).stream())
            .toList();
    if (2 * withheld.size() >= loads.size()) {
      own.addIf(true, Severity.DEGRADED, withheld.get(0));
    }
  }

  /**
   * Whether any design without fsync ran at the high rate. If so, only the steal time of such
   * designs is judged. A hypervisor may emulate the disk on the guest's cores, so that thousands of
   * fsyncs per second appear as steal time. Designs without fsync are measured in alternation with
   * the others, so their steal time shows whether another guest took the CPUs. Such interference
   * degrades the bundle.
   */
  private static boolean hasHighRateWithoutFsync(RunData run) {
    return run.plan().cells().stream()
        .filter(cell -> cell.flush() == Flush.NONE)
        .anyMatch(cell -> !run.findings().loads(cell.name(), LoadLevel.HIGH).isEmpty());
  }

  /** Returns the citable figures of a row's load. */
  public static List<DescribedFigure> rowFigures(Row row, Predicate<String> isNoisy, long pooled) {
    String cell = "/" + row.cell() + "/";
    DecisionTable.Load load = row.load();
    Supplier<Measurement> how = () -> loads(row.cell(), load.achievedPerSecond().forks());
    return List.of(
        how.get()
            .caveatIf(isNoisy.test("p50"), NOISY)
            .statistic(Figures.cite(NAME + cell + P50, load.p50()), PercentileFigures.meaning(0.5)),
        how.get()
            .caveatIf(isNoisy.test("p99"), NOISY)
            .pooledOver(pooled)
            .statistic(
                Figures.cite(NAME + cell + P99, load.p99()), PercentileFigures.meaning(0.99)),
        how.get()
            .statistic(
                Figures.cite(NAME + cell + "append.achieved", load.achievedPerSecond()),
                "Appends committed per second under the open loop."),
        how.get()
            .load(LatencyAnalysis::fullSpeed)
            .statistic(
                Figures.cite("throughput" + cell + "append.saturation", load.throughput()),
                "Appends committed per second in a burst with a full pipeline."),
        how.get()
            .asBaseline()
            .statistic(
                Figures.cite("floor" + cell + "floor.response.p50", load.baselineP50()),
                BaselineSection.baselineMeaning("p50")),
        how.get()
            .againstBaseline()
            .statistic(
                Figures.cite("floor" + cell + P50 + ".ratio", load.baselineRatio()),
                "Median append latency as a multiple of the baseline's."));
  }

  /**
   * Describes how a cell's loads at the base rate were measured. Each figure of these loads has its
   * own warning marks.
   */
  static Measurement loads(String cell, int repetitions) {
    return Measurement.ofLoads(NAME, cell, repetitions)
        .with(Basis.Trait.OWN_MARKS)
        .under(Measurement.Condition.GRID_LOAD);
  }

  /**
   * Describes how a cell's loads at the base or high rate were measured. Problems at the high rate
   * apply only to the {@link #HIGH_RATE} part.
   */
  static Measurement loads(String cell, int repetitions, LoadLevel level) {
    Measurement base = loads(cell, repetitions);
    return level == LoadLevel.BASE
        ? base
        : base.part(HIGH_RATE).load(run -> Measurement.openLoop(level.loadSpec(run.plan())));
  }

  static String fullSpeed(RunData run) {
    return (Layouts.isSingle(run.plan().loadSpec()) ? "one producer at " : "")
        + "full speed (a burst, not a capacity)";
  }

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    LatencyVerdicts verdicts = run.derived(LatencyVerdicts.class, LatencyVerdicts::new);
    return run.table().rows().stream()
        .flatMap(
            row ->
                rowFigures(
                    row,
                    percentile -> verdicts.isNoisy(row.cell(), percentile),
                    PooledPercentile.operations(0.99, run.findings().loads(row.cell())))
                    .stream())
        .toList();
  }

  @Override
  public List<DescribedFigure> figures(RunData run) throws IOException {
    List<DescribedFigure> figures = new ArrayList<>();
    for (LoadLevel level : LoadLevel.of(run.plan())) {
      figures.addAll(PercentileFigures.of(run, level));
    }
    figures.addAll(new HighRateSection(run).figures());
    figures.addAll(endToEnd(run).figures());
    figures.addAll(BaselineSection.figures(run));
    figures.addAll(WorkSection.figures(run));
    figures.addAll(ResourceSections.figures(run));
    figures.addAll(run.derived(LatencyVerdicts.class, LatencyVerdicts::new).figures(run.table()));
    figures.addAll(new LatencyRatios(run).figures());
    figures.addAll(ReplicationShares.KIND.figures(ReplicationShares.of(run)));
    figures.addAll(StallShares.KIND.figures(StallShares.of(run)));
    return figures;
  }

  @Override
  public List<Section> tables(RunData run) {
    MissedLoads missed = new MissedLoads(run.plan().cells(), true);
    for (LoadLevel level : LoadLevel.of(run.plan())) {
      for (Cell cell : run.plan().cells()) {
        missed.add(cell, run.findings().loads(cell.name(), level));
      }
    }
    List<Section> sections = new ArrayList<>(missed.sections("Missed rates"));
    sections.addAll(new HighRateSection(run).sections());
    sections.addAll(endToEnd(run).sections("End-to-end latency"));
    sections.addAll(new LatencyRatios(run).sections());
    sections.addAll(ReplicationShares.KIND.sections(ReplicationShares.of(run)));
    sections.addAll(StallShares.KIND.sections(StallShares.of(run)));
    sections.addAll(run.derived(LatencyVerdicts.class, LatencyVerdicts::new).sections(run.table()));
    sections.addAll(BaselineSection.of(run));
    sections.addAll(WorkSection.of(run));
    sections.addAll(ResourceSections.of(run));
    return sections;
  }

  private static EndToEnd endToEnd(RunData run) {
    EndToEnd table = new EndToEnd(run.plan());
    for (LoadLevel level : LoadLevel.of(run.plan())) {
      for (Cell cell : run.plan().cells()) {
        List<LoadFinding> loads = run.findings().loads(cell.name(), level);
        table.add(
            NAME + "/" + cell.name() + "/" + level.prefix(),
            cell.name(),
            loads,
            () -> loads(cell.name(), loads.size(), level));
      }
    }
    return table;
  }

  @Override
  public Optional<ExportedLoad> exportedLoad(Plan plan, String name) {
    LoadSpec loadSpec = plan.loadSpec();
    return LoadLevel.of(plan).stream()
        .filter(level -> LatencyAnalysis.file(level).equals(name))
        .findFirst()
        .map(
            level ->
                new ExportedLoad(
                    loadSpec.warmUp(),
                    loadSpec.measured(),
                    Layouts.of(loadSpec),
                    level == LoadLevel.BASE));
  }

  @Override
  public List<String> sources(FigureId id) {
    List<String> cells =
        switch (id.experiment()) {
          case "throughput", "floor", LatencyRatios.RATIO -> List.of(id.cell());
          case StoredValues.VERDICT -> LatencyVerdicts.cells(id);
          default -> List.of();
        };
    return cells.stream().map(cell -> RawCheck.files(cell, "latency\\..*")).toList();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (CellFinding finding : run.findings().cells()) {
      String raw = RawCheck.directory(finding.cell(), finding.fork());
      for (LoadLevel level : LoadLevel.values()) {
        LoadFinding load = finding.load(level);
        if (load != null && level.isLong(run.plan())) {
          check.longLoad(raw + LatencyAnalysis.file(level), load);
        } else if (load != null) {
          int turns = load.slices() == null ? 1 : load.slices().each().size();
          long warmUpNs = Loads.extendedTo(run.plan().loadSpec(), turns).warmUp().toNanos();
          check.file(
              raw + LatencyAnalysis.file(level) + ".csv.gz",
              file -> check.load(OperationTimes.read(file, warmUpNs), load));
          check.endToEnd(raw + LatencyAnalysis.file(level), load, warmUpNs);
          check.pauses(raw + LatencyAnalysis.pauseLogs(level), load);
        }
      }
      if (!hasPlannedHighRate(run.plan(), finding)) {
        check.complain(raw, "its load at the high rate is not the one in " + RunFiles.PLAN);
      }
    }
  }

  /**
   * Whether a finding's high-rate load matches the plan. Without this check, the worst repetition
   * at the high rate could be missing unnoticed.
   */
  private static boolean hasPlannedHighRate(Plan plan, CellFinding finding) {
    boolean isPlanned = LoadLevel.of(plan).contains(LoadLevel.HIGH);
    LoadFinding load = finding.highRateLoad();
    return load == null
        ? !isPlanned || finding.load() == null || finding.failure() != null
        : isPlanned && load.targetPerSecond() == LoadLevel.HIGH.loadSpec(plan).ratePerSecond();
  }
}
