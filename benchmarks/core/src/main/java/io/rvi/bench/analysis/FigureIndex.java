package io.rvi.bench.analysis;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Indexes the figures of a bundle by id. A report shows only figures from this index. */
public final class FigureIndex {
  private static final Pattern OF_ONE_TRIAL = Pattern.compile("(^|\\.)f\\d\\d+\\.");

  private final Map<FigureId, CitedFigure> byId = new LinkedHashMap<>();
  private final Map<String, Long> pooled;
  private final Map<FigureId, String> variants;

  /** Indexes figures. If two have the same id, the later one wins. */
  public FigureIndex(Collection<CitedFigure> figures) {
    this(figures, Map.of());
  }

  /**
   * Indexes figures, together with the number of operations behind each pooled percentile, by
   * figure id.
   */
  public FigureIndex(Collection<CitedFigure> figures, Map<String, Long> pooled) {
    this(figures, pooled, Map.of());
  }

  private FigureIndex(
      Collection<CitedFigure> figures, Map<String, Long> pooled, Map<FigureId, String> variants) {
    this.pooled = Map.copyOf(pooled);
    this.variants = Map.copyOf(variants);
    figures.forEach(figure -> byId.put(figure.id(), figure));
  }

  /** Returns a copy of this index in which {@link #variant} returns the given descriptions. */
  public FigureIndex withVariants(Map<FigureId, String> words) {
    return new FigureIndex(byId.values(), pooled, words);
  }

  /**
   * Returns this figure's values for the parameters that a command varied, such as {@code
   * linger=5ms}.
   */
  public Optional<String> variant(CitedFigure figure) {
    return Optional.ofNullable(variants.get(figure.id()));
  }

  /**
   * Whether a figure describes a single trial, such as {@code f00.kill1-leader}. There are
   * thousands of these, so a report does not list them.
   */
  public static boolean isOfOneTrial(CitedFigure figure) {
    return OF_ONE_TRIAL.matcher(figure.id().metric()).find();
  }

  /**
   * Returns the figures that summarize several trials (of a cell, event type, slowdown or rate), in
   * the order of the bundle.
   */
  public List<CitedFigure> ofSeveralTrials() {
    return byId.values().stream().filter(figure -> !isOfOneTrial(figure)).toList();
  }

  /** All figures, in the order of the bundle. */
  public List<CitedFigure> all() {
    return List.copyOf(byId.values());
  }

  /** The ids of all figures, in the order of the bundle. */
  public Set<FigureId> ids() {
    return byId.keySet();
  }

  /** Returns the figure with this id, whether or not it has a value. */
  public Optional<CitedFigure> find(FigureId id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns the figure with this id, or empty if it is absent or has no value. */
  public Optional<CitedFigure> measured(String experiment, String cell, String metric) {
    return find(new FigureId(experiment, cell, metric)).filter(figure -> figure.value() != null);
  }

  /** Returns the figures of an experiment whose entire metric name matches a regular expression. */
  public Stream<CitedFigure> matching(String experiment, String metric) {
    Predicate<String> matches = Pattern.compile(metric).asMatchPredicate();
    return byId.values().stream()
        .filter(one -> one.id().experiment().equals(experiment) && matches.test(one.id().metric()));
  }

  /**
   * Describes the pooling, such as {@code pooled over 6600 operations}. It is empty if no figure is
   * a pooled percentile.
   */
  public Optional<String> pooling(Collection<CitedFigure> figures) {
    return PooledPercentile.inWords(
        figures.stream().mapToLong(one -> pooled.getOrDefault(one.id().toString(), 0L)));
  }
}
