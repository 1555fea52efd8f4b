package io.rvi.bench.report;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Says what stored data mean: their verdict, figures, derived files and report sections. An
 * analysis is stateless, starts no cluster, and is listed once in {@code META-INF/services}. Most
 * analyses are also an {@code Experiment}, which plans the trials that store those data.
 *
 * <p>Every method is called for every run, and contributes nothing if the run has no data of this
 * analysis. Results depend only on the bundle.
 */
public interface Analysis {
  /**
   * A unique name. That of an experiment appears in the configuration key {@code experiment} and in
   * a stored plan.
   */
  String name();

  /** The subject of a design review that this experiment measures, if any. */
  default Optional<Subject> subject() {
    return Optional.empty();
  }

  /**
   * Whether the experiment's load follows {@code WorkloadKeys}. If it does not and those keys are
   * set, the plan says so.
   */
  default boolean usesWorkloadKeys() {
    return false;
  }

  /**
   * Returns what theory predicts. The given plan holds only the backends that declare a protocol.
   */
  default List<Prediction> predictions(Plan plan) {
    return List.of();
  }

  /** Adds to the verdict anything that limits the run's validity or determines its exit code. */
  default void judge(RunData run, RunVerdict verdict) {}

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
   * Returns a description of each figure's variant, which is what distinguishes it from other
   * figures of the same metric and cell. It covers only the figures whose ids abbreviate the
   * variant.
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
   * Returns a message for each planned measurement that the raw files lack, and that {@link #check}
   * cannot see. Only an INVALID bundle may lack one. Each message starts with its file.
   */
  default List<String> omissions(RunData run) {
    return List.of();
  }

  /**
   * Returns regular expressions for the paths of the files that a figure is derived from. The list
   * is empty for another experiment's figure. It need not include a file that belongs to the
   * figure's cell and is named after the experiment.
   */
  default List<String> sources(FigureId id) {
    return List.of();
  }

  /**
   * Describes how {@code export} reads one of this experiment's operation logs. {@code name} is the
   * file name without its extension. Returns empty for another experiment's file. Also returns
   * empty for a single-producer load without a warm-up, because that load is exported whole.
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
   * Returns extra blocks for the summary that opens a report. This method does not choose the
   * figures in the summary's table; {@code Metrics} does.
   */
  default List<Block> summary(ReportData data) {
    return List.of();
  }
}
