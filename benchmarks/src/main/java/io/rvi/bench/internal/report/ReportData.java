package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Claims;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Json;
import io.rvi.bench.stats.Mark;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The stored results that a report is made of.
 *
 * @param claims empty for a bundle that predates claims
 * @param tables the experiments' own sections
 * @param marksFigures whether figures have their own marks, as they do from rules version 2
 */
public record ReportData(
    DecisionTable table,
    FigureBook book,
    Conditions conditions,
    List<ParityRow> parity,
    List<Prediction> predictions,
    List<Claims.Claim> claims,
    List<Section> tables,
    boolean marksFigures) {
  /** The fewest replicas with which a majority survives a crash. */
  private static final int PREFERRED_REPLICAS = 3;

  /** Marks that qualify every figure of a cell but are stored only on the cell. */
  private static final List<Mark> CELL_MARKS =
      List.of(
          Mark.LINKS_DELAYED,
          Mark.DEGRADED_PAIR,
          Mark.ONE_JVM,
          Mark.FAILED,
          Mark.PROMISE_BROKEN,
          Mark.PROMISE_BROKEN_BY_LOSSES);

  private static final List<String> MAIN_CONDITIONS =
      List.of(
          "recordBytes", "topology", "optimizingCompiler", "failureDetection", "disk", "machine");

  /** From a bundle's derived data and the texts of its plan and parity files. */
  public static ReportData of(
      Derived derived, Conditions conditions, String plan, String parity, List<Section> tables) {
    JsonNode planned = Json.parse(plan);
    String claims = derived.tables().get(DerivedTables.CLAIMS);
    return new ReportData(
        derived.table(),
        new FigureBook(
            Stream.concat(derived.figures().stream(), derived.curves().stream()).toList()),
        conditions,
        Json.parse(parity).properties().stream().map(ParityRow::of).toList(),
        planned
            .path("predictions")
            .valueStream()
            .map(node -> RunJson.read(node.toString(), Prediction.class))
            .toList(),
        claims == null ? List.of() : RunJson.read(claims, Claims.class).claims(),
        tables,
        planned.path("rules").asInt(1) > 1);
  }

  /** The backends by name. A backend's position sets its colour and symbol. */
  public List<String> backends() {
    return Stream.concat(table.rows().stream().map(Row::backend), book.backends())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The rows without those that differ from another only in {@code min.insync.replicas}. That
   * setting has no effect while all replicas are in sync, so their curves would overlap.
   */
  public List<Row> plainRows() {
    List<String> cells = table.rows().stream().map(Row::cell).toList();
    return table.rows().stream()
        .filter(
            row ->
                CellName.of(row).minInSync() == 1
                    || !cells.contains(row.cell().replaceFirst("(-n\\d+)-m\\d+-", "$1-")))
        .toList();
  }

  /** The rows of the first flush class, which answers draw on. */
  public List<Row> mainRows() {
    return table.rows().stream()
        .filter(row -> row.flush().equals(table.rows().get(0).flush()))
        .toList();
  }

  /** Of the replica counts in these rows, the one nearest to three. */
  public static int preferredReplicas(List<Row> rows) {
    return rows.stream()
        .map(Row::replicas)
        .min(Comparator.comparingInt(n -> Math.abs(n - PREFERRED_REPLICAS)))
        .orElse(PREFERRED_REPLICAS);
  }

  /** For each backend, the main row with the fewest replicas that meets a condition. */
  public List<Row> smallest(Predicate<Row> condition) {
    Comparator<Row> bySize =
        Comparator.comparingInt(Row::replicas).thenComparingInt(row -> row.cell().length());
    return List.copyOf(
        mainRows().stream()
            .filter(condition)
            .collect(
                Collectors.toMap(
                    Row::backend, row -> row, BinaryOperator.minBy(bySize), TreeMap::new))
            .values());
  }

  /** The row that represents each backend in answers. All have the same conditions. */
  public List<Row> representatives() {
    int replicas = preferredReplicas(mainRows());
    return smallest(row -> row.replicas() == replicas);
  }

  /** A metric of every representative, such as {@code isr 0.2 ms (0.19 to 0.22), raft 0.6 ms}. */
  public Sentence each(String experiment, String metric) {
    Sentence words = new Sentence();
    for (Row row : representatives()) {
      book.measured(experiment, row.cell(), metric)
          .ifPresent(
              one ->
                  words
                      .separate(", ")
                      .say(row.backend() + " ")
                      .show(one, Figures.withInterval(one)));
    }
    return words;
  }

  /** The figures that {@link #each} shows. */
  public List<CitedFigure> figures(String experiment, String metric) {
    return representatives().stream()
        .flatMap(row -> book.measured(experiment, row.cell(), metric).stream())
        .toList();
  }

  /** Whether repetitions under load are too few for intervals. */
  public boolean isPreview() {
    return table.stamp().startsWith(DecisionTable.PREVIEW);
  }

  /**
   * Whether a title may state a figure. It needs an interval, and a title has no room for marks.
   */
  public boolean fitsTitle(CitedFigure figure, Row row) {
    return Figures.hasInterval(figure)
        && figure.marks().isEmpty()
        && row.marks().stream().noneMatch(warning -> !marksFigures || isCellMark(warning));
  }

  private static boolean isCellMark(String warning) {
    return CELL_MARKS.stream().anyMatch(mark -> warning.startsWith(mark.label()));
  }

  /** The main conditions in one line, starting with the key that set the rate of the load. */
  String mainConditions(String rateKey) {
    return Stream.concat(Stream.of(rateKey), MAIN_CONDITIONS.stream())
        .flatMap(key -> conditions.value(key).map(value -> key + " " + value).stream())
        .collect(Collectors.joining("; "));
  }

  /** A chart of figures measured over repetitions, under the load that {@code rateKey} sets. */
  public Chart loadChart(String id, String title, String caption, String rateKey, Plot plot) {
    return new Chart(id, title, caption, stamp(plot), footer(plot, "repetition", rateKey), plot);
  }

  /** A chart of trials or theory, which too few repetitions do not make a preview. */
  public Chart trialChart(String id, String title, String caption, String rateKey, Plot plot) {
    String stamp = stamp(plot).replaceFirst("^" + DecisionTable.PREVIEW + "(\\. )?", "");
    return new Chart(id, title, caption, stamp, footer(plot, "trial", rateKey), plot);
  }

  /** What takes the place of a chart without data. */
  public static Section leftOut(String id, String title, String reason) {
    return new Section(id, title, new Paragraph(Style.MISSING, "Left out: " + reason));
  }

  private String stamp(Plot plot) {
    List<Mark> marks =
        plot.figures().stream().map(CitedFigure::marks).reduce(List.of(), Mark::union);
    return (table.stamp() + Mark.suffix(marks)).strip();
  }

  private String footer(Plot plot, String sample, String rateKey) {
    List<CitedFigure> measured = plot.figures().stream().filter(one -> one.forks() > 0).toList();
    String first = plot.figures().stream().map(one -> one.id().toString()).findFirst().orElse("");
    return (measured.isEmpty() ? "" : Figures.sample(measured, sample) + " per figure. ")
        + ("Conditions: " + mainConditions(rateKey) + ". ")
        + ("First id: " + conditions.standing().citation() + "#" + first);
  }
}
