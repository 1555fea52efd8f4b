package io.rvi.bench.figure;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The basis of each figure of a run, and the run's problems. Citations and reports take their
 * caveats from here.
 */
public final class Meanings {
  private final Function<CitedFigure, Basis> source;
  private final List<Problem> problems;
  private final Map<CitedFigure, Basis> known = new ConcurrentHashMap<>();

  /**
   * Creates the meanings. Problems that only report a contradiction of theory are dropped, because
   * they are not caveats.
   */
  public Meanings(Function<CitedFigure, Basis> bases, List<Problem> problems) {
    this.source = bases;
    this.problems =
        problems.stream().filter(one -> one.severity() != Severity.CONTRADICTED).toList();
  }

  /** Returns a figure's basis, which says what the figure is and how it was measured. */
  public Basis basis(CitedFigure figure) {
    return known.computeIfAbsent(figure, source);
  }

  /** Returns the problems that keep the bundle from being valid, most severe first. */
  public List<Problem> problems() {
    return problems;
  }

  /**
   * Whether a figure comes from loads that had too few repetitions, which made the run a preview.
   */
  public boolean isInPreview(CitedFigure figure) {
    return problems.stream()
        .anyMatch(one -> Problem.onlyPreview(List.of(one)) && one.concerns(basis(figure)));
  }

  /** Whether a problem casts doubt on a figure. */
  public boolean affects(Problem problem, CitedFigure figure) {
    return problem.concerns(basis(figure));
  }

  /** Returns a figure's limitations, other than its own marks, as short phrases. */
  public List<String> caveats(CitedFigure figure) {
    return caveats(figure, problem -> true);
  }

  /** Returns a figure's caveats, considering only the problems that match {@code wanted}. */
  public List<String> caveats(CitedFigure figure, Predicate<Problem> wanted) {
    Basis basis = basis(figure);
    Set<String> caveats = new LinkedHashSet<>(basis.caveats());
    for (Problem problem : problems.stream().filter(wanted).toList()) {
      if (problem.failsCell()) {
        caveats.add(
            problem.label()
                + (problem.scope().cell().equals(figure.id().cell()) ? "" : " in another cell"));
      } else if (problem.concerns(basis)
          && figure.marks().stream().noneMatch(mark -> mark == problem.mark())) {
        caveats.add(problem.label());
      }
    }
    return List.copyOf(caveats);
  }
}
