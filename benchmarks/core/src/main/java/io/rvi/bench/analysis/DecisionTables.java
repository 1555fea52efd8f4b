package io.rvi.bench.analysis;

import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.ZeroEvents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Builds a run's decision table from its plan and findings alone. */
public final class DecisionTables {
  private static final double NS_PER_MS = 1e6;

  private static final String NOT_MEASURED = "not measured in this preset";

  private final Plan plan;
  private final Findings findings;
  private final Repetitions repetitions;
  private final LoadFigures figures;

  private DecisionTables(Plan plan, Findings findings) {
    this.plan = plan;
    this.findings = findings;
    this.repetitions = Repetitions.of(plan);
    this.figures = new LoadFigures(plan);
  }

  /** Builds the decision table for a run. The run may be incomplete. */
  public static DecisionTable of(Plan plan, Findings findings) {
    DecisionTables tables = new DecisionTables(plan, findings);
    List<DecisionTable.Row> rows =
        tabled(plan).stream()
            .sorted(
                Comparator.comparing(Cell::flush)
                    .thenComparing(Cell::recordBytes)
                    .thenComparing(Cell::replicas)
                    .thenComparing(Cell::backend))
            .map(tables::row)
            .toList();
    return new DecisionTable(tables.stamp(), tables.notes(rows), rows);
  }

  /**
   * Returns a sentence that explains how the p99 of these rows was computed, or empty if no row has
   * a pooled p99.
   */
  public static Optional<String> pooling(Findings findings, List<DecisionTable.Row> rows) {
    return PooledPercentile.inWords(
            rows.stream()
                .filter(row -> row.load().p99().value() != null)
                .mapToLong(row -> PooledPercentile.operations(0.99, findings.loads(row.cell()))))
        .map(words -> "p99: " + words + " of all repetitions, as one alone has too few.");
  }

  /**
   * Returns every cell for which the plan has a trial of any kind. This includes the cells that an
   * experiment lists separately from {@code plan.cells()}. For example, a run that measures only
   * outages still reports its results by cell.
   */
  public static Collection<Cell> tabled(Plan plan) {
    Map<String, Cell> cells = new LinkedHashMap<>();
    Stream<Cell> own = plan.cells().stream().filter(cell -> isMeasured(plan, cell));
    Stream.concat(own, CellFilter.trialCells(plan))
        .forEach(cell -> cells.putIfAbsent(cell.name(), cell));
    return cells.values();
  }

  /**
   * Whether the plan has a load or crash trial for the cell. A latency-only run skips some replica
   * counts.
   */
  public static boolean isMeasured(Plan plan, Cell cell) {
    return plan.cells().contains(cell) && Repetitions.of(plan).has(cell, 0);
  }

  /** Whether a plan has too few repetitions of its loads for confidence intervals. */
  public static boolean isPreview(Plan plan) {
    int repetitions = Repetitions.of(plan).underLoad();
    RatePlan sweep = plan.rate();
    boolean sweepsTooRarely =
        sweep != null
            && (Rules.of(plan).judgesSweepsAlone()
                ? sweep.clusters() < LoadFigures.forksNeeded(plan)
                : repetitions < LoadFigures.FORKS_FOR_INTERVAL);
    return sweepsTooRarely
        || (Loads.hasLoad(plan.loadSpec()) && repetitions < Pairing.repetitionsNeeded(plan));
  }

  /**
   * Returns the part of the table's warning label (its stamp) that says how the backends' settings
   * differ, or an empty string if they do not differ.
   */
  public static String differences(Plan plan) {
    return plan.differences().isEmpty()
        ? ""
        : DecisionTable.DEGRADED_PAIR
            + ", backends differ in "
            + String.join("; ", plan.differences());
  }

  private String stamp() {
    List<String> stamps = new ArrayList<>();
    if (isPreview(plan)) {
      stamps.add(DecisionTable.PREVIEW);
    }
    if (!plan.differences().isEmpty()) {
      stamps.add(differences(plan));
    }
    return String.join(". ", stamps);
  }

