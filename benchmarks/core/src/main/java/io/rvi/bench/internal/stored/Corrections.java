package io.rvi.bench.internal.stored;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.internal.stored.legacy.FalseStops;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import java.util.Optional;

/** Finds the corrections of figures that earlier releases derived wrongly. */
public final class Corrections {
  private Corrections() {}

  /** Returns a figure's correction. The findings are read only if the figure may need one. */
  public static Optional<String> of(Bundle bundle, Rules rules, CitedFigure figure)
      throws BundleException {
    if (!FalseStops.mayAffect(figure, rules) || !bundle.has(RunFiles.FINDINGS)) {
      return Optional.empty();
    }
    return FalseStops.correction(
        figure, RunFiles.read(bundle, RunFiles.FINDINGS, Findings.class).outages());
  }
}
