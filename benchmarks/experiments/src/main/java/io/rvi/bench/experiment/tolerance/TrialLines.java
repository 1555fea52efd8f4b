package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.LossFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats the progress line of a repetition. On a narrow terminal, the last clauses of the line are
 * dropped.
 */
final class TrialLines {
  private TrialLines() {}

  static String of(Colocation.Finding found) {
    return "co-located, " + join(found.crash(), null, found.failure());
  }

  static String of(CellFinding found) {
    return join(found.crash(), found.loss(), found.failure());
  }

  /**
   * Returns the progress line for several cells. It gives only the total number of lost records,
   * because a table with each cell's counts is printed afterwards.
   */
  static String of(List<CellFinding> found) {
    List<CrashFinding> trials =
        CrashCounts.allTrials(
            found.stream().flatMap(one -> Stream.ofNullable(one.crash())).toList());
    return found.stream()
        .flatMap(one -> Stream.ofNullable(one.failure()))
        .findFirst()
        .map(failure -> "FAILED: " + failure)
        .orElse(losses(trials));
  }

  private static String losses(List<CrashFinding> trials) {
    return trials.stream().mapToLong(one -> one.audit().lost()).sum()
        + " of "
        + trials.stream().mapToLong(one -> one.audit().atRisk()).sum()
        + " acked records lost";
  }

  private static String join(
      @Nullable CrashFinding crash, @Nullable LossFinding loss, @Nullable String failure) {
    List<String> clauses = new ArrayList<>();
    if (crash != null) {
      clauses.add(
          "crashes survived: "
              + (crash.undecided() == null ? CrashCounts.least(crash) : CrashCounts.UNDECIDED));
      List<CrashFinding> trials = crash.allTrials();
      clauses.add(losses(trials) + (trials.size() > 1 ? " in " + trials.size() + " trials" : ""));
    }
    if (loss != null) {
      clauses.add("worst-case disk losses survived: " + loss.permanentLoss());
      LossFinding.Revival replaced = loss.replaced();
      if (replaced != null) {
        clauses.add("from one disk: " + DiskRecovery.outcome(replaced));
      }
    }
    if (failure != null) {
      clauses.add("FAILED: " + failure);
    }
    return String.join("; ", clauses);
  }
}
