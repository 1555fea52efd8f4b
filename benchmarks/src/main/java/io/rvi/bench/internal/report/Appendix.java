package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Claims;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Block.Items;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.document.Table;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reference sections at the end of a report. */
record Appendix(List<ExperimentReport> reports, ReportData data) {
  List<Section> sections() {
    String citing =
        "Each is cited as "
            + data.conditions().standing().citation()
            + "# and its id, which rvi show resolves down to the raw files. The results of single"
            + " trials are in the data of the charts, and in derived/curves.csv.";
    Table figures = Table.ofFigures("Figures of cells", data.book().ofSeveralTrials());
    return List.of(
        new Section("conditions", "Conditions", conditions()),
        new Section("parity", "Parity of the backends", parity()),
        new Section("predictions", "Predictions and what came of them", predictions()),
        new Section("claims", "Claims and what this run says of them", claims()),
        new Section("repeat", "Repeat, check, cite", commands()),
        new Section("ids", "All figures of this bundle", new Paragraph(citing), figures));
  }

  private Table conditions() {
    Columns<Conditions.Fact> columns = new Columns<>();
    columns.show("condition", Conditions.Fact::name);
    columns.show("value", Conditions.Fact::text);
    return columns.table("What the figures depend on", data.conditions().facts());
  }

  private Table parity() {
    Columns<ParityRow> columns = new Columns<>();
    columns.show("setting", ParityRow::key);
    columns.show("values", ParityRow::values);
    columns.show("equal", row -> row.isEqual() ? "yes" : row.isInherent() ? "no, by design" : "NO");
    return columns.table("Settings that ought to be equal", data.parity());
  }

  private Table predictions() {
    Map<String, String> metrics = new HashMap<>();
    reports.forEach(report -> metrics.putAll(report.predictedMetrics()));
    Map<String, CitedFigure> measured = new HashMap<>();
    data.book().all().stream()
        .filter(one -> one.value() != null)
        .forEach(one -> measured.putIfAbsent(one.id().cell() + "/" + one.id().metric(), one));
    Function<Prediction, Optional<CitedFigure>> seen =
        row ->
            Optional.ofNullable(
                measured.get(row.cell() + "/" + metrics.getOrDefault(row.metric(), row.metric())));
    Columns<Prediction> columns = new Columns<>();
    columns.show("cell", Prediction::cell);
    columns.show("metric", Prediction::metric);
    columns.show("predicted", row -> Figures.plain(row.value()) + " " + row.unit()).number();
    columns
        .show("seen", row -> seen.apply(row).map(CitedFigure::shortText).orElse("-"))
        .links(row -> seen.apply(row).stream().toList());
    columns.show(
        "residual", row -> seen.apply(row).map(one -> residual(row, one)).orElse("not measured"));
    columns.show("basis", Prediction::basis);
    return columns.table("Written before the run", data.predictions());
  }

  private static String residual(Prediction prediction, CitedFigure seen) {
    double difference = Math.round((Figures.value(seen) - prediction.value()) * 1e4) / 1e4;
    return (seen.atLeast() ? ">= " : "") + (difference > 0 ? "+" : "") + Figures.plain(difference);
  }

  private Block claims() {
    if (data.claims().isEmpty()) {
      return new Paragraph(Style.MISSING, "An earlier rvi wrote this bundle; it judged no claims.");
    }
    Columns<Claims.Claim> columns = new Columns<>();
    columns.show("id", Claims.Claim::id);
    columns.show("claim", Claims.Claim::claim);
    columns.show("verdict", claim -> claim.status().words());
    columns.show("expected", Claims.Claim::expected);
    columns.show("seen", Claims.Claim::seen);
    columns.show("trials", claim -> claim.trials() == 0 ? "-" : claim.trials());
    columns.show("data", claim -> String.join(", ", claim.data()));
    return columns.table("All claims that this version knows", data.claims());
  }

  private Items commands() {
    Conditions.Standing standing = data.conditions().standing();
    String example =
        data.book().ids().stream()
            .map(FigureId::toString)
            .findFirst()
            .orElse("experiment/cell/metric");
    String id = "'" + standing.citation() + "#" + example + "'";
    Stream<String> commands =
        Stream.of(
            data.conditions().command(),
            "./rvi verify " + standing.id(),
            "./rvi show " + id,
            "./rvi cite " + id + " --style bibtex");
    return new Items(commands.map(command -> new Sentence().code(command)).toList());
  }
}
