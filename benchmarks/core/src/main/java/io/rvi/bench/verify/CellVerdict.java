package io.rvi.bench.verify;

import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the problems of one cell in one experiment. */
public final class CellVerdict {
  private final RunVerdict verdict;
  private final Problem.Scope scope;
  private final String where;

  CellVerdict(RunVerdict verdict, Problem.Scope scope, String where) {
    this.verdict = verdict;
    this.scope = scope;
    this.where = where;
  }

  /**
   * Returns a verdict for recording problems that affect only the figures of one event or slowdown
   * level.
   */
  public CellVerdict part(String part) {
    return new CellVerdict(
        verdict,
        new Problem.Scope(scope.experiment(), scope.cell(), part, scope.onlyUnderLoad()),
        where);
  }

  /**
   * If {@code applies} is true, records a problem that has no corresponding mark (a predefined kind
   * of warning). Citations quote the label.
   */
  public void addIf(boolean applies, Severity severity, String label) {
    addIf(applies, severity, label, "");
  }

  /**
   * Marks the cell as degraded if its load was not interleaved with those of the other backends.
   */
  public void addIfApart(boolean wasApart) {
    addIf(
        wasApart,
        Severity.DEGRADED,
        "not paired",
        "memory was short, so clusters ran one after another");
  }

  /**
   * If {@code applies} is true, records a problem that has no corresponding mark. The evidence
   * appears in the problem's reason, but not in its label.
   */
  public void addIf(boolean applies, Severity severity, String label, @Nullable String evidence) {
    if (applies) {
      add(
          severity,
          null,
          label,
          label + (evidence == null || evidence.isEmpty() ? "" : ": " + evidence));
    }
  }

  /** Records a mark, if it applies. */
  public void addIf(boolean applies, Severity severity, Warning warning) {
    if (applies) {
      add(severity, warning.mark(), warning.mark().label(), warning.text());
    }
  }

  /** Records marks that degrade the run. */
  public void addMarks(List<Mark> marks) {
    marks.forEach(mark -> addIf(true, Severity.DEGRADED, new Warning(mark)));
  }

  /** Records a problem. Its reason is this verdict's location followed by the given text. */
  public void add(Severity severity, @Nullable Mark mark, String label, String text) {
    verdict.add(new Problem(severity, scope, mark, label, where + ": " + text));
  }

  /** Records a trial's failure and the violations that its audit found, if there are any. */
  public void addTrial(@Nullable String failure, @Nullable AckAudit audit) {
    addIf(failure != null, Severity.INVALID, new Warning(Mark.FAILED, String.valueOf(failure)));
    if (audit != null) {
      addIf(!audit.violations().isEmpty(), Severity.UNSAFE, new Warning(Mark.PROMISE_BROKEN));
      // A read that timed out does not show whether the records are lost or safe, so the trial is
      // invalid.
      addIf(
          audit.unavailable() > 0,
          Severity.INVALID,
          new Warning(
              Mark.FAILED, audit.unavailable() + " acknowledged records could not be read back"));
    }
  }

  /** Records a problem if the load has consumers and they did not keep up. */
  public void addConsumers(@Nullable LoadFinding load) {
    LoadFinding received = load == null ? null : load.endToEnd();
    new CellVerdict(verdict, scope.underLoad(), where)
        .addIf(
            received != null
                && received.refusal() == null
                && (received.saturated() || received.counts().of(Outcome.TIMED_OUT) > 0),
            Severity.DEGRADED,
            "consumers fell behind or missed records");
  }

  /**
   * Records refusals, lost records, unfinished read-backs and replica dropouts as problems, even if
   * no figure has the corresponding mark.
   *
   * @param what a plural noun for the loads, such as "repetitions"
   */
  public void addAudits(List<LoadFinding> loads, String what) {
    addAudits(loads, what, true);
  }

  private void addAudits(List<LoadFinding> loads, String what, boolean countsDropouts) {
    loads.stream()
        .flatMap(load -> Stream.ofNullable(load.refusal()))
        .findFirst()
        .ifPresent(refusal -> addIf(true, Severity.DEGRADED, "appends refused", refusal.message()));
    for (Warning warning : ConditionMarks.of(loads, what, true)) {
      Mark mark = warning.mark();
      addIf(mark == Mark.PROMISE_BROKEN, Severity.UNSAFE, warning);
      addIf(
          (countsDropouts && mark == Mark.REPLICA_DROPPED) || mark == Mark.NOT_READ_BACK,
          Severity.DEGRADED,
          warning);
    }
  }

  /**
   * Like {@link #addAudits(List, String)}, but for deliberate overloads, in which a replica is
   * expected to fall behind.
   */
  public void addAuditsOfOverloads(List<LoadFinding> loads) {
    addAudits(loads, "overloads", false);
  }
}
