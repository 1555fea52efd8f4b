package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.figure.FigureId;
import java.io.IOException;
import java.util.Objects;

/** Looks up the figures of a bundle that a test has written. */
final class BundleFigures {
  private BundleFigures() {}

  /** Returns a figure's value, and fails if the figure is absent or has no value. */
  static double value(Bundle bundle, String experiment, String cell, String metric)
      throws IOException {
    FigureId id = new FigureId(experiment, cell, metric);
    return bundle.figures().stream()
        .filter(figure -> figure.id().equals(id))
        .map(figure -> Objects.requireNonNull(figure.value(), figure.note()))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + id));
  }
}
