package io.rvi.bench.finding;

import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.Step;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The results of the slowdowns on one cluster.
 *
 * @param fork the index of the cluster, from 0
 * @param detectionMs the backend's configured failure detection time
 * @param levels the slowdowns in order, all under the same load
 * @param audit the checker's verdict on every append of the load; null when the load did not end
 * @param counts the load's operations by outcome; null when the load did not end
 * @param failure why slowdowns are missing; null when all were tried
 * @param warmUp the warm-up before the load; null if not recorded
 */
public record SlowFinding(
    String cell,
    int fork,
    long seed,
    long detectionMs,
    List<Level> levels,
    @Nullable AckAudit audit,
    @Nullable OutcomeCounts counts,
    @Nullable String failure,
    @Nullable WarmUpCurve warmUp) {
  public SlowFinding {
    levels = List.copyOf(levels);
  }

  /** The marks of every latency measured on this cluster. */
  public List<Mark> marks() {
    return ConditionMarks.ofWarmUp(warmUp);
  }

  /** Returns the directory of this finding's raw files, with a trailing slash. */
  public String raw() {
    return String.format(Locale.ROOT, "raw/%s/f%02d/", Step.SlowStep.name(cell), fork);
  }

  /**
   * The results of one slowdown.
   *
   * @param what the fault and its victims
   * @param proof the evidence that the fault took effect
   * @param voidBecause why it does not count; null when it does
   * @param rolesBefore changes of the leader and the in-sync set before the slowdown
   * @param rolesDuring changes of the leader and the in-sync set during the slowdown
   * @param before the appends that were due before the slowdown
   * @param during the appends that were due during the slowdown
   * @param settled the appends that were due at least one failure detection time after the slowdown
   *     began
   */
  public record Level(
      SlowLevel level,
      String what,
      String proof,
      @Nullable String voidBecause,
      Times times,
      Roles rolesBefore,
      Roles rolesDuring,
      Window before,
      Window during,
      Window settled) {}

  /**
   * The times of a slowdown, in nanoseconds since the start of the load.
   *
   * @param fromNs the start of the observation that precedes the slowdown
   * @param injectedNs when the injection began
   * @param effectiveNs when the injection was complete
   * @param healedNs when healing began; for a repeated fault, the last time
   * @param levelNs when all replicas were in sync again
   */
  public record Times(
      long fromNs, long injectedNs, long effectiveNs, long healedNs, long levelNs) {}

  /**
   * Changes of the partition's leader and in-sync set, polled over direct connections.
   *
   * @param evictions how often a replica left the in-sync set
   * @param returns how often a replica rejoined it
   * @param epochs the growth of the leader epoch, including elections without a winner
   * @param looks the number of polls
   * @param lookEveryMaxNs the longest polling interval so far in this slowdown; any state that
   *     lasted longer was seen
   */
  public record Roles(
      int evictions, int returns, int leaderChanges, long epochs, int looks, long lookEveryMaxNs) {}

  /**
   * The appends that were due in a time window.
   *
   * @param acked how many of them were eventually acknowledged
   * @param ackedWithin the acknowledgements that arrived in the window, regardless of when their
   *     appends were due
   * @param p50Ns the median response time of all intended appends; null if it falls among the
   *     unacknowledged ones
   */
  public record Window(
      long intended, long acked, long ackedWithin, @Nullable Long p50Ns, @Nullable Long p99Ns) {}
}
