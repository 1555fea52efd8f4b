package io.rvi.bench.report;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that is derived from a run's plan, findings and raw files.
 *
 * @param figures the run's numbers with their ids
 * @param curves further figures, from which the charts are drawn
 * @param tables the other files of {@code derived/}, by name; see {@link DerivedTables}
 */
public record Derived(
    DecisionTable table,
    List<CitedFigure> figures,
    List<CitedFigure> curves,
    Map<String, String> tables) {
  public Derived {
    figures = List.copyOf(figures);
    curves = List.copyOf(curves);
    tables = Collections.unmodifiableMap(new LinkedHashMap<>(tables));
  }

  /**
   * Writes the files of {@code derived/}.
   *
   * @param writer the writer of a sealed bundle, which is one whose raw files and digest are final
   * @throws BundleException if a file cannot be written
   */
  public void write(BundleWriter writer) throws BundleException {
    writer.add(BundleDirectory.DERIVED, "decision-table.json", RunFiles.write(table));
    FigureFiles.write(figures, writer);
    FigureFiles.writeCurves(curves, writer);
    for (Map.Entry<String, String> file : tables.entrySet()) {
      writer.add(BundleDirectory.DERIVED, file.getKey(), file.getValue());
    }
  }
}
