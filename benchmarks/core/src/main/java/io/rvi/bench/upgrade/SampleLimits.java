package io.rvi.bench.upgrade;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.List;

/**
 * Adds or removes the attributes that describe the limits of a figure's sample: the kind of
 * interval, whether a stall equals the gap between writes that occurs even without a fault, and the
 * mark {@code SHORT_STEPS}. Experiments derive these attributes under every version of the {@code
 * Rules}, but bundles store them only from version 11 on. Before version 20, some pooled
 * percentiles were also stored without the mark {@code CPU_STARVED}.
 */
public final class SampleLimits {

  private SampleLimits() {}

  /** Returns a derived figure without these attributes, as earlier rules versions store it. */
  public static CitedFigure remove(CitedFigure derived) {
    Figure unmarked = derived.figure().withoutMarks(List.of(Mark.SHORT_STEPS));
    return new CitedFigure(derived.id(), unmarked.withIntervalKind(IntervalKind.CONFIDENCE));
  }

  /**
   * Returns a stored figure with these attributes copied from a new derivation of the same figure.
   */
  public static CitedFigure add(CitedFigure stored, CitedFigure derived, List<Mark> unstored) {
    List<Mark> marks = derived.marks().stream().filter(mark -> mark == Mark.SHORT_STEPS).toList();
    Figure limited = stored.figure().withMarks(marks).withMarks(unstored);
    return new CitedFigure(
        stored.id(), limited.withIntervalKind(derived.intervalKind()), derived.likeControl());
  }

  /** Returns a derived figure without the marks that the rules of its run did not store. */
  public static CitedFigure withoutMarks(CitedFigure derived, List<Mark> unstored) {
    return derived.with(derived.figure().withoutMarks(unstored));
  }
}
