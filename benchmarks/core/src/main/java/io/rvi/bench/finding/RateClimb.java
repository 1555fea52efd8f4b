package io.rvi.bench.finding;

import io.rvi.bench.plan.RatePlan;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the rates to offer to one cluster. It first offers the planned rates (the ladder) in
 * ascending order until the cluster cannot keep up with one. It then bisects for a limited number
 * of steps. Each step offers the geometric mean of the highest sustained rate and the next higher
 * rate that was tried. A rate is sustained if the cluster keeps up and the p99 is within its bound.
 * The choice depends only on the verdicts so far.
 */
public final class RateClimb {
  private final List<Integer> ladder;
  private final int steps;
  // The verdict on each rate offered so far. Entries are never removed. Any rate that is not on the
  // ladder is a bisection step.
  private final NavigableMap<Integer, RateVerdict> tried = new TreeMap<>();

  /** Creates a search that has not offered any rate yet. */
  public RateClimb(List<Integer> ladder, int steps) {
    this.ladder = List.copyOf(ladder);
    this.steps = steps;
  }

  /** The rate to offer next; empty when the search is over. */
  public OptionalInt next() {
    return tried.containsValue(RateVerdict.MISSED) || tried.size() >= ladder.size()
        ? between()
        : OptionalInt.of(ladder.get(tried.size()));
  }

  /** The next bisection step. It uses the geometric mean because the ladder is geometric too. */
  private OptionalInt between() {
    Integer held = highestHeld(tried);
    Integer above = held == null ? null : tried.higherKey(held);
    if (held == null || above == null || stepsTaken() >= steps) {
      return OptionalInt.empty();
    }
    int middle = (int) Math.round(Math.sqrt((double) held * above));
    return tried.containsKey(middle) ? OptionalInt.empty() : OptionalInt.of(middle);
  }

  private long stepsTaken() {
    return tried.keySet().stream().filter(this::isStep).count();
  }

  /** Whether a rate is a bisection step rather than a rate of the ladder. */
  public boolean isStep(int rate) {
    return !ladder.contains(rate);
  }

  /** Records the verdict on an offered rate. */
  public void took(int rate, RateVerdict verdict) {
    if (tried.put(rate, verdict) != null) {
      throw new IllegalStateException(rate + "/s was offered twice");
    }
  }

  /**
   * Returns the highest sustained rate, even if a lower rate was not sustained. Such a failure is
   * treated as noise, because the cluster also sustained a higher rate.
   *
   * @return null if no rate was sustained
   */
  public static @Nullable Integer highestHeld(NavigableMap<Integer, RateVerdict> verdicts) {
    return verdicts.descendingMap().entrySet().stream()
        .filter(entry -> entry.getValue() == RateVerdict.HELD)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** Returns the verdict on each offered rate. */
  public static NavigableMap<Integer, RateVerdict> verdicts(RateFinding found, RatePlan plan) {
    NavigableMap<Integer, RateVerdict> verdicts = new TreeMap<>();
    found
        .offeredRates()
        .forEach(offered -> verdicts.put(offered.rate(), RateVerdict.of(offered.load(), plan)));
    return verdicts;
  }

  /**
   * Whether the recorded rates are exactly those that this search would have offered, given their
   * verdicts. Unless the trial failed, the search must also be complete. This check is needed
   * because omitting a rate at which the search should have stopped could make a higher one look
   * sustained.
   */
  public static boolean isClimb(RateFinding found, RatePlan plan) {
    RateClimb climb = new RateClimb(plan.ladder(), plan.steps());
    for (RateFinding.OfferedRate offered : found.offeredRates()) {
      OptionalInt next = climb.next();
      if (next.isEmpty()
          || next.getAsInt() != offered.rate()
          || climb.isStep(offered.rate()) != offered.step()) {
        return false;
      }
      climb.took(offered.rate(), RateVerdict.of(offered.load(), plan));
    }
    return found.failure() != null || climb.next().isEmpty();
  }
}
