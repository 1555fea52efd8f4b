package io.rvi.bench.internal.experiments.deployment.report;

import io.rvi.bench.internal.experiments.deployment.DeploymentFinding;
import io.rvi.bench.internal.raw.OperationLines.Line;
import java.util.List;

/**
 * How long a partition did not serve after a failure. For a partition that kept serving, it is the
 * longest wait of an append.
 *
 * @param ended false if the failure was healed first, so that the length is a lower bound
 */
record Stall(long lengthNs, boolean stalled, boolean ended) {
  static final Stall NONE = new Stall(0, false, true);

  /**
   * The longest stall of one partition in a trial. A stall counts from the failure, or from the
   * last acknowledgement if that is later, so its length does not depend on when the next append
   * was due.
   *
   * @param appends those of the partition, in order
   * @param thresholdNs a longer wait is a stall
   */
  static Stall of(List<Line> appends, DeploymentFinding.Trial trial, long thresholdNs) {
    List<Line> due =
        appends.stream()
            .filter(
                one -> one.intendedNs() >= trial.fromNs() && one.intendedNs() < trial.healedNs())
            .toList();
    Stall longest = NONE;
    // A failed append waits for the next one that succeeds.
    long nextAckNs = trial.healedNs();
    for (int i = due.size() - 1; i >= 0; i--) {
      Line append = due.get(i);
      long servedNs =
          append.isCommitted() ? Math.min(trial.healedNs(), append.endedNs()) : nextAckNs;
      nextAckNs = Math.min(nextAckNs, servedNs);
      long waitNs = servedNs - Math.max(append.intendedNs(), trial.injectedNs());
      longest =
          longest.or(
              waitNs > thresholdNs
                  ? new Stall(
                      servedNs - beganNs(due, append, trial), true, servedNs < trial.healedNs())
                  : new Stall(waitNs, false, true));
    }
    return longest;
  }

  private static long beganNs(List<Line> due, Line waiting, DeploymentFinding.Trial trial) {
    return due.stream()
        .filter(one -> one.isCommitted() && one.endedNs() <= waiting.intendedNs())
        .mapToLong(Line::endedNs)
        .reduce(trial.injectedNs(), Math::max);
  }

  /** The longer of two. */
  Stall or(Stall other) {
    return other.lengthNs > lengthNs ? other : this;
  }
}
