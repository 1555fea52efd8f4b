package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.comparison.BundlePair;
import io.rvi.bench.analysis.internal.stored.meaning.UnitScale;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Comparison;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Two bundles side by side: figures of the same id, and the conditions that differ. A ratio of
 * latencies has an interval and a verdict where both cells were repeated often enough to carry one.
 *
 * @param differences conditions that the bundles do not share, one line each; not empty means that
 *     a ratio is of more than the figure's name
 * @param rows every figure that one of them has
 */
public record BundleComparison(List<String> differences, List<Row> rows) {
  public BundleComparison {
    differences = List.copyOf(differences);
    rows = List.copyOf(rows);
  }

  /**
   * One figure.
   *
   * @param a of the first bundle, null where it has none of this id
   * @param b of the second
   * @param comparison the second against the first, over their repetitions; null for a figure that
   *     is no latency, and where one of them has too few repetitions that show it
   */
  public record Row(
      FigureId id,
      @Nullable CitedFigure a,
      @Nullable CitedFigure b,
      @Nullable Comparison comparison) {
    /** The second value as a multiple of the first; null without two exact values of like units. */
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
   * Compares.
   *
   * @param a the first, complete
   * @param b the second, complete
   * @throws BundleException when a file of one cannot be read
   */
  public static BundleComparison of(Bundle a, Bundle b) throws BundleException {
    BundlePair pair = new BundlePair(a, b);
    return new BundleComparison(pair.differences(), pair.rows());
  }
}
