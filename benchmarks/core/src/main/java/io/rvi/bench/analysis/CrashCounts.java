package io.rvi.bench.analysis;

import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.finding.CrashFinding;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Combines the repetitions of a crash trial. */
public final class CrashCounts {
  /** The text that is shown in place of a count if the trials did not determine one. */
  public static final String UNDECIDED = "undecided";

  private CrashCounts() {}

  /**
   * Returns the lowest number of crashes survived in any repetition, because a failure that is
   * survived only sometimes is not tolerated. If any repetition is undecided, its count might have
   * been lower, so the result is undecided too. The exception is when another repetition's count is
   * already below the theoretical value.
   *
   * @param absent the remark to use if there is no repetition
   */
  public static Tolerance of(List<CrashFinding> repetitions, int theory, String absent) {
    if (repetitions.isEmpty()) {
      return Tolerance.notMeasured(theory, absent);
    }
    List<CrashFinding> decided =
        repetitions.stream().filter(one -> one.undecided() == null).toList();
    OptionalInt least = decided.stream().mapToInt(CrashCounts::least).min();
    Optional<String> why =
        repetitions.stream().map(CrashFinding::undecided).filter(Objects::nonNull).findFirst();
    return why.isPresent() && least.orElse(theory) >= theory
        ? new Tolerance(theory, null, repetitions.size(), UNDECIDED + ": " + why.get())
        : new Tolerance(theory, least.orElseThrow(), decided.size(), "");
  }

  /**
   * Returns the number of crashes survived in a decided repetition, which is the lowest number
   * among its decided trials.
   */
  public static int least(CrashFinding repetition) {
    return repetition.allTrials().stream()
        .filter(trial -> trial.undecided() == null)
        .mapToInt(CrashFinding::writesResume)
        .min()
        .orElseThrow();
  }

  /**
   * Returns every trial of these repetitions, including the earlier trials that had to be repeated.
   */
  public static List<CrashFinding> allTrials(List<CrashFinding> repetitions) {
    return repetitions.stream().flatMap(one -> one.allTrials().stream()).toList();
  }
}
