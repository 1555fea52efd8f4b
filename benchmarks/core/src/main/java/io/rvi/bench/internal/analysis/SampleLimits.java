package io.rvi.bench.internal.analysis;

import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.List;

/**
 * What figures say about the limits of their samples: the kind of interval, whether a stall equals
 * its control, and the mark for short steps. Experiments derive these under all rules, but bundles
 * store them only from rules version 11 on.
 */
final class SampleLimits {

  private SampleLimits() {}

  /** A derived figure as earlier rules store it. */
  static CitedFigure remove(CitedFigure derived) {
    List<Mark> marks = derived.marks().stream().filter(mark -> mark != Mark.SHORT_STEPS).toList();
    return copy(derived, marks, IntervalKind.CONFIDENCE, false);
  }

  /** A stored figure with the limits of the same figure, derived again. */
  static CitedFigure add(CitedFigure stored, CitedFigure derived) {
    List<Mark> marks = derived.marks().stream().filter(mark -> mark == Mark.SHORT_STEPS).toList();
    return copy(
        stored, Mark.union(stored.marks(), marks), derived.intervalKind(), derived.likeControl());
  }

  private static CitedFigure copy(
      CitedFigure of, List<Mark> marks, IntervalKind kind, boolean isLikeControl) {
    return new CitedFigure(
        of.id(),
        of.value(),
        of.low(),
        of.high(),
        of.atLeast(),
        of.forks(),
        of.unit(),
        of.note(),
        marks,
        kind,
        isLikeControl);
  }
}
