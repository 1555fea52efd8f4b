package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The figures of a bundle by id. A report shows no others. */
public final class FigureBook {
  private static final Pattern OF_ONE_TRIAL = Pattern.compile("(^|\\.)f\\d\\d+\\.");

  private final Map<FigureId, CitedFigure> byId = new LinkedHashMap<>();
  private final Set<String> cells = new LinkedHashSet<>();

  /** Of two figures with one id, the later one counts. */
  public FigureBook(Collection<CitedFigure> figures) {
    figures.forEach(figure -> byId.put(figure.id(), figure));
    figures.forEach(figure -> cells.add(figure.id().cell()));
  }

  /**
   * Whether a figure is what one trial showed, or one moment of it, such as {@code
   * f00.kill1-leader}: there are thousands, and a reader meets them where they are drawn.
   */
  public static boolean isOfOneTrial(CitedFigure figure) {
    return OF_ONE_TRIAL.matcher(figure.id().metric()).find();
  }

  /**
   * All others, in the order of the bundle: those of a cell, a class of events, a level, a rate.
   */
  public List<CitedFigure> ofSeveralTrials() {
    return byId.values().stream().filter(figure -> !isOfOneTrial(figure)).toList();
  }

  /** All, in the order of the bundle. */
  public List<CitedFigure> all() {
    return List.copyOf(byId.values());
  }

  /** Their ids, in the same order. */
  public Set<FigureId> ids() {
    return byId.keySet();
  }

  Stream<String> backends() {
    return cells.stream().flatMap(cell -> CellName.of(cell).stream()).map(CellName::backend);
  }

  /** A figure, with or without a value. */
  public Optional<CitedFigure> find(FigureId id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Those of a cell's metrics that exist, with or without a value. */
  public List<CitedFigure> find(String experiment, Row row, String... metrics) {
    return Stream.of(metrics)
        .flatMap(metric -> find(new FigureId(experiment, row.cell(), metric)).stream())
        .toList();
  }

  /** At most one figure: the first of these metrics with a value, or else the first that exists. */
  public List<CitedFigure> first(String experiment, Row row, String... metrics) {
    return find(experiment, row, metrics).stream()
        .sorted(Comparator.comparing(figure -> figure.value() == null))
        .limit(1)
        .toList();
  }

  /** A figure that has a value. */
  public Optional<CitedFigure> measured(String experiment, String cell, String metric) {
    return find(new FigureId(experiment, cell, metric)).filter(figure -> figure.value() != null);
  }

  /** A figure without its unit, for a sentence; empty if it has no value. */
  public Sentence count(String experiment, String cell, String metric) {
    Sentence words = new Sentence();
    measured(experiment, cell, metric).ifPresent(figure -> words.show(figure, figure.bareText()));
    return words;
  }

  /** A figure above zero, as a logarithmic axis needs. */
  public Optional<CitedFigure> positive(String experiment, String cell, String metric) {
    return measured(experiment, cell, metric).filter(figure -> Figures.value(figure) > 0);
  }

  /** The figures of an experiment whose whole metric matches a regular expression. */
  public Stream<CitedFigure> matching(String experiment, String metric) {
    Predicate<String> matches = Pattern.compile(metric).asMatchPredicate();
    return byId.values().stream()
        .filter(one -> one.id().experiment().equals(experiment) && matches.test(one.id().metric()));
  }

  /** The same within one cell. */
  public List<CitedFigure> matching(String experiment, String cell, String metric) {
    return matching(experiment, metric).filter(one -> one.id().cell().equals(cell)).toList();
  }

  /** The numbers that the first group of a regular expression captures in metrics, ascending. */
  public List<Integer> levels(String experiment, String metric) {
    return matching(experiment, metric)
        .map(figure -> Integer.valueOf(figure.id().metric().replaceFirst(metric, "$1")))
        .distinct()
        .sorted()
        .toList();
  }

  /** The cells of an experiment, by conditions and then by backend. */
  public List<CellName> cells(String experiment) {
    return matching(experiment, ".*")
        .map(figure -> figure.id().cell())
        .distinct()
        .flatMap(cell -> CellName.of(cell).stream())
        .sorted(Comparator.comparing(CellName::conditions).thenComparing(CellName::backend))
        .toList();
  }
}
