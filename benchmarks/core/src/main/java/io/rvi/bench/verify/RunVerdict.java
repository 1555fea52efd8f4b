package io.rvi.bench.verify;

import io.rvi.bench.analysis.CellWarnings;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.stats.Mark;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the problems of a finished run and derives the run's validity. The validity depends on
 * the severities of the problems. Their reasons are only for display.
 */
public final class RunVerdict {

  private final Set<Problem> problems = new LinkedHashSet<>();

  /** Returns a verdict with the problems that belong to no single experiment. */
  public static RunVerdict of(RunData run, String preset, boolean isFsyncFree) {
    RunVerdict verdict = new RunVerdict();
    DecisionTable table = run.table();
    verdict.addIf(!run.findings().complete(), Severity.INVALID, "not every step was run");
    if (DecisionTables.isPreview(run.plan()) || !run.plan().differences().isEmpty()) {
      // Having too few repetitions affects only the figures measured under load. Unequal backend
      // settings affect every figure.
      boolean isEqual = run.plan().differences().isEmpty();
      String text = table.stamp() + ", preset " + preset;
      verdict.add(
          new Problem(
              Severity.DEGRADED,
              isEqual ? Problem.Scope.LOADS : Problem.Scope.RUN,
              isEqual ? null : Mark.DEGRADED_PAIR,
              text,
              text));
    }
    verdict.addIf(
        isFsyncFree, Severity.DEGRADED, "node data lies in memory, where fsync costs nothing");
    Map<String, List<Warning>> warnings = CellWarnings.of(run.plan(), run.findings());
    for (DecisionTable.Row row : table.rows()) {
      for (Warning warning : warnings.getOrDefault(row.cell(), List.of())) {
        Problem.Scope scope =
            new Problem.Scope("", row.cell(), "", !Problem.isOfCell(warning.mark()));
        Severity severity =
            switch (warning.mark()) {
              case PROMISE_BROKEN, PROMISE_BROKEN_BY_LOSSES -> Severity.UNSAFE;
              case FAILED, NOT_RUN -> Severity.INVALID;
              default -> Severity.DEGRADED;
            };
        new CellVerdict(verdict, scope, row.cell())
            .addIf(
                severity != Severity.DEGRADED || affectsHeadline(warning.mark(), row),
                severity,
                warning);
      }
    }
    VoidAttempts.of(run).judge(verdict);
    return verdict;
  }

  /** Records a problem. */
  public void add(Problem problem) {
    problems.add(problem);
  }

  /** Records a problem of the whole run. */
  public void add(Severity severity, String reason) {
    add(new Problem(severity, Problem.Scope.RUN, null, reason, reason));
  }

  /** Records a problem of the whole run if it applies. */
  public void addIf(boolean applies, Severity severity, String reason) {
    if (applies) {
      add(severity, reason);
    }
  }

  /**
   * Marks an experiment's loads as degraded if the plan has too few repetitions for confidence
   * intervals.
   */
  public void addIfPreview(String experiment, Plan plan) {
    if (plan.repetitions() < LoadFigures.forksNeeded(plan)) {
      String text = DecisionTable.PREVIEW + ", too few repetitions for latency intervals";
      add(
          new Problem(
              Severity.DEGRADED, new Problem.Scope(experiment, "", "", true), null, text, text));
    }
  }

  /**
   * Returns a collector for the problems of one cell in an experiment. Each problem's reason starts
   * with {@code where}.
   */
  public CellVerdict cell(String experiment, String cell, String where) {
    return new CellVerdict(this, new Problem.Scope(experiment, cell, "", false), where);
  }

  /** All problems, most severe first. */
  public List<Problem> problems() {
    return problems.stream().sorted(Comparator.comparing(Problem::severity)).toList();
  }

  /** Returns the severity of the worst problem that fails the run, or empty if the run passed. */
  public Optional<Severity> failure() {
    return problems().stream()
        .map(Problem::severity)
        .filter(kind -> kind != Severity.DEGRADED)
        .findFirst();
  }

  /** The validity of the run's bundle. */
  public Validity validity() {
    if (problems.stream().anyMatch(problem -> problem.severity() == Severity.INVALID)) {
      return Validity.INVALID;
    }
    if (Problem.onlyPreview(problems())) {
      return Validity.PREVIEW;
    }
    return reasons().isEmpty() ? Validity.VALID : Validity.DEGRADED;
  }

  /** Returns the reasons why the bundle is not valid, most severe first. */
  public List<String> reasons() {
    return Problem.reasons(problems());
  }

  /**
   * Summarizes the verdict in one line: the validity and its reasons, or a text such as {@code
   * PREVIEW, preset quick}.
   */
  public String sentence() {
    if (Problem.onlyPreview(problems())) {
      return String.join("; ", reasons());
    }
    return validity() + (reasons().isEmpty() ? "" : ": " + String.join("; ", reasons()));
  }

  /** Returns the validity and every problem as lines for the terminal. */
  public List<String> lines() {
    List<String> all = Problem.lines(problems(), Mark::label);
    if (Problem.onlyPreview(problems()) || (all.size() <= 1 && all.equals(reasons()))) {
      return List.of(sentence());
    }
    return Stream.concat(Stream.of(validity() + ":"), all.stream().map(reason -> "! " + reason))
        .toList();
  }

  /**
   * Like {@link #lines}, for the end of a run that printed its table. The table already says which
   * of its figures have marks, so a run that passed lists only its other problems, and the marks
   * whose evidence says which replica or records to look at.
   */
  public List<String> linesBelowTable() {
    if (failure().isPresent() || validity() != Validity.DEGRADED) {
      return lines();
    }
    return problems().stream()
        .filter(
            one ->
                !one.marksLoad()
                    || one.mark() == Mark.NOT_READ_BACK
                    || one.mark() == Mark.REPLICA_DROPPED)
        .map(one -> "! " + one.text())
        .distinct()
        .toList();
  }

  /**
   * Whether a mark (a kind of warning) affects a row's median latency or throughput. A mark that
   * affects only a tail percentile is shown on that percentile and does not degrade the bundle.
   */
  private static boolean affectsHeadline(Mark mark, DecisionTable.Row row) {
    return mark == Mark.ONE_JVM
        || row.load().p50().marks().contains(mark)
        || row.load().throughput().marks().contains(mark);
  }
}
