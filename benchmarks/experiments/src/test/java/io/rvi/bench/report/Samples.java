package io.rvi.bench.report;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.experiment.latency.LatencyAnalysis;
import io.rvi.bench.experiment.tolerance.ToleranceFigures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Faults;
import io.rvi.bench.figure.DecisionTable.Load;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.upgrade.Inferred;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Made-up tables for tests; none of their numbers was measured. */
public final class Samples {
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

  /** The conditions of a run with the given JSON files, and without a parity sheet. */
  public static Conditions conditions(
      Conditions.Standing standing, String config, String environment) {
    RecordedSettings settings = RecordedSettings.of(Json.parse(config));
    return new Conditions(
        standing,
        settings,
        new RecordedEnvironment(Json.parse(environment)),
        new RecordedParity(Json.object()),
        settings.command());
  }

  /** The data of a report, with the qualifiers that its figures imply. */
  public static ReportData data(
      DecisionTable table, List<CitedFigure> figures, Conditions conditions) {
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

  /** Returns a copy in which the cells have the given declarations. */
  public static ReportData declaring(ReportData data, Map<String, Cell.Declaration> declarations) {
    return new ReportData(
        data.table(),
        data.figures(),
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

  public static Element page(ReportData data) {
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
  public static List<String> values(Element page, String name) {
    return page.expectFirst(".summary").select("tbody tr").stream()
        .filter(row -> row.child(0).text().startsWith(name))
        .flatMap(row -> row.select("td > a").eachText().stream())
        .toList();
  }
}
