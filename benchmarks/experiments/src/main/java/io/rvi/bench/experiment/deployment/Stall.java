package io.rvi.bench.experiment.deployment;

import io.rvi.bench.bundle.OperationLines.Line;
import java.util.List;

/**
 * How long a partition did not serve after a failure. For a partition that kept serving, the length
 * is the longest wait of an append.
 *
 * @param ended false if the failure was healed first, so that the length is a lower bound
 */
record Stall(long lengthNs, boolean stalled, boolean ended) {
  static final Stall NONE = new Stall(0, false, true);

  /**
   * The longest stall of one partition in a trial. If the first append after the failure stalls,
   * the stall counts from the failure, so its length does not depend on when that append was due.
   * For any later append, only its waiting time counts, because the partition may have served until
   * that append was due.
   *
   * @param appends the partition's appends, in order
   * @param thresholdNs an append that waits longer than this has stalled
   */
  static Stall of(List<Line> appends, DeploymentFinding.Trial trial, long thresholdNs) {
    List<Line> due =
        appends.stream()
            .filter(
                one -> one.intendedNs() >= trial.fromNs() && one.intendedNs() < trial.healedNs())
            .toList();
    Stall longest = NONE;
    // A failed append counts as waiting until the next successful append is acknowledged.
    long nextAckNs = trial.healedNs();
    for (int i = due.size() - 1; i >= 0; i--) {
      Line append = due.get(i);
      long servedNs =
          append.isCommitted() ? Math.min(trial.healedNs(), append.endedNs()) : nextAckNs;
      nextAckNs = Math.min(nextAckNs, servedNs);
      long waitNs = servedNs - Math.max(append.intendedNs(), trial.injectedNs());
      boolean stalled = waitNs > thresholdNs;
      boolean isFirst = i == 0 || due.get(i - 1).intendedNs() < trial.injectedNs();
      long lengthNs = stalled && isFirst ? servedNs - trial.injectedNs() : waitNs;
      longest = longest.or(new Stall(lengthNs, stalled, !stalled || servedNs < trial.healedNs()));
    }
    return longest;
  }

  /** Returns the longer of the two stalls. */
  Stall or(Stall other) {
    return other.lengthNs > lengthNs ? other : this;
  }
}