  private List<String> notes(List<DecisionTable.Row> rows) {
    LoadSpec loadSpec = plan.loadSpec();
    List<String> notes = new ArrayList<>();
    if (plan.cells().stream().noneMatch(cell -> isMeasured(plan, cell))) {
      return notes;
    }
    if (Loads.lossRecords(loadSpec) > 0) {
      notes.add(
          "L and L_full: directories of stopped replicas emptied one after the other, those that"
              + " acknowledged first, and the disks left read after each; the least of all"
              + " trials.");
    }
    if (Loads.hasLoad(loadSpec)) {
      notes.addAll(LoadNotes.of(plan, findings));
      pooling(findings, rows).ifPresent(notes::add);
    }
    notes.add(
        "W: writes resumed by themselves after so many "
            + (Pairing.haltsNodes(plan) ? "halts in one JVM" : "kills (SIGKILL)")
            + ", in turn or at once by repetition. "
            + (Rules.of(plan).needsStopEvidence()
                ? "They count as stopped only if the survivors responded promptly for at least "
                : "They count as stopped if they did not resume within ")
            + loadSpec.resumeMax().toSeconds()
            + " s.");
    notes.add(
        "Lost: acked records missing after all replicas were restarted; a crash, not a power"
            + " loss. The total counts records acknowledged "
            + (Rules.of(plan).countsRecordsAtRisk()
                ? "before the last kill."
                : "after the last kill too."));
    notes.add(
        repetitions.underLoad() < Pairing.repetitionsNeeded(plan)
            ? repetitions.underLoad()
                + " repetition(s) a cell: no intervals, do not cite differences."
            : "Intervals: 95 %, over repetitions.");
    return notes;
  }

  private DecisionTable.Row row(Cell cell) {

    List<LoadFinding> loads = CellFilter.found(findings, cell, CellFinding::load);
    List<CrashFinding> crashes = CellFilter.found(findings, cell, CellFinding::crash);
    List<LossFinding> losses = CellFilter.found(findings, cell, CellFinding::loss);
    return new DecisionTable.Row(
        cell.name(),
        cell.backend(),
        cell.replicas(),
        cell.flush().name().toLowerCase(Locale.ROOT),
        cell.recordBytes(),
        topologyInEffect(cell).name().toLowerCase(Locale.ROOT),
        load(cell, loads),
        faults(cell, crashes, losses),
        Warning.texts(CellWarnings.of(plan, findings, cell)));
  }

  private DecisionTable.Load load(Cell cell, List<LoadFinding> loads) {
    Figure p50 = figures.percentile(loads, LoadFinding::p50);
    List<BaselineFinding> baselines = findings.baselinesOf(cell, plan.loadSpec());
    Figure baseline =
        BaselineSpecs.whyNone(plan)
            .map(why -> Figure.missing("ms", "not measured: the baseline " + why))
            .orElseGet(() -> figures.median(baselines, DecisionTables::baselineMs, "ms"));
    if (!repetitions.loads(cell)) {
      return notLoaded(baseline);
    }
    return new DecisionTable.Load(
        plan.loadSpec().ratePerSecond(),
        figures.median(loads, LoadFinding::achievedPerSecond, "records/s"),
        p50,
        figures.p99(loads),
        plan.loadSpec().saturation().isZero() && !loads.isEmpty()
            ? Figure.missing("records/s", NOT_MEASURED)
            : figures.throughput(loads),
        baseline,
        !findings.hasBaselineOnSameLinks(cell, plan.loadSpec())
            ? Figure.missing("x", "the cell's links were delayed, the baseline's were not")
            : baselineRatio(loads, p50, baselines, baseline).withMarks(p50.marks()));
  }

  private DecisionTable.Load notLoaded(Figure baseline) {
    Figure ms = Figure.missing("ms", NOT_MEASURED);
    Figure rate = Figure.missing("records/s", NOT_MEASURED);
    return new DecisionTable.Load(
        plan.loadSpec().ratePerSecond(),
        rate,
        ms,
        ms,
        rate,
        baseline,
        Figure.missing("x", NOT_MEASURED));
  }

  private static double baselineMs(BaselineFinding found) {
    return found.pacedP50Ns() / NS_PER_MS;
  }

