package io.rvi.bench.analysis;

import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.MissedRate;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Derives the warnings of a cell. The decision table prints the warnings. Each warning has a mark,
 * which identifies the kind of problem and can affect the run's validity.
 */
public final class CellWarnings {
  public static final Warning ONE_JVM = new Warning(Mark.ONE_JVM, "NOT CITABLE");

  private CellWarnings() {}

  /** The warnings of each row of the decision table, by cell name. */
  public static Map<String, List<Warning>> of(Plan plan, Findings findings) {
    return DecisionTables.tabled(plan).stream()
        .collect(Collectors.toMap(Cell::name, cell -> of(plan, findings, cell)));
  }

  /** The warnings of one cell. */
  public static List<Warning> of(Plan plan, Findings findings, Cell cell) {
    List<CellFinding> own = CellFilter.found(findings, cell);
    List<Warning> warnings = new ArrayList<>();
    if (Loads.delay(plan.loadSpec(), cell).isPresent()) {
      warnings.add(
          new Warning(Mark.LINKS_DELAYED, plan.loadSpec().linkDelay() + " each way, under load"));
    }
    if (own.isEmpty() && DecisionTables.isMeasured(plan, cell)) {
      warnings.add(new Warning(Mark.NOT_RUN));
    }
    for (CellFinding finding : own) {
      if (finding.failure() != null) {
        warnings.add(new Warning(Mark.FAILED, finding.failure()));
      }
    }
    List<LoadFinding> loads = CellFilter.found(findings, cell, CellFinding::load);
    missedRate(plan, loads).ifPresent(warnings::add);
    warnings.addAll(ConditionMarks.of(loads, "repetitions", Rules.of(plan).marksFigures()));
    if (!Rules.of(plan).marksFigures() && loads.stream().anyMatch(LoadFinding::unsteady)) {
      warnings.add(new Warning(Mark.NOT_STEADY));
    }
    // Among the marks of the high-rate load, only PROMISE_BROKEN applies to the whole cell. The
    // other marks apply only to the figures at that rate.
    ConditionMarks.of(findings.loads(cell.name(), LoadLevel.HIGH), "repetitions", true).stream()
        .filter(warning -> warning.mark() == Mark.PROMISE_BROKEN)
        .forEach(warnings::add);
    if (CrashCounts.allTrials(CellFilter.found(findings, cell, CellFinding::crash)).stream()
        .anyMatch(trial -> !trial.audit().clean())) {
      warnings.add(new Warning(Mark.PROMISE_BROKEN));
    }
    if (own.stream().anyMatch(one -> one.loss() != null && one.loss().promiseBroken())) {
      warnings.add(new Warning(Mark.PROMISE_BROKEN_BY_LOSSES));
    }
    if (!plan.differences().isEmpty()) {
      warnings.add(new Warning(Mark.DEGRADED_PAIR));
    }
    if (cell.topology() == Topology.EMBEDDED) {
      warnings.add(ONE_JVM);
    }
    return warnings;
  }

  /** Returns the warning if any of these loads missed its rate. */
  public static Optional<Warning> missedRate(Plan plan, List<LoadFinding> loads) {
    return MissedRate.warning(loads)
        .map(one -> Rules.of(plan).takesLongLoads() ? one : new Warning(Mark.SATURATED));
  }
}
