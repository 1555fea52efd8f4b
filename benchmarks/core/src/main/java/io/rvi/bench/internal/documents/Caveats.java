package io.rvi.bench.internal.documents;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.documents.render.Block.Paragraph;
import io.rvi.bench.internal.documents.render.Block.Style;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.legacy.LegacyQualifiers;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.meaning.CitingRule;
import io.rvi.bench.internal.stored.meaning.Problem;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.internal.stored.meaning.Uncitable;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.EnumSet;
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
  boolean isInvalid() {
    return data.conditions().standing().validity() == Validity.INVALID;
  }

  /**
   * Returns the reason why the warm-up makes timed figures uncitable, or empty if it does not.
   * There are two possible reasons: the JVMs were cold, or the run used rules version 1, which did
   * not check for a steady state.
   */
  private Optional<Uncitable> cold() {
    if (data.qualifiers().coldJvms()) {
      return Optional.of(Uncitable.COLD_JVMS);
    }
    return Optional.of(Uncitable.UNVERIFIED_WARM_UP).filter(any -> !data.rules().marksFigures());
  }

  private boolean isTimed(CitedFigure figure) {
    return figure.value() != null && data.meanings().basis(figure).has(Basis.Trait.SPEED);
  }

  /**
   * Returns the reasons why a figure must not be cited. The set is empty if the figure may be
   * cited.
   */
  public Set<Uncitable> against(CitedFigure figure) {
    Set<Uncitable> reasons = EnumSet.noneOf(Uncitable.class);
    if (isInvalid()) {
      reasons.add(Uncitable.INVALID_RUN);
    }
    if (LegacyQualifiers.isSuperseded(figure, data.rules())) {
      reasons.add(Uncitable.SUPERSEDED);
    }
    if (CitingRule.isPreview(figure, data.meanings().basis(figure))) {
      reasons.add(Uncitable.PREVIEW);
    }
    if (CitingRule.isTime(figure) && ranInOneJvm(figure)) {
      reasons.add(Uncitable.ONE_JVM);
    }
    cold().filter(any -> isTimed(figure)).ifPresent(reasons::add);
    return reasons;
  }

  /**
   * Whether a figure was measured with all nodes in one JVM. The cell's topology does not always
   * show this: the setting {@code latencyInOneJvm} runs a cell's loads in one JVM, but the cell
   * keeps the topology that its other trials use.
   */
  private boolean ranInOneJvm(CitedFigure figure) {
    Basis basis = data.meanings().basis(figure);
    boolean isOfGrid =
        basis.has(Basis.Trait.UNDER_LOAD)
            && SettingPhrases.BOOK.inOneJvm().contains(basis.subject().experiment());
    return (isOfGrid && !new ConditionsText(data).oneJvm().isEmpty())
        || data.rows(List.of(figure)).stream()
            .anyMatch(row -> data.marks(row).contains(Mark.ONE_JVM));
  }

  /**
   * Returns the caveats of these figures as short phrases, for use in the sentence that reports the
   * figures.
   */
  public List<String> of(List<CitedFigure> figures) {
    Set<String> words = new LinkedHashSet<>();
    figures.stream()
        .flatMap(figure -> against(figure).stream())
        .sorted()
        .forEach(reason -> words.add(reason.label()));
    data.rows(figures).stream().flatMap(row -> marks(row).stream()).forEach(words::add);
    // Add only the problems that put a mark on a load. The other problems already appear in the
    // run's status or in the marks of the rows.
    figures.forEach(figure -> words.addAll(data.meanings().caveats(figure, Problem::marksLoad)));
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
        .filter(any -> !hasDaggers && data.book().all().stream().anyMatch(this::isTimed))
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
