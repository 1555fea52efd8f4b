package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.history.Checker;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.EndToEnd;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes JMH secondary results from a trial's plan and findings. A fork reports these results to
 * JMH, and {@code verify} recomputes them.
 */
public final class TrialScores {
  /** The files that a trial stores beside its samples. */
  public static final String PLAN = "plan.json";

  public static final String FINDINGS = "findings.json";

  private static final double NS_PER_MS = 1e6;

  private final Map<String, Value> values = new LinkedHashMap<>();

  /** A result and its unit. The number is null if the trial produced no value. */
  public record Value(@Nullable Double number, String unit) {}

  private TrialScores() {}

  /**
   * Returns the results, by label, of a trial that measured all cells of its plan in alternating
   * slices.
   */
  public static Map<String, Value> paired(Plan plan, Findings findings) {
    TrialScores scores = new TrialScores();
    Map<String, DecisionTable.Load> loads =
        DecisionTables.of(plan, findings).rows().stream()
            .collect(Collectors.toMap(DecisionTable.Row::cell, DecisionTable.Row::load));
    Function<Cell, DecisionTable.Load> load =
        cell -> Objects.requireNonNull(loads.get(cell.name()));
    Predicate<Cell> missedRate =
        cell -> findings.loads(cell.name()).stream().anyMatch(LoadFinding::saturated);
    List<Mark> starvedMedians = starvation(plan, findings, 0.5);
    List<Mark> starvedTails = starvation(plan, findings, 0.99);
    if (plan.cells().stream().anyMatch(new SharedClusters(plan)::hasOneServerJvm)) {
      scores.put(Labels.SERVER_JVM, 1, "trials");
    }
    for (Cell cell : plan.cells()) {
      Figure p50 = load.apply(cell).p50().withMarks(starvedMedians);
      UnaryOperator<String> label = name -> Labels.of(cell, plan.cells(), name);
      scores.add(label.apply("p50"), p50);
      if (missedRate.test(cell)) {
        scores.put(Labels.mark(label.apply("p50"), Mark.SATURATED), 1, "marked");
      }
      scores.add(label.apply("p99"), load.apply(cell).p99().withMarks(starvedTails));
      scores.add(label.apply("floor.p50"), load.apply(cell).baselineP50());
      if (Rules.of(plan).reportsBaselineP99UnderJmh()) {
        scores.put(label.apply("floor.p99"), baselineP99Ms(plan, findings, cell), "ms");
      }
      for (Cell other : Labels.denominators(cell, plan.cells())) {
        List<Mark> marks = Mark.union(p50.marks(), load.apply(other).p50().marks());
        Figure ratio =
            PairedRatio.of(Pairing.medians(findings, cell), Pairing.medians(findings, other))
                .filter(paired -> !missedRate.test(cell) && !missedRate.test(other))
                .map(paired -> paired.figure().withMarks(marks))
                .orElse(Figure.missing("x", Labels.UNPAIRED));
        scores.add(label.apply(Labels.against(cell, other)), ratio);
      }
      if (isUnpaired(plan, findings, cell)) {
        scores.put(label.apply(Labels.UNPAIRED), 1, "trials");
      }
    }
    return scores.values;
  }

  /** Returns the mark that every design of a fork gets if any of them was starved. */
  static List<Mark> starvation(Plan plan, Findings findings, double quantile) {
    List<LoadFinding> all =
        plan.cells().stream().flatMap(cell -> findings.loads(cell.name()).stream()).toList();
    return Rules.of(plan).pairsAllDesigns()
        ? ConditionMarks.ofAnyStarved(all, quantile)
        : List.of();
  }

  private static boolean isUnpaired(Plan plan, Findings findings, Cell cell) {
    boolean pairsFlushClasses =
        Rules.of(plan).pairsAllDesigns() || Layouts.of(plan.loadSpec()).partitions() == 1;
    return Pairing.wasApart(plan, findings, cell)
        || (pairsFlushClasses
            && Labels.denominators(cell, plan.cells()).stream()
                .anyMatch(
                    other ->
                        PairedRatio.wereApart(
                            Pairing.medians(findings, cell), Pairing.medians(findings, other))));
  }

  /**
   * Returns the baseline's p99 in milliseconds, or null if the baseline failed or had too few
   * appends.
   */
  private static @Nullable Double baselineP99Ms(Plan plan, Findings findings, Cell cell) {
    return findings.baselinesOf(cell, plan.loadSpec()).stream()
        .filter(
            found ->
                Objects.requireNonNullElse(found.pacedOperations(), 0L)
                    >= SampleSize.carriedFrom(0.99))
        .flatMap(found -> Stream.ofNullable(found.pacedP99Ns()))
        .map(ns -> ns / NS_PER_MS)
        .findFirst()
        .orElse(null);
  }

  /** Returns the results, by label, of a trial that measured only one cell. */
  public static Map<String, Value> of(CellFinding finding) {
    TrialScores scores = new TrialScores();
    Optional.ofNullable(finding.load()).ifPresent(scores::addLoad);
    Optional.ofNullable(finding.crash()).ifPresent(scores::addCrashes);
    Optional.ofNullable(finding.loss()).ifPresent(scores::addDiskLosses);
    return scores.values;
  }

