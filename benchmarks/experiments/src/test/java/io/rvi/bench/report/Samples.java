package io.rvi.bench.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Faults;
import io.rvi.bench.experiment.DecisionTable.Load;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.Analyses;
import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.TextRenderer;
import io.rvi.bench.internal.documents.report.FirstScreen;
import io.rvi.bench.internal.experiments.latency.LatencyAnalysis;
import io.rvi.bench.internal.experiments.tolerance.ToleranceFigures;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.figures.description.FigureIndex;
import io.rvi.bench.internal.stored.RecordedEnvironment;
import io.rvi.bench.internal.stored.RecordedParity;
import io.rvi.bench.internal.stored.RecordedSettings;
import io.rvi.bench.internal.stored.legacy.Inferred;
import io.rvi.bench.internal.stored.meaning.Meanings;
import io.rvi.bench.internal.stored.meaning.Qualifiers;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Made-up tables for tests; none of their numbers was measured. */
final class Samples {
  private Samples() {}

  static DecisionTable table(Row... rows) {
    return new DecisionTable("PREVIEW", List.of("Made up for a test."), List.of(rows));
  }

  static Row row(
      String backend, int replicas, int theory, @Nullable Integer measured, String... marks) {
    return new Row(
        backend + "-n" + replicas + "-none-1024",
        backend,
        replicas,
        "none",
        1_024,
        "processes",
        new Load(
            500,
            Figure.of(500, "records/s", 1),
            Figure.of(0.412, "ms", 1),
            Figure.atLeast(10_000, "ms", 1),
            Figure.of(81_234.5, "records/s", 1),
            Figure.of(0.2, "ms", 1),
            Figure.missing("x", "needs both p50 and floor")),
        new Faults(
            new Tolerance(theory, measured, 1, ""),
            Tolerance.notMeasured(0, "not measured in this preset"),
            0,
            0,
            1_000,
            1,
            0.95,
            Figure.of(612, "ms", 1),
            null),
        List.of(marks));
  }

  static ReportData data(DecisionTable table) {
    Conditions.Standing standing =
        new Conditions.Standing(
            "id", "0123456789abcdef", Validity.INVALID, List.of("a cell failed"));
    return data(table, figures(table), conditions(standing));
  }

  /** The conditions of a bundle that records no settings and no machine. */
  static Conditions conditions(Conditions.Standing standing) {
    return conditions(standing, "{}", "{}");
  }

  static Conditions conditions(Conditions.Standing standing, String config, String environment) {
    RecordedSettings settings = RecordedSettings.of(Json.parse(config));
    return new Conditions(
        standing,
        settings,
        new RecordedEnvironment(Json.parse(environment)),
        new RecordedParity(Json.object()),
        settings.command());
  }

  static ReportData data(DecisionTable table, List<CitedFigure> figures, Conditions conditions) {
    Qualifiers qualifiers = qualifiers(table, figures, conditions);
    return new ReportData(
        table,
        new FigureIndex(figures, qualifiers.pooled()),
        meanings("{\"rules\": 2}", figures, conditions),
        qualifiers,
        "",
        conditions,
        false,
        Map.of(),
        List.of(),
        List.of(),
        new Rules(Plan.RULES),
        Map.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** The figures that a run derives from the rows of its table. */
  static List<CitedFigure> figures(DecisionTable table) {
    List<DescribedFigure> figures = new ArrayList<>();
    for (Row row : table.rows()) {
      figures.addAll(LatencyAnalysis.rowFigures(row, percentile -> false, 0));
      figures.addAll(ToleranceFigures.of(row));
    }
    return DescribedFigure.figures(figures);
  }

  /** The meanings that a reader infers for a bundle that has only this plan. */
  static Meanings meanings(String plan, List<CitedFigure> figures, Conditions conditions) {
    return Inferred.meanings(plan, figures, conditions.standing().reasons());
  }

  static Qualifiers qualifiers(
      DecisionTable table, List<CitedFigure> figures, Conditions conditions) {
    return Inferred.qualifiers(table, figures, conditions.settings().lacksC2());
  }

  /** The lines that a run prints at its end. */
  static List<String> terminal(DecisionTable table, int width) {
    return TextRenderer.render(new FirstScreen(Analyses.all(), data(table)).terminal(), width);
  }

  static ReportData declaring(ReportData data, Map<String, Cell.Declaration> declarations) {
    return new ReportData(
        data.table(),
        data.book(),
        data.meanings(),
        data.qualifiers(),
        data.differences(),
        data.conditions(),
        data.haltsNodes(),
        data.products(),
        data.claims(),
        data.tables(),
        data.rules(),
        declarations,
        data.cells(),
        data.notes(),
        data.warnings(),
        data.timelines());
  }

  static String file(ReportData data, String path) {
    return Objects.requireNonNull(ReportFiles.of(data).get(path), path);
  }

  static Element page(ReportData data) {
    return Jsoup.parse(file(data, ReportFiles.HTML));
  }

  static String svg(ReportData data, String id) {
    return file(data, "figures/" + id + ".svg");
  }

  /** Backends with long names at two replica counts. */
  static DecisionTable backends(int count) {
    return table(
        IntStream.range(0, 2 * count)
            .mapToObj(i -> row("a-rather-long-name-" + i % count, i < count ? 3 : 5, 1, 1))
            .toArray(Row[]::new));
  }

  /** Returns the values in the summary rows with this name, without their intervals. */
  static List<String> values(Element page, String name) {
    return page.expectFirst(".summary").select("tbody tr").stream()
        .filter(row -> row.child(0).text().startsWith(name))
        .flatMap(row -> row.select("td > a").eachText().stream())
        .toList();
  }
}
