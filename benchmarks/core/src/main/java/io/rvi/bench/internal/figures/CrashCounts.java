package io.rvi.bench.internal.figures;

import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Combines the repetitions of a crash trial. */
public final class CrashCounts {
  /** The text that is shown in place of a count. */
  public static final String UNDECIDED = "undecided";

  private CrashCounts() {}

  /**
   * The minimum count, because a failure that is survived only sometimes is not tolerated. An
   * undecided repetition could have had the minimum, so if there is one, only a count below theory
   * is reported.
   *
   * @param absent the remark if there is no repetition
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

  /** The count of a repetition that is not undecided: the least of its trials that gave one. */
  public static int least(CrashFinding repetition) {
    return repetition.allTrials().stream()
        .filter(trial -> trial.undecided() == null)
        .mapToInt(CrashFinding::writesResume)
        .min()
        .orElseThrow();
  }

  /** Every trial of some repetitions, those that were repeated included. */
  public static List<CrashFinding> allTrials(List<CrashFinding> repetitions) {
    return repetitions.stream().flatMap(one -> one.allTrials().stream()).toList();
  }
}
