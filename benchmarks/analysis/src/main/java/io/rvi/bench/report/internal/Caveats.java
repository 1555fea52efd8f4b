package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Validity;
import io.rvi.bench.result.internal.meaning.Basis;
import io.rvi.bench.result.internal.meaning.Problem;
import io.rvi.bench.result.internal.meaning.Severity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What restricts figures besides the marks that they carry themselves. */
record Caveats(ReportData data) {

  private static final int REASONS_MAX = 2;

  boolean isInvalid() {
    return data.conditions().standing().validity() == Validity.INVALID;
  }

  /** Rules version 1 did not check that a warm-up had reached a steady state. */
  private Optional<String> cold() {
    if (data.qualifiers().coldJvms()) {
      return Optional.of("cold JVMs");
    }
    return data.rules().marksFigures() ? Optional.empty() : Optional.of("unverified warm-up");
  }

  private boolean isTimed(CitedFigure figure) {
    return figure.value() != null && data.meanings().basis(figure).has(Basis.Trait.SPEED);
  }

  /** Short phrases for a sentence that states these figures. */
  List<String> of(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>(isInvalid() ? List.of("invalid run") : List.of());
    cold().filter(text -> figures.stream().anyMatch(this::isTimed)).ifPresent(words::add);
    data.rows(figures).stream().flatMap(row -> marks(row).stream()).forEach(words::add);
    // The status and the marks of the rows cover the other problems.
    figures.forEach(figure -> words.addAll(data.meanings().caveats(figure, Problem::marksLoad)));
    return List.copyOf(words);
  }

  /** The marks of a cell as a whole, including a violation in any of its trials. */
  List<String> marks(Row row) {
    Stream<String> broken = Stream.of(Mark.PROMISE_BROKEN.label()).filter(label -> isUnsafe(row));
    return Stream.concat(
            data.marks(row).stream().filter(Problem::isOfCell).map(Mark::label), broken)
        .distinct()
        .toList();
  }

  /** A violation leaves a run DEGRADED, not INVALID. */
  private Stream<Problem> violations() {
    return data.meanings().problems().stream()
        .filter(problem -> problem.severity() == Severity.UNSAFE);
  }

  boolean isUnsafe(Row row) {
    return violations().anyMatch(problem -> problem.scope().cell().equals(row.cell()));
  }

  /** Whether the status must be read before the findings. */
  boolean isGrave() {
    return isInvalid() || violations().findAny().isPresent();
  }

  /** The warning in a chart's footer; empty if there is none. */
  String warning(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>(of(figures));

    String pair = data.differences();
    if (!pair.isEmpty()) {
      words.remove(DecisionTable.DEGRADED_PAIR);
      words.add(pair);
    }
    return words.isEmpty() ? "" : "Caution: " + String.join(", ", words) + ".";
  }

  /** The run's validity, and what a reader must know before using any figure. */
  Paragraph status() {
    Conditions.Standing standing = data.conditions().standing();
    Sentence text = new Sentence();
    List<Problem> problems = new ArrayList<>(data.meanings().problems());
    boolean isPreview = standing.validity() == Validity.DEGRADED && Problem.onlyPreview(problems);
    if (isInvalid()) {
      text.say(" Do not use these figures.");
    } else if (isGrave()) {
      text.say(" A backend violated a safety guarantee.");
    } else if (problems.removeIf(Problem::marksLoad)) {
      text.say(" Marked figures are unreliable.");
    }
    if (data.qualifiers().preview()) {
      text.say(
          (isPreview ? " Too" : " PREVIEW: too")
              + " few repetitions for latency intervals, so do not cite differences.");
      problems.removeIf(problem -> problem.scope().equals(Problem.Scope.LOADS));
    }
    cold()
        .filter(words -> data.book().all().stream().anyMatch(this::isTimed))
        .ifPresent(
            words ->
                text.say(
                    " Measured with "
                        + words
                        + ": do not cite loopback latencies, rates or their ratios."));
    int interruptions = data.qualifiers().interruptions();
    if (interruptions > 0) {
      text.say(
          " The run was resumed after "
              + Figures.count(interruptions, "interruption", "interruptions")
              + ", so its trials did not all run in one sitting.");
    }
    List<String> reasons = problems.stream().map(Problem::text).distinct().toList();
    if (!reasons.isEmpty()) {
      int shown = Math.min(REASONS_MAX, reasons.size());
      text.say(" Reasons: " + String.join("; ", reasons.subList(0, shown)));
      text.say(shown < reasons.size() ? "; and " + (reasons.size() - shown) + " more." : ".");
    }
    Style style = isGrave() ? Style.WARNING : text.isEmpty() ? Style.SOFT : Style.CAUTION;
    return new Paragraph(
        style,
        Sentence.of(
                "Status: " + (isPreview ? DecisionTable.PREVIEW : standing.validity().name()) + ".")
            .append(text)
            .link("Details", "limits"));
  }
}
