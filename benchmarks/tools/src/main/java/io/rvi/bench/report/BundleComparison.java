package io.rvi.bench.report;

import io.rvi.bench.internal.stored.meaning.UnitScale;
import io.rvi.bench.internal.tools.compare.BundlePair;
import io.rvi.bench.internal.tools.compare.Difference;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Comparison;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of two bundles. It pairs the figures that have the same id, and lists the conditions
 * that differ. A ratio of latencies has an interval and a verdict if both cells have enough
 * repetitions.
 *
 * @param differences the conditions that differ, one line each. If there are any, a ratio may
 *     reflect them too
 * @param rows every figure that at least one of the bundles has
 */
public record BundleComparison(List<String> differences, List<Row> rows) {
  public BundleComparison {
    differences = List.copyOf(differences);
    rows = List.copyOf(rows);
  }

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

  /**
   * Compares two complete bundles.
   *
   * @throws BundleException if a file of either cannot be read
   */
  public static BundleComparison of(Bundle a, Bundle b) throws BundleException {
    BundlePair pair = new BundlePair(a, b);
    return new BundleComparison(
        pair.differences().stream().map(Difference::text).toList(), pair.rows());
  }
}
