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
import io.rvi.bench.report.Conditions;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes the caveats that apply to figures in addition to their own marks (warning labels such
 * as {@code NOT STEADY}).
 */
public record Caveats(ReportData data) {

  /** Explanations of the marks whose names are not self-explanatory. */
  public static final Map<Mark, String> MARKS =
      Map.of(
          Mark.SENDER_LATE,
          "the load generator sent late, so part of the latency is its own",
          Mark.CPU_STARVED,
          "the CPUs were overloaded",
          Mark.SENDER_BUSY,
          "the load generator used more than 15% of a core",
          Mark.NOT_STEADY,
          "the warm-up did not reach a steady state, or latency drifted afterwards",
          Mark.FEW_SLICES,
          "one or two moments decide this percentile",
          Mark.JVM_PAUSES,
          "a JVM paused for over 1% of the time",
          Mark.SHORT_STEPS,
          "each rate was offered for less than 30 s, so a sustained rate is not a capacity",
          Mark.SATURATED,
          "the offered rate was not reached, so no latency is reported",
          Mark.ONE_JVM,
          "all nodes shared one JVM with the client, so do not cite the times",
          Mark.QUOTA,
          "the cluster throttled the client, so the figure describes a quota");

  /** A mark's meaning, followed by its name. */
  public static String explained(Mark mark) {
    return MARKS.containsKey(mark) ? MARKS.get(mark) + " (" + mark.label() + ")" : mark.label();
  }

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

  /** The run's validity, and what a reader must know before using any figure. */
  public Paragraph status() {
    Conditions.Standing standing = data.conditions().standing();
    Sentence text = new Sentence();
    List<Problem> problems = data.meanings().problems();
    boolean isPreview = !isInvalid() && Problem.onlyPreview(problems);
    if (isInvalid()) {
      text.say(" Do not use these figures.");
    } else if (isGrave()) {
      text.say(" A backend violated a safety guarantee.");
    }
    if (data.qualifiers().preview()) {
      text.say(
          (isPreview ? " Too" : " PREVIEW: too")
              + " few repetitions for latency intervals, so do not cite the times.");
    }
    cold()
        .filter(any -> data.book().all().stream().anyMatch(this::isTimed))
        .ifPresent(
            reason ->
                text.say(
                    " Measured with "
                        + reason.label()
                        + ": do not cite loopback latencies, rates or their ratios."));
    int interruptions = data.qualifiers().interruptions();
    if (interruptions > 0) {
      text.say(
          " The run was resumed after "
              + Figures.count(interruptions, "interruption", "interruptions")
              + ", so its trials did not all run in one sitting.");
    }
    Style style =
        isGrave()
            ? Style.WARNING
            : text.isEmpty() && problems.isEmpty() ? Style.SOFT : Style.CAUTION;
    return new Paragraph(
        style,
        Sentence.of(
                "Status: " + (isPreview ? DecisionTable.PREVIEW : standing.validity().name()) + ".")
            .append(text)
            .link("Details", "limits"));
  }

  /** Describes every problem that the status paragraph does not already mention. */
  public List<String> problems() {
    List<Problem> all =
        data.meanings().problems().stream()
            .filter(one -> !(data.qualifiers().preview() && Problem.onlyPreview(List.of(one))))
            .toList();
    return Problem.lines(all, Caveats::explained);
  }
}
