package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.raw.StoredValues;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What restricts figures besides the marks that they carry themselves. */
record Caveats(ReportData data) {
  /** Marks that qualify every figure of a cell but are stored only on the cell. */
  private static final Set<String> CELL_MARKS =
      Stream.of(
              Mark.DEGRADED_PAIR,
              Mark.ONE_JVM,
              Mark.FAILED,
              Mark.NOT_RUN,
              Mark.PROMISE_BROKEN,
              Mark.PROMISE_BROKEN_BY_LOSSES)
          .map(Mark::label)
          .collect(Collectors.toSet());

  /** The first parts of the ids of figures that depend on JIT compilation. */
  private static final Set<String> TIMED =
      Set.of("latency", "throughput", "floor", "rate", "slow", "deployment");

  private static final int REASONS_MAX = 2;

  boolean isInvalid() {
    return data.conditions().standing().validity() == Validity.INVALID;
  }

  /** Rules version 1 did not check that a warm-up had reached a steady state. */
  private Optional<String> cold() {
    if (data.conditions().value("optimizingCompiler").equals(Optional.of("false"))) {
      return Optional.of("cold JVMs");
    }
    return data.marksFigures() ? Optional.empty() : Optional.of("unverified warm-up");
  }

  private static boolean isTimed(CitedFigure figure) {
    return figure.value() != null && TIMED.contains(figure.id().experiment());
  }

  /** Short phrases for a sentence that states these figures. */
  List<String> of(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>(isInvalid() ? List.of("invalid run") : List.of());
    cold().filter(text -> figures.stream().anyMatch(Caveats::isTimed)).ifPresent(words::add);
    data.rows(figures).stream().flatMap(row -> marks(row).stream()).forEach(words::add);
    figures.stream()
        .filter(one -> !data.marksFigures())
        .flatMap(this::loadMarks)
        .forEach(words::add);
    if (figures.stream().anyMatch(this::isNoisy)) {
      words.add("noisy repetitions");
    }
    return List.copyOf(words);
  }

  private boolean isNoisy(CitedFigure figure) {
    String metric = figure.id().metric().replace("append.response.", "") + ".against-itself";
    return data.book()
        .measured(StoredValues.VERDICT, figure.id().cell(), metric)
        .filter(ratio -> ratio.note().matches("faster|slower"))
        .isPresent();
  }

  /** The marks of a cell as a whole, including a violation in any of its trials. */
  List<String> marks(Row row) {
    Stream<String> broken = Stream.of(Mark.PROMISE_BROKEN.label()).filter(label -> isUnsafe(row));
    return Stream.concat(labels(row).filter(CELL_MARKS::contains), broken).distinct().toList();
  }

  private static Stream<String> labels(Row row) {
    return row.marks().stream()
        .map(mark -> mark.split(":", 2)[0])
        .filter(mark -> !mark.equals(Mark.LINKS_DELAYED.label()));
  }

  /** A violation leaves a run DEGRADED, not INVALID, and only its reasons record every kind. */
  private Stream<String> violations() {
    return data.conditions().standing().reasons().stream()
        .filter(
            reason -> reason.contains(Mark.PROMISE_BROKEN.label()) || reason.contains("VIOLATED"));
  }

  boolean isUnsafe(Row row) {
    return violations().anyMatch(reason -> List.of(reason.split("[ ,:]", -1)).contains(row.cell()));
  }

  /** Whether the status must be read before the findings. */
  boolean isGrave() {
    return isInvalid() || violations().findAny().isPresent();
  }

  /** The warning in a chart's footer; empty if there is none. */
  String warning(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>(of(figures));

    String pair = data.table().stamp().replaceFirst("^" + DecisionTable.PREVIEW + "(\\. )?", "");
    if (!pair.isEmpty()) {
      words.remove(DecisionTable.DEGRADED_PAIR);
      words.add(pair);
    }
    return words.isEmpty() ? "" : "Caution: " + String.join(", ", words) + ".";
  }

  /** Under rules version 1, marks belong to a whole load and not to its figures. */
  private Stream<String> loadMarks(CitedFigure figure) {
    if (figure.id().experiment().equals("latency")) {
      return data.rows(List.of(figure)).stream().flatMap(Caveats::labels);
    }
    String prefix = figure.id().experiment() + ", " + figure.id().cell() + ": ";
    return data.conditions().standing().reasons().stream()
        .filter(reason -> reason.startsWith(prefix) && isMeasurementMark(reason))
        .map(reason -> reason.substring(prefix.length()).split(":", 2)[0]);
  }

  private static boolean isMeasurementMark(String reason) {
    return reason.matches("(\\w+, )?\\S+: [A-Z ]{5,}(:.*)?")
        && CELL_MARKS.stream().noneMatch(reason::contains);
  }

  /** The run's validity, and what a reader must know before using any figure. */
  Paragraph status() {
    Conditions.Standing standing = data.conditions().standing();
    Sentence text = new Sentence();
    List<String> reasons = new ArrayList<>(standing.reasons());
    if (isInvalid()) {
      text.say(" Do not use these figures.");
    } else if (isGrave()) {
      text.say(" A backend violated a safety guarantee.");
    } else if (reasons.removeIf(Caveats::isMeasurementMark)) {
      text.say(" Marked figures are unreliable.");
    }
    if (data.table().stamp().startsWith(DecisionTable.PREVIEW)) {
      text.say(" PREVIEW: too few repetitions for latency intervals, so do not cite differences.");
      reasons.removeIf(reason -> reason.matches(DecisionTable.PREVIEW + ", preset \\S+"));
    }
    cold()
        .filter(words -> data.book().all().stream().anyMatch(Caveats::isTimed))
        .ifPresent(
            words ->
                text.say(
                    " Measured with "
                        + words
                        + ": do not cite loopback latencies, rates or their ratios."));
    if (!reasons.isEmpty()) {
      int shown = Math.min(REASONS_MAX, reasons.size());
      text.say(" Reasons: " + String.join("; ", reasons.subList(0, shown)));
      text.say(shown < reasons.size() ? "; and " + (reasons.size() - shown) + " more." : ".");
    }
    Style style = isGrave() ? Style.WARNING : text.isEmpty() ? Style.SOFT : Style.CAUTION;
    return new Paragraph(
        style,
        Sentence.of("Status: " + standing.validity() + ".").append(text).link("Details", "limits"));
  }
}
