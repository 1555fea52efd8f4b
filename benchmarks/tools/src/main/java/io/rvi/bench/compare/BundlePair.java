package io.rvi.bench.compare;

import io.rvi.bench.analysis.FewRepetitions;
import io.rvi.bench.analysis.ForkValues;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.UnitScale;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.stats.Interval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two complete bundles whose figures are put side by side. */
public final class BundlePair {
  /**
   * One figure in both bundles.
   *
   * @param a the figure in the first bundle, or null if that bundle has no figure with this id
   * @param b the figure in the second bundle, or null if that bundle has no figure with this id
   * @param comparison the second figure compared with the first, over their repetitions; null if
   *     the figure is not a latency or either bundle has too few usable repetitions
   */
  public record Row(
      FigureId id,
      @Nullable CitedFigure a,
      @Nullable CitedFigure b,
      @Nullable Comparison comparison) {
    /**
     * The second value divided by the first; null if either is missing or only a lower bound, if
     * the first is 0, or if their units are incompatible.
     */
    public @Nullable Double ratio() {
      CitedFigure first = a;
      CitedFigure second = b;
      if (first == null || second == null || first.atLeast() || second.atLeast()) {
        return null;
      }
      Double under = first.value();
      Double over = second.value();
      OptionalDouble factor = UnitScale.factor(second.unit(), first.unit());
      return under == null || over == null || under == 0 || factor.isEmpty()
          ? null
          : over * factor.getAsDouble() / under;
    }
  }

  /** A fixed resampling seed, so that comparing the same two bundles always gives one result. */
  private static final long SEED = 1;

  private final Side a;
  private final Side b;

  /** Reads both bundles. */
  public BundlePair(Bundle a, Bundle b) throws BundleException {
    this.a = new Side(a);
    this.b = new Side(b);
  }

  /** The conditions that the bundles do not share. */
  public List<Difference> differences() throws BundleException {
    return Differences.of(a.bundle(), b.bundle());
  }

  /** Returns a row for every figure id that occurs in either bundle. */
  public List<Row> rows() {
    return Stream.concat(a.figures().ids().stream(), b.figures().ids().stream())
        .distinct()
        .map(
            id -> {
              CitedFigure first = a.figures().find(id).orElse(null);
              CitedFigure second = b.figures().find(id).orElse(null);
              return first == null || second == null
                  ? new Row(id, first, second, null)
                  : row(first, second);
            })
        .toList();
  }

  /**
   * Whether at least one figure id is a backend measurement in both bundles. Shared constants and
   * baselines do not count.
   */
  public boolean sharesMeasurement() {
    return a.figures().all().stream()
        .anyMatch(
            first ->
                b.figures().find(first.id()).filter(b::isMeasured).isPresent()
                    && a.isMeasured(first));
  }

  /**
   * Pairs each measurement of the first bundle with the same measurement of other backends in the
   * second bundle.
   */
  public List<Row> counterparts() throws BundleException {
    Map<String, Cell> cells = a.cells();
    Collection<Cell> others = b.cells().values();
    List<Row> rows = new ArrayList<>();
    for (CitedFigure first : a.figures().all()) {
      FigureId id = first.id();
      Cell cell = cells.get(id.cell());
      if (cell == null || !a.isMeasured(first)) {
        continue;
      }
      for (Cell other : counterparts(cell, others)) {
        b.figures()
            .find(new FigureId(id.experiment(), other.name(), id.metric()))
            .filter(b::isMeasured)
            .ifPresent(second -> rows.add(row(first, second)));
      }
    }
    return rows;
  }

  /**
   * Returns the cells that correspond to a cell, preferring those with the same min ISR. The min
   * ISR need not match, because a majority protocol has no such setting.
   */
  private static List<Cell> counterparts(Cell cell, Collection<Cell> others) {
    List<Cell> all = others.stream().filter(one -> Pairing.areCounterparts(cell, one)).toList();
    List<Cell> closest = all.stream().filter(one -> one.minInSync() == cell.minInSync()).toList();
    return closest.isEmpty() ? all : closest;
  }

  /**
   * Compares a figure of the first bundle with one of the second. The row has the first figure's
   * id.
   */
  public Row row(CitedFigure first, CitedFigure second) {
    // The verdict of a Comparison is on times, so it would be the wrong way round for a rate.
    Comparison comparison =
        judge(first, second) instanceof Judgement.Found found && !found.isRate()
            ? found.comparison()
            : null;
    return new Row(first.id(), first, second, comparison);
  }

  /** Judges the ratio of a row's figures. */
  public Judgement judge(Row row) {
    CitedFigure first = row.a();
    CitedFigure second = row.b();
    return first == null || second == null ? Judgement.Missing.NO_RATIO : judge(first, second);
  }

  private Judgement judge(CitedFigure first, CitedFigure second) {
    Double ratio = new Row(first.id(), first, second, null).ratio();
    if (ratio == null) {
      return Judgement.Missing.NO_RATIO;
    }
    ForkValues under = a.forks(first.id());
    ForkValues over = b.forks(second.id());
    if (under == null || over == null || !first.id().metric().equals(second.id().metric())) {
      return Judgement.Missing.OTHER_KIND;
    }
    int forks = Math.min(under.values().size(), over.values().size());
    if (forks < CitingRule.MEASUREMENTS_MIN) {
      // A figure's sample may count the periods of its forks, which are not independent.
      return forks > 1 || Math.min(first.forks(), second.forks()) < CitingRule.MEASUREMENTS_MIN
          ? Judgement.Missing.FEW_FORKS
          : Judgement.Missing.NO_FORK_VALUES;
    }
    Comparison medians =
        FewRepetitions.compare(over.in(under.unit()), under.in(under.unit()), SEED);
    // Widen the interval to include the ratio of the figures. A JMH figure is a mean or is pooled,
    // so one outlying fork can move it outside the interval of the medians.
    Interval found = medians.ratio();
    Interval wide =
        new Interval(Math.min(found.low(), ratio), found.estimate(), Math.max(found.high(), ratio));
    return new Judgement.Found(new Comparison(wide, medians.band(), medians.a12()), under.isRate());
  }
}
