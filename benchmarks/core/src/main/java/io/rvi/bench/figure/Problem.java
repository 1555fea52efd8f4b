package io.rvi.bench.figure;

import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that limits a run's validity or decides its exit code.
 *
 * @param mark the corresponding mark (a predefined kind of warning), or null if there is none
 * @param label the short form for citations, without the location and evidence
 * @param text the reason that the manifest lists
 */
public record Problem(
    Severity severity, Scope scope, @Nullable Mark mark, String label, String text) {
  /** Marks that describe a whole cell, as opposed to the quality of one load. */
  private static final Set<Mark> OF_CELLS =
      EnumSet.of(
          Mark.DEGRADED_PAIR,
          Mark.ONE_JVM,
          Mark.FAILED,
          Mark.NOT_RUN,
          Mark.PROMISE_BROKEN,
          Mark.PROMISE_BROKEN_BY_LOSSES);

  /**
   * The figures that a problem affects. An empty name matches everything.
   *
   * @param part an event or slowdown level of the experiment
   * @param onlyUnderLoad whether the problem affects only figures of a steady load, and not figures
   *     of faults
   */
  public record Scope(String experiment, String cell, String part, boolean onlyUnderLoad) {
    /** Every measured figure. */
    public static final Scope RUN = new Scope("", "", "", false);

    /** Every figure of a steady load. */
    public static final Scope LOADS = new Scope("", "", "", true);

    /** Returns the part of this scope that a steady load measured. */
    public Scope underLoad() {
      return new Scope(experiment, cell, part, true);
    }

    private boolean covers(Basis basis) {
      Basis.Subject subject = basis.subject();
      return (experiment.isEmpty() || experiment.equals(subject.experiment()))
          && (cell.isEmpty() || subject.cells().contains(cell))
          && (part.isEmpty() || part.equals(subject.part()))
          && (!onlyUnderLoad || basis.has(Basis.Trait.UNDER_LOAD));
    }
  }

  /** Returns the reasons that a manifest lists for these problems. */
  public static List<String> reasons(List<Problem> problems) {
    return problems.stream()
        .filter(problem -> problem.severity() != Severity.CONTRADICTED)
        .map(Problem::text)
        .distinct()
        .toList();
  }

  /**
   * Whether the run's only problem is that it has too few repetitions. Manifests before version 3
   * store such a run as DEGRADED.
   */
  public static boolean onlyPreview(List<Problem> problems) {
    return !problems.isEmpty()
        && problems.stream()
            .allMatch(
                one ->
                    one.severity == Severity.DEGRADED
                        && one.mark == null
                        && one.scope.cell().isEmpty()
                        && one.scope.onlyUnderLoad());
  }

  /**
   * Formats the problems as lines of text. Problems that only mark the quality of a load are
   * grouped into one line per mark.
   */
  public static List<String> lines(List<Problem> problems, Function<Mark, String> words) {
    Map<Object, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem one : problems) {
      boolean isShared =
          one.marksLoad() && one.severity == Severity.DEGRADED && !one.scope.cell().isEmpty();
      groups
          .computeIfAbsent(
              isShared ? Objects.requireNonNull(one.mark) : one.text, absent -> new ArrayList<>())
          .add(one);
    }
    List<String> lines = new ArrayList<>();
    groups.forEach(
        (key, alike) ->
            lines.add(
                key instanceof Mark mark && alike.size() > 1
                    ? alike.stream()
                        .map(one -> one.scope.cell())
                        .distinct()
                        .collect(Collectors.joining(", ", "", ": " + words.apply(mark)))
                    : key instanceof Mark only
                        ? alike.get(0).text.replace(only.label(), words.apply(only))
                        : alike.get(0).text));
    return lines;
  }

  /** Whether a mark describes a whole cell. */
  public static boolean isOfCell(Mark mark) {
    return OF_CELLS.contains(mark);
  }

  /** Whether this problem is a mark on the quality of a load. */
  public boolean marksLoad() {
    return mark != null && !isOfCell(mark);
  }

  /**
   * Whether this problem means that a cell failed or was unsafe. Every citation of the bundle must
   * mention such a problem.
   */
  boolean failsCell() {
    return !scope.cell().isEmpty() && (severity == Severity.UNSAFE || severity == Severity.INVALID);
  }

  boolean concerns(Basis basis) {
    return basis.has(Basis.Trait.MEASURED)
        && scope.covers(basis)
        && !(marksLoad() && basis.has(Basis.Trait.OWN_MARKS));
  }
}
