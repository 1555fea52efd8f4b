package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A measured figure. It lacks a value only if its load missed the offered rate.
 *
 * @param cell where it was measured, which can be a twin of the design that it stands for
 * @param setting the load or the fault, in words; may be empty
 */
record Reading(Source source, Cell cell, CitedFigure figure, String setting) {
  /** Fewer trials or clusters say nothing about the spread of a time. */
  private static final int SAMPLE_MIN = 3;

  Reading under(String words) {
    return new Reading(source, cell, figure, words);
  }

  double value() {
    return Figures.value(figure);
  }

  boolean hasValue() {
    return figure.value() != null;
  }

  int count() {
    return (int) value();
  }

  /** Another metric of the same cell and experiment. */
  Optional<Reading> sibling(String metric) {
    return source
        .read(cell::equals, figure.id().experiment(), metric)
        .map(one -> one.under(setting));
  }

  /** Such as {@code 100 appends/s}; empty if no load applies. */
  String load() {
    return source.data().meanings().basis(figure).load();
  }

  boolean isPooled() {
    return source.data().book().pooling(List.of(figure)).isPresent();
  }

  /** Whether it is a time with too small a sample to decide anything. */
  boolean isThin() {
    return hasValue() && figure.unit().equals("ms") && figure.forks() < SAMPLE_MIN;
  }

  /** Its marks, and the problems of its run that concern it. */
  List<String> caveats() {
    List<String> doubts = new ArrayList<>(figure.marks().stream().map(Mark::label).toList());
    doubts.addAll(source.data().meanings().caveats(figure));
    return doubts;
  }

  /** Its caveats, and what else can distort a time. */
  List<String> doubts() {
    List<String> doubts = caveats();
    if (!source.data().rules().marksFigures()) {
      doubts.add("unverified warm-up");
    }
    return doubts;
  }

  /** The value and its unit, without marks. */
  String text() {
    return hasValue()
        ? figure.shortText().replace(Mark.suffix(figure.marks()), "").replace(">=", "≥")
        : "missed the rate";
  }
}