  /**
   * The ratio of the p50 to the baseline's p50, with an interval if both have enough repetitions.
   */
  private Figure baselineRatio(
      List<LoadFinding> loads, Figure p50, List<BaselineFinding> baselines, Figure baseline) {
    Double over = p50.value();
    Double under = baseline.value();
    if (over == null || under == null || under <= 0) {
      return Figure.missing("x", "needs the p50 of both the backend and the baseline");
    }
    if (p50.atLeast()) {
      return Figure.atLeast(over / under, "x", p50.forks());
    }
    int forks = Math.min(p50.forks(), baseline.forks());
    if (forks < LoadFigures.FORKS_FOR_INTERVAL) {
      return Figure.of(over / under, "x", forks);
    }
    Interval interval =
        new Bootstrap(plan.seed())
            .ratioOfMedians(
                loads.stream().mapToDouble(load -> load.p50().valueNs() / NS_PER_MS).toArray(),
                baselines.stream().mapToDouble(DecisionTables::baselineMs).toArray());
    return new Figure(over / under, "x", interval.low(), interval.high(), false, forks, "");
  }

  private DecisionTable.Faults faults(
      Cell cell, List<CrashFinding> repeated, List<LossFinding> losses) {
    List<CrashFinding> crashes = CrashCounts.allTrials(repeated);
    io.rvi.bench.model.Tolerance theory = Predictions.tolerance(cell);
    long lost = crashes.stream().mapToLong(crash -> crash.audit().lost()).sum();
    return new DecisionTable.Faults(
        CrashCounts.of(
            repeated,
            theory.writesResume(),
            cell.crashes() ? "no crash trial succeeded" : NOT_MEASURED),
        cell.declaresProtocol() && cell.has(Cell.Trait.NO_OFFLINE_READING)
            ? DecisionTable.Tolerance.notMeasured(
                theory.permanentLoss(), "a stopped node's log cannot be read")
            : permanentLoss(theory.permanentLoss(), losses, LossFinding::permanentLoss),
        lost,
        crashes.stream().mapToLong(crash -> crash.audit().duplicated()).sum(),
        crashes.stream().mapToLong(crash -> crash.audit().atRisk()).sum(),
        crashes.size(),
        crashes.isEmpty() || lost > 0 ? null : ZeroEvents.upperBound95(crashes.size()),
        outage(repeated),
        losses.isEmpty()
            ? null
            : permanentLoss(theory.permanentLossFull(), losses, LossFinding::permanentLossFull));
  }

  /**
   * Returns the fewest disk losses survived in any trial, because a tolerance must hold every time.
   * A trial wipes the replicas' disks one at a time. It counts only if it went on until a record
   * was lost or one replica was left, because a trial that stopped earlier gives only a lower
   * bound.
   */
  private static DecisionTable.Tolerance permanentLoss(
      int theory, List<LossFinding> losses, ToIntFunction<LossFinding> measure) {
    if (losses.isEmpty()) {
      return DecisionTable.Tolerance.notMeasured(
          theory, theory == Predictions.NO_THEORY ? "needs a declared protocol" : NOT_MEASURED);
    }
    IntSummaryStatistics decided =
        losses.stream()
            .filter(loss -> loss.decides(measure.applyAsInt(loss)))
            .mapToInt(measure)
            .summaryStatistics();
    int trials = (int) decided.getCount();
    if (decided.getMin() < 0) {
      return new DecisionTable.Tolerance(
          theory, null, trials, "records were missing before any disk was lost");
    }
    return trials > 0
        ? new DecisionTable.Tolerance(theory, decided.getMin(), trials, "")
        : DecisionTable.Tolerance.notMeasured(theory, "no trial went to the end");
  }

  private Figure outage(List<CrashFinding> crashes) {
    List<Long> outages =
        crashes.stream()
            .flatMap(crash -> crash.allKills().stream())
            .filter(kill -> kill.downAfter() == 1 && kill.leader())
            .map(CrashFinding.Kill::outageNs)
            .filter(Objects::nonNull)
            .toList();
    Figure median =
        outages.isEmpty()
            ? Figure.missing("ms", "writes did not resume, or no trial")
            : figures.median(outages, outage -> outage / NS_PER_MS, "ms");
    // Omit the interval if a cluster had several kills, because those are not independent samples.
    return median.value() != null && outages.size() > crashes.size()
        ? Figure.of(median.value(), "ms", outages.size())
        : median;
  }

  private Topology topologyInEffect(Cell cell) {
    return cell.topology() == Topology.SHARED && !new SharedClusters(plan).hasOneServerJvm(cell)
        ? Topology.PROCESSES
        : cell.topology();
  }
}
