package io.rvi.bench.internal.engine;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.internal.engine.Verdict.Severity;
import io.rvi.bench.internal.marks.ConditionMarks;
import io.rvi.bench.internal.marks.Warning;
import java.util.List;

/** Turns the audits of loads into reasons of a verdict. */
public final class LoadVerdicts {
  private LoadVerdicts() {}

  /**
   * Records lost records, unfinished read-backs and dropouts, even where no figure carries their
   * mark. The wording is that of a cell's warnings, so a verdict lists each only once.
   *
   * @param where the start of each reason
   * @param what the loads are, in the plural
   */
  public static void addAudits(
      Verdict verdict, String where, List<LoadFinding> loads, String what) {
    for (Warning warning : ConditionMarks.of(loads, what, true)) {
      switch (warning.mark()) {
        case PROMISE_BROKEN -> verdict.add(Severity.UNSAFE, where + warning.text());
        case REPLICA_DROPPED, NOT_READ_BACK ->
            verdict.add(Severity.DEGRADED, where + warning.text());
        default -> {}
      }
    }
  }
}
