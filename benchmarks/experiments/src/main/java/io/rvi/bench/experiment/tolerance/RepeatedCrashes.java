package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.plan.Predictions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a repetition needs another crash trial on a fresh cluster, and combines its
 * trials into one finding. This class has no side effects.
 *
 * <p>One trial is enough to confirm theory, but two are needed to contradict it. A trial that
 * contradicts theory is never overruled: unless another trial confirms it, the repetition is
 * undecided.
 */
final class RepeatedCrashes {
  private static final int UNDECIDED_MAX = 2;

  private final int theory;
  private final List<CrashFinding> trials = new ArrayList<>();

  RepeatedCrashes(int theory) {
    this.theory = theory;
  }

  void add(CrashFinding trial) {
    trials.add(trial);
  }

  int size() {
    return trials.size();
  }

  /**
   * Returns the append rate of the next trial. It is reduced after an undecided trial, in which the
   * cluster was too slow to give a result.
   */
  double rate(double planned) {
    return decided().size() < trials.size()
        ? Math.min(planned, StallTiming.COUNTING_RATE_PER_SECOND)
        : planned;
  }

  /** Whether no further trial is needed. A repetition has at most three trials. */
  boolean isOver() {
    List<CrashFinding> decided = decided();
    return decided.size() >= 2
        || decided.stream().anyMatch(trial -> side(trial) == 0)
        || trials.size() - decided.size() >= UNDECIDED_MAX;
  }

  /** Whether the latest trial had an unexpected result that needs an explanation. */
  boolean isLatestUnexpected() {
    CrashFinding latest = trials.get(trials.size() - 1);
    return latest.undecided() != null || side(latest) != 0 || !latest.audit().clean();
  }

  /**
   * Returns the latest trial's finding, extended with the earlier trials and the overall verdict.
   */
  CrashFinding finding() {
    CrashFinding last = trials.get(trials.size() - 1);
    return new CrashFinding(
        last.kills(),
        last.audit(),
        last.counts(),
        last.restartedAfterMs(),
        last.variant(),
        last.seed(),
        last.crowds(),
        last.refusal(),
        last.follower(),
        last.ratePerSecond(),
        undecided(last),
        trials.size() == 1 ? null : trials.subList(0, trials.size() - 1),
        last.leaders(),
        last.healthyGapNs());
  }

  private @Nullable String undecided(CrashFinding last) {
    Optional<CrashFinding> contrary = decided().stream().filter(one -> side(one) != 0).findFirst();
    if (contrary.isEmpty()) {
      return last.undecided();
    }
    long alike = decided().stream().filter(one -> side(one) == side(contrary.get())).count();
    return alike >= 2
        ? null
        : "one trial gave "
            + contrary.get().writesResume()
            + " where theory says "
            + theory
            + ", and a fresh cluster did not confirm it";
  }

  private List<CrashFinding> decided() {
    return trials.stream().filter(trial -> trial.undecided() == null).toList();
  }

  /**
   * Compares a trial's count with theory. Returns -1 if it is lower, 1 if it is higher, and 0 if it
   * is equal or there is no prediction.
   */
  private int side(CrashFinding trial) {
    return theory == Predictions.NO_THEORY ? 0 : Integer.signum(trial.writesResume() - theory);
  }
}
