package io.rvi.bench.report.internal.review;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A design's judgement for every value of one requirement: each holds up to the next. */
final class Rule {
  /** Where the judgements of a limit start, because 0 means that there is none. */
  static final double ANY_LIMIT = 1e-9;

  private final NavigableMap<Double, Judgement> steps = new TreeMap<>();

  /** A rule with this judgement while nothing is required. */
  Rule(Judgement unasked) {
    steps.put(0.0, unasked);
  }

  /** Sets the judgement of a positive value and of all higher ones. */
  Rule from(double least, Judgement judgement) {
    double start = Math.max(least, ANY_LIMIT);
    steps.tailMap(start, true).clear();
    steps.put(start, judgement);
    return this;
  }

  /** Sets the judgement of all positive values below a bound. */
  Rule below(double bound, Judgement judgement) {
    steps.put(bound, at(bound));
    steps.subMap(ANY_LIMIT, bound).clear();
    steps.put(ANY_LIMIT, judgement);
    return this;
  }

  Judgement at(double value) {
    return Objects.requireNonNull(steps.floorEntry(value)).getValue();
  }

  NavigableMap<Double, Judgement> steps() {
    return steps;
  }
}