  /**
   * Derives results from the histories alone, for a trial that stored no findings. Histories lack
   * the times of the kills, so the results include neither the crashes survived nor the stalls.
   */
  static Map<String, Value> ofHistories(RunData run, String directory) throws IOException {
    TrialScores scores = new TrialScores();
    List<AckAudit> audits = new ArrayList<>();
    String file = directory + "crash.history";
    while (audits.isEmpty() || run.has(file)) {
      audits.add(AckAudit.of(Checker.check(run.path(file))));
      file = directory + "crash-trial" + audits.size() + ".history";
    }
    scores.addAudits(audits);
    scores.put(MainFigure.DISK_LOSSES.name(), survived(run, directory + "loss-least"), "losses");
    scores.put(
        MainFigure.DISK_LOSSES_IN_SYNC.name(), survived(run, directory + "loss-full"), "losses");
    return scores.values;
  }

  private static int survived(RunData run, String topic) throws IOException {
    for (int losses = 0; ; losses++) {
      String file = topic + "-after-" + losses + ".history";
      if (!run.has(file) || Checker.check(run.path(file)).lost() > 0) {
        return losses - 1;
      }
    }
  }

  private void addLoad(LoadFinding load) {
    add("p50", load.p50(), load.marks(load.p50()));
    add("p99", load.p99(), load.marks(load.p99()));
    add("p99.9", load.p999(), load.marks(load.p999()));
    LoadFinding received = load.endToEnd();
    if (received != null) {
      add(EndToEnd.P50, received.p50(), EndToEnd.marks(load, LoadFinding::p50));
      add(EndToEnd.P99, received.p99(), EndToEnd.marks(load, LoadFinding::p99));
      put(EndToEnd.UNRECEIVED, received.counts().failures(), "records");
    }
    put("achieved", load.achievedPerSecond(), "records/s");
    put("lateness.p99", load.latenessP99Ns() / NS_PER_MS, "ms");
    LoadConditions conditions = load.conditions();
    if (conditions != null) {
      put("sender.cores", conditions.senderCores(), "cores");
      put("leader.moves", conditions.leaderMoves(), "epochs");
    }
    put("committed", load.counts().of(Outcome.COMMITTED), "records");
    put("failed", load.counts().failures(), "records");
  }

  private void addCrashes(CrashFinding crash) {
    boolean isDecided = crash.undecided() == null;
    put("undecided", isDecided ? 0 : 1, "trials");
    put(MainFigure.CRASHES.name(), isDecided ? CrashCounts.least(crash) : null, "kills");
    put("kills", crash.kills().size(), "kills");
    List<AckAudit> audits = crash.allTrials().stream().map(CrashFinding::audit).toList();
    addAudits(audits);
    addRecords("atRisk", audits, AckAudit::atRisk);
    addStall("outage", crash.kills().isEmpty() ? null : crash.kills().get(0));
    addStall("followerOutage", crash.follower());
    put("healthyGap", Figures.ms(crash.healthyGapNs()), "ms");
  }

  private void addAudits(List<AckAudit> audits) {
    addRecords("acked", audits, AckAudit::acked);
    addRecords("lost", audits, AckAudit::lost);
    addRecords("duplicated", audits, AckAudit::duplicated);
    addRecords(Labels.UNAVAILABLE, audits, AckAudit::unavailable);
    addRecords(
        Labels.VIOLATIONS, audits, one -> one.violations().values().stream().reduce(0L, Long::sum));
  }

  private void addRecords(String label, List<AckAudit> audits, ToLongFunction<AckAudit> records) {
    put(label, audits.stream().mapToLong(records).sum(), "records");
  }

  private void addStall(String label, CrashFinding.@Nullable Kill kill) {
    Long stallNs = kill == null ? null : kill.outageNs();
    put(label, stallNs == null ? null : stallNs / NS_PER_MS, "ms");
  }

  private void addDiskLosses(LossFinding loss) {
    int least = loss.permanentLoss();
    int inSync = loss.permanentLossFull();
    put(MainFigure.DISK_LOSSES.name(), loss.decides(least) ? least : null, "losses");
    put(MainFigure.DISK_LOSSES_IN_SYNC.name(), loss.decides(inSync) ? inSync : null, "losses");
    put(Labels.UNEXPLAINED_LOSS, loss.promiseBroken() ? 1 : 0, "trials");
  }

  private void add(String label, Figure figure) {
    add(label, figure.value(), figure.unit(), figure.marks());
  }

  private void add(String label, Percentile percentile, List<Mark> marks) {
    add(label, percentile.carried() ? percentile.valueNs() / NS_PER_MS : null, "ms", marks);
  }

  private void add(String label, @Nullable Double number, String unit, List<Mark> marks) {
    put(label, number, unit);
    if (number != null) {
      marks.forEach(mark -> put(Labels.mark(label, mark), 1, "marked"));
    }
  }

  private void put(String label, @Nullable Number number, String unit) {
    values.put(label, new Value(number == null ? null : number.doubleValue(), unit));
  }
}
