package io.rvi.bench.report;

import io.rvi.bench.internal.engine.RunReport;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Where a figure comes from.
 *
 * @param derived the file of the bundle that holds its value
 * @param raw the files that the value follows from: what the steps showed, and what was recorded;
 *     for theory the plan alone
 */
public record Provenance(String derived, List<String> raw) {

  /** Copies the list. */
  public Provenance {
    raw = List.copyOf(raw);
  }

  /**
   * Traces a figure.
   *
   * @param bundle the bundle that has it
   * @param figure the figure
   * @throws BundleException when the bundle cannot be read, or does not hold the figure
   */
  public static Provenance of(Bundle bundle, CitedFigure figure) throws BundleException {
    return new Provenance(derived(bundle, figure), raw(bundle, figure));
  }

  private static String derived(Bundle bundle, CitedFigure figure) throws BundleException {
    for (String path : FigureFiles.JSON_PATHS) {
      if (bundle.figures(path).contains(figure)) {
        return path;
      }
    }
    throw new BundleException("bundle " + bundle.id() + " does not hold " + figure.id(), null);
  }

  private static List<String> raw(Bundle bundle, CitedFigure figure) throws BundleException {
    List<String> sources =
        RunReport.reports().stream().flatMap(one -> one.sources(figure.id()).stream()).toList();
    if (sources.contains(RunJson.PLAN_PATH)) {
      return List.of(RunJson.PLAN_PATH);
    }
    List<String> raw = new ArrayList<>(bundle.files(RunJson.FINDINGS_PATH));
    for (String source : sources) {
      bundle.files("").stream()
          .filter(Pattern.compile(source).asMatchPredicate())
          .forEach(raw::add);
    }
    return raw;
  }
}
