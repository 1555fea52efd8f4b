package io.rvi.bench.claims;

import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.stats.ZeroEvents;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts the trials that could have contradicted an "always" or "never" claim, and gives a verdict
 * by the rule in this package's documentation. The trials of all cells of a protocol are added up,
 * because the claim covers every such cell. Trials of one protocol are not evidence for the other
 * protocol.
 */
final class ClaimTally {
  /**
   * The number of trials per protocol, all without a contradiction, that are needed to confirm a
   * claim. That number rules out a failure rate above 9.5% with 95% confidence.
   */
  static final int CONFIRMING = 30;

  private static final double PERCENT = 100;

  private final Map<Replication, Integer> trials = new EnumMap<>(Replication.class);
  private int against;

  /**
   * Creates an empty tally.
   *
   * @param about the protocols that the claim is about, one or both
   */
  ClaimTally(Replication... about) {
    for (Replication protocol : about) {
      trials.put(protocol, 0);
    }
  }

  /** Adds one trial. */
  public void add(Replication protocol, boolean holds) {
    add(protocol, 1, holds ? 0 : 1);
  }

  /**
   * Adds several trials.
   *
   * @param decided the number of trials that could have contradicted the claim
   */
  public void add(Replication protocol, int decided, int contradicting) {
    trials.merge(protocol, decided, Integer::sum);
    against += contradicting;
  }

  /** The number of trials that could have contradicted the claim. */
  public int trials() {
    return trials.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** The verdict that the trials support. */
  public Status status() {
    if (against > 0) {
      return Status.REFUTED;
    }
    return trials.values().stream().allMatch(count -> count >= CONFIRMING)
        ? Status.CONFIRMED
        : Status.INCONCLUSIVE;
  }

  /** Describes the trial counts and the failure rates that they rule out. */
  public String words() {
    if (against > 0) {
      return String.format(Locale.ROOT, "contradicted in %d of %s", against, trials(trials()));
    }
    return trials.entrySet().stream()
        .map(entry -> words(entry.getValue(), trials.size() == 1 ? "" : " of " + a(entry.getKey())))
        .collect(Collectors.joining("; "));
  }

  private static String words(int count, String whose) {
    return count == 0
        ? "no trial" + whose
        : "not contradicted in " + trials(count) + whose + ", " + excluded(count);
  }

  /**
   * Describes the failure rates that are ruled out if this many trials all pass.
   *
   * @param trials 1 or more
   */
  public static String excluded(int trials) {
    double most = PERCENT * ZeroEvents.upperBound95(trials);
    return "which excludes more than " + Figure.of(most, "%", trials).text() + " (95 % confidence)";
  }

  /** Formats a count, such as {@code 3 trials}. */
  public static String trials(int count) {
    return count + (count == 1 ? " trial" : " trials");
  }

  private static String a(Replication protocol) {
    return switch (protocol) {
      case IN_SYNC_SET -> "an in-sync set";
      case MAJORITY -> "a majority";
    };
  }
}
