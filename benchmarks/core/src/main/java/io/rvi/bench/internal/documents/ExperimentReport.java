package io.rvi.bench.internal.documents;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.figures.description.ExportedLoad;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.result.FigureId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * An experiment's part of the derived files, the report and {@code verify}. Every method is called
 * for every run, so it must cope with a run that lacks the experiment. Results depend on the bundle
 * alone.
 */
public interface ExperimentReport {
  /**
   * Citable figures with their meanings, stored in {@code derived/curves.*}. {@code verify}
   * recomputes them.
   */
  default List<DescribedFigure> figures(RunData run) throws IOException {
    return List.of();
  }

  /**
   * Like {@link #figures}, but returns the figures of the decision table, which are stored in
   * {@code derived/figures.*}.
   */
  default List<DescribedFigure> headlineFigures(RunData run) {
    return List.of();
  }

  /**
   * Describes in words what distinguishes figures of the same metric and cell, for the figures
   * whose ids abbreviate that difference.
   */
  default Map<FigureId, String> variants(RunData run) {
    return Map.of();
  }

  /** Further JSON or CSV files of {@code derived/}, by name. {@code verify} recomputes them. */
  default Map<String, String> files(RunData run) {
    return Map.of();
  }

  /** Checks the stored findings against the raw files. */
  default void check(RunData run, RawCheck check) {}

  /**
   * Returns regular expressions for the paths of the files that a figure is derived from, or none
   * for another experiment's figure. The cell's files that are named after the experiment need not
   * be listed.
   */
  default List<String> sources(FigureId id) {
    return List.of();
  }

  /**
   * Describes how {@code export} reads one of this experiment's files of operations, whose name is
   * given without the extension. Returns empty for another experiment's file, and for a
   * single-producer load without a warm-up, which is exported whole.
   */
  default Optional<ExportedLoad> exportedLoad(Plan plan, String name) {
    return Optional.empty();
  }

  /** Sections for the report and {@code show --all}. */
  default List<Section> tables(RunData run) {
    return List.of();
  }

  /** Adds fields to the output of {@code run --json}. */
  default void addJson(RunData run, ObjectNode root) {}

  /**
   * Returns extra blocks for the first screen. The figures on that screen are selected by the table
   * of metrics instead.
   */
  default List<Block> summary(ReportData data) {
    return List.of();
  }
}
