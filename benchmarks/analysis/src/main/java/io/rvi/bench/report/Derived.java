package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.figures.RunData;
import io.rvi.bench.analysis.internal.stored.RunFiles;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureFiles;
import io.rvi.bench.result.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All that follows from a run's plan, findings and raw files.
 *
 * @param figures its numbers under their ids
 * @param curves the other figures, which drawings are made of
 * @param tables further files of {@code derived/} by their names: {@link DerivedTables}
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
   * Derives.
   *
   * @param directory of the bundle, whose raw files are there
   * @throws IOException when a raw file cannot be read or is of another form
   */
  public static Derived of(Path directory, Plan plan, Findings findings) throws IOException {
    return new RunReport(new RunData(plan, findings, directory)).derive();
  }

  /**
   * Writes the files of {@code derived/}.
   *
   * @param writer the bundle, sealed
   * @throws BundleException when one cannot be written
   */
  public void write(BundleWriter writer) throws BundleException {
    writer.add(Section.DERIVED, "decision-table.json", RunFiles.write(table));
    FigureFiles.write(figures, writer);
    FigureFiles.writeCurves(curves, writer);
    for (Map.Entry<String, String> file : tables.entrySet()) {
      writer.add(Section.DERIVED, file.getKey(), file.getValue());
    }
  }
}
