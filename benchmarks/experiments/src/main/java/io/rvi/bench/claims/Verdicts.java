package io.rvi.bench.claims;

import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Builds and combines verdicts on claims. */
final class Verdicts {
  /**
   * The claims that state the size of an effect. An effect in the right direction is not enough to
   * confirm them.
   */
  private static final Set<String> STATE_A_SIZE = Set.of("C16", "C34", "C36");

  private Verdicts() {}

  /** Returns the verdict for a claim on which the run has no data. */
  public static Claim notRun(String id, String claim, String why) {
    return new Claim(id, claim, Status.NOT_RUN, "", why, 0, List.of());
  }

  /** Combines the verdicts on several parts that must all hold. */
  public static Status ofAll(Collection<Status> parts) {
    if (parts.contains(Status.REFUTED)) {
      return Status.REFUTED;
    }
    return !parts.isEmpty() && parts.stream().allMatch(part -> part == Status.CONFIRMED)
        ? Status.CONFIRMED
        : Status.INCONCLUSIVE;
  }

  /**
   * Judges an interval against the given bounds. The result is confirmed if the interval lies
   * within them, refuted if it lies outside them, and otherwise inconclusive.
   */
  public static Status within(double low, double high, double min, double max) {
    return low >= min && high <= max
        ? Status.CONFIRMED
        : high < min || low > max ? Status.REFUTED : Status.INCONCLUSIVE;
  }

  /**
   * Adds a verdict on the effect's direction to a claim that has been judged by the effect's size.
   * Returns the claim unchanged if the plan's rules version predates verdicts on direction.
   */
  public static Claim withDirection(Plan plan, Claim bySize, Status direction, String expected) {
    if (!Rules.of(plan).separatesDirectionAndSize()) {
      return bySize;
    }
    return new Claim(
        bySize.id(),
        bySize.claim(),
        STATE_A_SIZE.contains(bySize.id()) ? ofAll(List.of(direction, bySize.status())) : direction,
        "direction: " + expected + "; size: " + bySize.expected(),
        bySize.seen(),
        bySize.trials(),
        bySize.data(),
        new Claims.Part(direction, expected),
        new Claims.Part(bySize.status(), bySize.expected()));
  }
}
