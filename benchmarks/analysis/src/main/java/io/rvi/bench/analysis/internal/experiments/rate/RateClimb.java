package io.rvi.bench.analysis.internal.experiments.rate;

import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.experiment.RungVerdict;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which rates are offered to one cluster: those of the ladder, from the lowest up to the first that
 * is missed; then, some steps long, the geometric middle between the highest rate that held and the
 * next higher one tried, which did not. Decides from verdicts alone.
 */
public final class RateClimb {
  private final List<Integer> ladder;
  private final int steps;
  // Grows only. Rates that are not of the ladder are the steps taken so far.
  private final NavigableMap<Integer, RungVerdict> tried = new TreeMap<>();

  /** A climb before its first rate. */
  public RateClimb(List<Integer> ladder, int steps) {
    this.ladder = List.copyOf(ladder);
    this.steps = steps;
  }

  /** The rate to offer next; empty when the climb is over. */
  public OptionalInt next() {
    return tried.containsValue(RungVerdict.MISSED) || tried.size() >= ladder.size()
        ? between()
        : OptionalInt.of(ladder.get(tried.size()));
  }

  /** Halves what is left between held and not held, by ratio, as the ladder's rates stand. */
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

  /** Whether a rate is a step between two others. */
  public boolean isStep(int rate) {
    return !ladder.contains(rate);
  }

  /** Notes what became of a rate. */
  public void took(int rate, RungVerdict verdict) {
    if (tried.put(rate, verdict) != null) {
      throw new IllegalStateException(rate + "/s was offered twice");
    }
  }

  /**
   * The highest rate that held, whatever became of lower ones: one of these that did not is chance,
   * as the cluster was offered more later and bore it.
   *
   * @return null where none held
   */
  public static @Nullable Integer highestHeld(NavigableMap<Integer, RungVerdict> verdicts) {
    return verdicts.descendingMap().entrySet().stream()
        .filter(entry -> entry.getValue() == RungVerdict.HELD)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** Whether each rate was sustained. */
  public static NavigableMap<Integer, RungVerdict> verdicts(RateFinding found, RatePlan plan) {
    NavigableMap<Integer, RungVerdict> verdicts = new TreeMap<>();
    found.rungs().forEach(rung -> verdicts.put(rung.rate(), RungVerdict.of(rung.load(), plan)));
    return verdicts;
  }

  /**
   * Whether these rates are a climb: each the one that the verdicts before it ask for and, where
   * nothing failed, up to its end. A rate left out could make a higher one look sustained.
   */
  public static boolean isClimb(RateFinding found, RatePlan plan) {
    RateClimb climb = new RateClimb(plan.ladder(), plan.steps());
    for (RateFinding.Rung rung : found.rungs()) {
      OptionalInt next = climb.next();
      if (next.isEmpty()
          || next.getAsInt() != rung.rate()
          || climb.isStep(rung.rate()) != rung.step()) {
        return false;
      }
      climb.took(rung.rate(), RungVerdict.of(rung.load(), plan));
    }
    return found.failure() != null || climb.next().isEmpty();
  }
}
