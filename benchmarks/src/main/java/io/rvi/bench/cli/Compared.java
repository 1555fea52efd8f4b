package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.compare.BundlePair;
import io.rvi.bench.compare.BundlePair.Row;
import io.rvi.bench.compare.Difference;
import io.rvi.bench.figure.CitedFigure;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@code compare}.
 *
 * @param rows the figures paired by id, or the two figures that the user named
 * @param counterparts pairs of figures that give the same measurement for different backends; empty
 *     unless {@code match} is {@code COUNTERPARTS}
 */
record Compared(
    Bundle a,
    Bundle b,
    BundlePair pair,
    Match match,
    List<Difference> differences,
    List<Row> rows,
    List<Row> counterparts) {

  /** How the figures of the two bundles are paired for comparison. */
  enum Match {
    IDS,
    COUNTERPARTS,
    NAMED,
    NONE;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Compared bundles(Bundle a, Bundle b) throws BundleException {
    BundlePair pair = new BundlePair(a, b);
    if (pair.sharesMeasurement()) {
      return new Compared(a, b, pair, Match.IDS, pair.differences(), pair.rows(), List.of());
    }
    List<Row> counterparts = pair.counterparts();
    Match match = counterparts.isEmpty() ? Match.NONE : Match.COUNTERPARTS;
    return new Compared(a, b, pair, match, pair.differences(), pair.rows(), counterparts);
  }

  static Compared figures(Bundle a, CitedFigure first, Bundle b, CitedFigure second)
      throws BundleException {
    BundlePair pair = new BundlePair(a, b);
    return new Compared(
        a, b, pair, Match.NAMED, pair.differences(), List.of(pair.row(first, second)), List.of());
  }
}
