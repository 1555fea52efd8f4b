package io.rvi.bench.internal.experiments.tolerance;

import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the crash trials of one repetition whether it needs another on a fresh cluster, and
 * what it shows. Pure.
 *
 * <p>One trial confirms theory, but it takes two to contradict it. A trial that contradicts theory
 * is never outvoted: unless another confirms it, the repetition is undecided.
 */
final class RepeatedCrashes {
  private static final int UNDECIDED_MAX = 2;

  /** A count does not depend on the load, so a cluster that could not decide gets a lighter one. */
  private static final double LIGHT_RATE_PER_SECOND = 20;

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

  /** The rate of the next trial. */
  double rate(double planned) {
    return decided().size() < trials.size() ? Math.min(planned, LIGHT_RATE_PER_SECOND) : planned;
  }

  /** Whether no further trial is needed. There are three at most. */
  boolean isOver() {
    List<CrashFinding> decided = decided();
    return decided.size() >= 2
        || decided.stream().anyMatch(trial -> side(trial) == 0)
        || trials.size() - decided.size() >= UNDECIDED_MAX;
  }

  /** Whether the latest trial has anything to explain. */
  boolean isLatestUnexpected() {
    CrashFinding latest = trials.get(trials.size() - 1);
    return latest.undecided() != null || side(latest) != 0 || !latest.audit().clean();
  }

  /** The latest trial, with the earlier ones and the verdict on all. */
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

  /** Negative below theory, positive above it, and 0 at theory or without one. */
  private int side(CrashFinding trial) {
    return theory == Tolerance.NO_THEORY ? 0 : Integer.signum(trial.writesResume() - theory);
  }
}
