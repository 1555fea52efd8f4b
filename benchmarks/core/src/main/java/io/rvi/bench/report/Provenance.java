package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.verify.RawCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The files that a figure comes from.
 *
 * @param derived the bundle file that contains the figure's value
 * @param raw the findings and raw samples that the value is derived from. For a theoretical value,
 *     this is only the plan.
 */
public record Provenance(String derived, List<String> raw) {

  public Provenance {
    raw = List.copyOf(raw);
  }

  /**
   * Finds the files that a figure comes from.
   *
   * @throws BundleException when the bundle cannot be read, or does not hold the figure
   */
  public static Provenance of(Bundle bundle, CitedFigure figure) throws BundleException {
    return new Provenance(derived(bundle, figure), raw(bundle, figure));
  }

  private static String derived(Bundle bundle, CitedFigure figure) throws BundleException {
    for (String path : FigureFiles.JSON_PATHS) {
      if (bundle.figures(path).stream().anyMatch(one -> one.id().equals(figure.id()))) {
        return path;
      }
    }
    throw new BundleException("bundle " + bundle.id() + " does not hold " + figure.id(), null);
  }

  private static List<String> raw(Bundle bundle, CitedFigure figure) throws BundleException {
    FigureId id = figure.id();
    List<String> sources = new ArrayList<>();
    Analyses.all().forEach(analysis -> sources.addAll(analysis.sources(id)));
    for (String step : List.of(id.cell(), id.experiment() + "-" + id.cell())) {
      sources.add(RawCheck.files(step, Pattern.quote(id.experiment()) + "\\..*"));
    }
    if (sources.contains(RunFiles.PLAN)) {
      return List.of(RunFiles.PLAN);
    }
    List<String> raw = new ArrayList<>(bundle.files(RunFiles.FINDINGS));
    for (String source : sources) {
      bundle.files("").stream()
          .filter(Pattern.compile(source).asMatchPredicate())
          .forEach(raw::add);
    }
    return raw.stream().distinct().toList();
  }
}
