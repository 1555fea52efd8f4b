package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A metric's value for one design.
 *
 * @param level the text that the wildcard in the metric's id matched; may be empty
 * @param variant the suffix of the figure's id, which names the JMH parameters that were varied;
 *     may be empty
 */
record Reading(
    Readings run, Metric metric, Design design, CitedFigure figure, String level, String variant) {
  double value() {
    return Figures.value(figure);
  }

  boolean isCitable() {
    return run.against(figure).isEmpty();
  }

  /** Returns the reason why tables and charts leave out this number, if they do. */
  Optional<Uncitable> withholding() {
    return run.against(figure).stream().filter(Uncitable::withholds).findFirst();
  }

  /** Returns another figure of the same design, given its id as {@code experiment/metric}. */
  Optional<CitedFigure> sibling(String id) {
    String[] parts = id.replace("#", level).split("/", 2);
    return parts.length < 2
        ? Optional.empty()
        : run.figures().measured(parts[0], design.cell(), parts[1]);
  }

  /** Returns the median of the load whose p99 this is. */
  Optional<Reading> median() {
    return run.all(new Metric("", metric.medianIds.toArray(String[]::new))).stream()
        .filter(one -> one.design.equals(design))
        .filter(one -> one.figure.id().experiment().equals(figure.id().experiment()))
        .filter(one -> one.level.equals(level) && one.variant.equals(variant))
        .findFirst();
  }

  Optional<CitedFigure> companion() {
    return sibling(metric.companion);
  }

  boolean differsFromCompanion() {
    return companion().filter(other -> Figures.value(other) != value()).isPresent();
  }

  /** Returns the figures whose values appear in the text of this reading. */
  List<CitedFigure> figures() {
    return Stream.concat(Stream.of(figure), companion().stream()).toList();
  }

  /** Describes what was measured, in words that need no legend. */
  String name() {
    return name(level);
  }

  String name(String shownLevel) {
    String varied = run.figures().variant(figure).orElse(variant.replace('.', ' ').strip());
    String load = metric.namesLoad ? run.load(figure) : "";
    boolean isOffered = metric.kind == Metric.Kind.RATE_REACHED && !load.isEmpty();
    String details = ConditionsText.join(isOffered ? load + " offered" : load, varied);
    return metric.name.replace("#", shownLevel)
        + metric.scenario.apply(design, run.rules())
        + (details.isEmpty() ? "" : " (" + details + ")");
  }

  /** The value as text without marks, such as {@code at least 700 ms} or {@code 3 of 5}. */
  Sentence text() {
    String value = figure.likeControl() ? "none (" + words(figure) + ")" : words(figure);
    Sentence text = new Sentence().show(figure, value);
    companion().ifPresent(other -> text.say(metric.conjunction).show(other, words(other)));
    return text;
  }

  private String words(CitedFigure one) {
    String number = one.bareText().replace(Mark.suffix(one.marks()), "").replace(">=", "at least");
    return metric.unit.isEmpty() ? number : number + " " + one.unit();
  }
}
