package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.stats.Mark;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes the caveats that apply to figures in addition to their own marks (warning labels such
 * as {@code NOT STEADY}).
 */
public record Caveats(ReportData data) {
  /** Says whether and how one of the run's figures may be cited. */
  public Citing citing(CitedFigure figure) {
    return new CitingRule(data.meanings(), data.rules(), data.qualifiers(), isInvalid())
        .judge(figure);
  }

  /** Returns the reasons why a figure must not be cited. */
  public Set<Uncitable> against(CitedFigure figure) {
    return citing(figure).reasons();
  }

  boolean isInvalid() {
    return data.conditions().standing().validity() == Validity.INVALID;
  }

  /** Returns the reason why the warm-up makes this run's times uncitable, if it does. */
  private Optional<Uncitable> cold() {
    return data.figures().all().stream()
        .flatMap(figure -> against(figure).stream())
        .filter(one -> one == Uncitable.COLD_JVMS || one == Uncitable.UNVERIFIED_WARM_UP)
        .findFirst();
  }

  /**
   * Returns the caveats of these figures as short phrases, for use in the sentence that reports the
   * figures.
   */
  public List<String> of(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>();
    List<Uncitable> reasons =
        figures.stream().flatMap(one -> against(one).stream()).sorted().toList();
    reasons.forEach(reason -> words.add(reason.label()));
    data.rows(figures).stream().flatMap(row -> marks(row).stream()).forEach(words::add);

    // Add only the problems that put a mark on a load. The other problems already appear in the
    // run's status or in the marks of the rows.
    figures.forEach(figure -> words.addAll(data.meanings().caveats(figure, Problem::marksLoad)));
    Stream.of(Mark.values())
        .filter(mark -> reasons.stream().anyMatch(one -> one.withholds() && one.standsFor(mark)))
        .map(Mark::label)
        .forEach(words::remove);
    return List.copyOf(words);
  }

  /**
   * Returns the labels of the problems that affect this figure and have no mark, such as a void
   * trial. Problems of the whole run are left out.
   */
  public List<String> unmarked(CitedFigure figure) {
    return data.meanings().problems().stream()
        .filter(one -> one.mark() == null && !one.scope().cell().isEmpty())
        .filter(one -> data.meanings().affects(one, figure))
        .map(Problem::label)
        .toList();
  }

  /** The marks of a cell as a whole, including a violation in any of its trials. */
  List<String> marks(Row row) {
    Stream<String> broken = Stream.of(Mark.PROMISE_BROKEN.label()).filter(label -> isUnsafe(row));
    return Stream.concat(
            data.marks(row).stream().filter(Problem::isOfCell).map(Mark::label), broken)
        .distinct()
        .toList();
  }

  /** Returns the violated guarantees. A violation makes a run DEGRADED, not INVALID. */
  private Stream<Problem> violations() {
    return data.meanings().problems().stream()
        .filter(problem -> problem.severity() == Severity.UNSAFE);
  }

  boolean isUnsafe(Row row) {
    return violations().anyMatch(problem -> problem.scope().cell().equals(row.cell()));
  }

  /**
   * Whether the run is invalid or violated a guarantee. If so, readers must see its status before
   * its findings.
   */
  public boolean isGrave() {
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

  /**
   * What a reader must know before using any figure. The text is empty if there is nothing.
   *
   * @param hasDaggers whether the figures themselves show which of them must not be cited
   */
  public Paragraph status(boolean hasDaggers) {
    Sentence text = new Sentence();
    if (isInvalid()) {
      text.say("The run is INVALID. Do not use these figures.");
    } else if (isGrave()) {
      text.say("A backend violated a safety guarantee.");
    }
    if (data.qualifiers().preview() && !hasDaggers) {
      text.separate(" ")
          .say("PREVIEW: too few repetitions for latency intervals, so do not cite the times.");
    }
    cold()
        .filter(any -> !hasDaggers)
        .ifPresent(
            reason ->
                text.separate(" ")
                    .say("Measured with " + reason.label())
                    .say(": do not cite loopback latencies, rates or their ratios."));
    int interruptions = data.qualifiers().interruptions();
    if (interruptions > 0) {
      text.separate(" ")
          .say("The run was resumed after ")
          .say(Figures.count(interruptions, "interruption", "interruptions"))
          .say(", so its trials did not all run in one sitting.");
    }
    return new Paragraph(
        isGrave() ? Style.WARNING : Style.CAUTION,
        text.isEmpty() ? text : text.link("Details", "limits"));
  }
}
