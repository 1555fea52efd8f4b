package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.LargeRate;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The main table of a run, its caveats and its warnings. They appear in the terminal, in the output
 * of {@code show} and {@code cite}, and in the report.
 */
public final class Summary {
  /**
   * The maximum number of replica counts shown for most metrics. Three and five replicas are
   * preferred.
   */
  private static final int SIZES_MAX = 2;

  private static final int GAPS_PER_STALL = 10;

  private final Readings run;
  private final List<Reading> shown;
  private final Extent extent;

  /** How much a table and its notes show. */
  private enum Extent {
    /** The {@link Essentials}, without notes on rvi's internals. */
    ASKED,
    FULL,
    /** Even the numbers that are otherwise withheld. */
    EVERY_VALUE
  }

  private Summary(Readings run, int sizesMax) {
    this(
        run,
        Extent.FULL,
        Metrics.ALL.stream()
            .filter(metric -> metric.isInSummary)
            .sorted(Comparator.comparing(metric -> metric.kind != Metric.Kind.RATE_REACHED))
            .flatMap(metric -> Readings.ofUsualSizes(run.shown(metric), sizesMax).stream())
            .toList());
  }

  private Summary(Readings run, Extent extent, List<Reading> shown) {
    this.run = run;
    this.extent = extent;
    this.shown = shown;
  }

  /** The summary of a bundle. */
  public static Summary of(ReportData data) {
    return new Summary(Readings.of(data), SIZES_MAX);
  }

  /** The summary of figures that are not in a bundle yet. It does not describe loads or samples. */
  public static Summary of(List<Cell> cells, List<CitedFigure> figures) {
    Set<String> inOneJvm =
        cells.stream()
            .filter(cell -> cell.topology() == Topology.EMBEDDED)
            .map(Cell::name)
            .collect(Collectors.toSet());
    return of(
        cells, new FigureIndex(figures), Optional.empty(), figure -> against(figure, inOneJvm));
  }

  /**
   * Returns the summary of figures that are not in a bundle. {@code reasons} returns the reasons
   * why a figure must not be cited.
   */
  public static Summary of(
      List<Cell> cells,
      FigureIndex figures,
      Optional<Duration> p99Limit,
      Function<CitedFigure, Set<Uncitable>> reasons) {
    List<Design> designs = cells.stream().map(Design::of).toList();
    return new Summary(new Readings(designs, figures, p99Limit, reasons), SIZES_MAX);
  }

  private static Set<Uncitable> against(CitedFigure figure, Set<String> cellsInOneJvm) {
    boolean isPreview = figure.forks() < CitingRule.MEASUREMENTS_MIN;
    boolean isInOneJvm = cellsInOneJvm.contains(figure.id().cell());
    return CitingRule.judge(figure, CitingRule.Setup.validAndWarm(isPreview, isInOneJvm)).reasons();
  }

  /** Returns a summary of every replica count that withholds no number. */
  public Summary ofEverything() {
    return new Summary(run, Extent.EVERY_VALUE, ofEverySize().shown);
  }

  /** Returns the summary for a terminal or a quotation, which shows only what the run asked. */
  public Summary asAsked() {
    return new Summary(run, Extent.ASKED, Essentials.of(shown));
  }

  boolean showsInternals() {
    return extent != Extent.ASKED;
  }

  List<CitedFigure> figures() {
    return shown.stream().map(Reading::figure).toList();
  }

  Optional<P99Limit> limit() {
    return run.limit();
  }

  /** Says over which network the table's figures were measured. */
  public String network(NodeNetwork network) {
    return network.of(figures());
  }

  /** Returns a summary of the same run that shows every replica count. */
  public Summary ofEverySize() {
    return new Summary(run, Integer.MAX_VALUE);
  }

  /** Returns a summary of only the replica counts that this summary leaves out. */
  Summary ofOtherSizes() {
    return new Summary(
        run, extent, ofEverySize().shown.stream().filter(one -> !shown.contains(one)).toList());
  }

  List<Reading> readings() {
    return shown;
  }

  /** Returns the readings whose numbers the table shows. */
  List<Reading> numbers() {
    return shown.stream().filter(one -> withholding(one).isEmpty()).toList();
  }

  private Optional<Uncitable> withholding(Reading one) {
    return one.withholding().filter(any -> extent != Extent.EVERY_VALUE);
  }

  /** Returns the table and its footnotes, or an empty list if no metric was measured. */
  public List<Block> table() {
    return table(Medium.TERMINAL);
  }

  List<Block> table(Medium medium) {
    if (shown.isEmpty()) {
      return List.of();
    }
    List<Reading> tabled = medium == Medium.QUOTATION ? withoutNeedlessGaps(shown) : shown;
    Footnotes footnotes =
        new Footnotes(
            run,
            tabled.stream().filter(one -> withholding(one).isEmpty()).map(Reading::figure).toList(),
            tabled.stream().flatMap(one -> withholding(one).stream()).toList(),
            medium);
    Warnings warnings = new Warnings(run, shown, medium);
    List<List<Design>> columns =
        Groups.by(withFsyncFirst(run.designs()), one -> one.name(run.designs()));
    boolean showsSizes = Design.varies(run.designs(), Design::replicas);
    List<Table.Heading> headings = new ArrayList<>();
    headings.add(Table.Heading.text(showsSizes ? "" : run.designs().get(0).size()));
    if (showsSizes) {
      headings.add(Table.Heading.number("Replicas"));
    }
    columns.forEach(
        column -> headings.add(Table.Heading.number(column.get(0).heading(run.designs()))));
    headings.add(Table.Heading.wideText("Sample"));
    List<Table.Row> rows = new ArrayList<>();
    for (List<Reading> metric : Groups.by(tabled, one -> List.of(one.metric(), one.name()))) {
      rows.addAll(
          rows(
              metric.get(0).name(),
              metric,
              columns,
              (row, column) -> cell(row, column, footnotes, warnings),
              this::sample));
      run.limit()
          .filter(any -> metric.get(0).metric().hasLimit())
          .ifPresent(
              limit ->
                  rows.addAll(
                      rows(
                          limit.name(),
                          metric,
                          columns,
                          (row, column) -> verdict(limit, row, column),
                          row -> "")));
    }
    Block table = new Block.Group("summary", List.of(new Table("", headings, rows)));
    List<Block> blocks = new ArrayList<>(List.of(table));
    blocks.addAll(footnotes.blocks());
    return blocks;
  }

  /** Returns one row for each replica count, of which only the first has the name. */
  private List<Table.Row> rows(
      String name,
      List<Reading> metric,
      List<List<Design>> columns,
      BiFunction<List<Reading>, List<Design>, Table.Cell> cell,
      Function<List<Reading>, String> sample) {
    List<Table.Row> rows = new ArrayList<>();
    for (List<Reading> row : Groups.by(metric, one -> one.design().replicas())) {
      List<Table.Cell> cells = new ArrayList<>(List.of(Table.Cell.of(rows.isEmpty() ? name : "")));
      if (Design.varies(run.designs(), Design::replicas)) {
        cells.add(Table.Cell.of(Integer.toString(row.get(0).design().replicas())));
      }
      columns.forEach(column -> cells.add(cell.apply(row, column)));
      cells.add(Table.Cell.of(sample.apply(row)));
      rows.add(new Table.Row("", cells));
    }
    return rows;
  }

  private Table.Cell verdict(P99Limit limit, List<Reading> row, List<Design> column) {
    return Table.Cell.of(
        row.stream()
            .filter(one -> column.contains(one.design()))
            .findFirst()
            .map(one -> limit.judge(one).words)
            .orElseGet(() -> absence(row.get(0), column)));
  }

  /** Puts the designs that give the same guarantee side by side, and those with fsync first. */
  static List<Design> withFsyncFirst(List<Design> designs) {
    return designs.stream().sorted(Comparator.comparing(one -> one.flush() == Flush.NONE)).toList();
  }

  /**
   * Leaves out the gaps without a failure if they must not be cited, while every stall may be and
   * is far too long to be mistaken for such a gap.
   */
  private static List<Reading> withoutNeedlessGaps(List<Reading> all) {
    List<Reading> gaps = ofKind(all, Metric.Kind.CONTROL);
    List<Reading> stalls = ofKind(all, Metric.Kind.STALL);
    double longest = gaps.stream().mapToDouble(Reading::value).max().orElse(0);
    boolean areNeedless =
        !stalls.isEmpty()
            && gaps.stream().noneMatch(Reading::isCitable)
            && stalls.stream()
                .allMatch(one -> one.isCitable() && one.value() > GAPS_PER_STALL * longest);
    return areNeedless ? all.stream().filter(one -> !gaps.contains(one)).toList() : all;
  }

  private static List<Reading> ofKind(List<Reading> all, Metric.Kind kind) {
    return all.stream().filter(one -> one.metric().kind == kind).toList();
  }

  private String sample(List<Reading> row) {
    return ConditionsText.join(
        run.samples(row),
        run.figures().pooling(row.stream().map(Reading::figure).toList()).orElse(""));
  }

  private Table.Cell cell(
      List<Reading> row, List<Design> column, Footnotes footnotes, Warnings warnings) {
    List<Reading> own = row.stream().filter(one -> column.contains(one.design())).toList();
    if (own.isEmpty()) {
      return Table.Cell.of(absence(row.get(0), column));
    }
    CitedFigure figure = own.get(0).figure();
    // A stall that is like the control already has a parenthesis.
    boolean showsInterval =
        Figures.hasInterval(figure) && !figure.likeControl() && withholding(own.get(0)).isEmpty();
    return new Table.Cell(
        own.stream()
            .map(
                one ->
                    withholding(one)
                        .map(Uncitable::label)
                        .orElseGet(() -> one.text().text() + footnotes.signs(one.figure())))
            .collect(Collectors.joining(" or ")),
        own.stream().flatMap(one -> one.figures().stream()).map(CitedFigure::id).toList(),
        ConditionsText.join(
            showsInterval ? LargeRate.interval(figure) : "",
            own.get(0).metric().kind == Metric.Kind.STALL
                ? run.fixedDetection(column.get(0).backend())
                : "",
            String.join(", ", warnings.remarks(own.get(0)))));
  }

  /** Says why a column lacks the value that {@code other} is in another column. */
  private String absence(Reading other, List<Design> column) {
    return column.stream()
        .filter(design -> design.replicas() == other.design().replicas())
        .map(
            design ->
                run.missedRate(design, other.figure())
                    ? "rate missed"
                    : other.metric().absence.apply(run, design))
        .filter(reason -> !reason.isEmpty())
        .findFirst()
        .orElse("-");
  }

  /** Returns definitions for the table rows whose names alone would be misleading. */
  public String definitions() {
    return definitions(Medium.TERMINAL);
  }

  String definitions(Medium medium) {
    return new Definitions(this, medium).text();
  }

  /**
   * Returns the fixed caveats of the table's metrics. Metrics that have a chart are left out,
   * because the chart states their caveats.
   */
  public String caveats() {
    return caveats(shown.stream().filter(one -> one.metric().topics.isEmpty()).toList());
  }

  boolean shows(Metric.Kind... kinds) {
    return shown.stream().anyMatch(one -> List.of(kinds).contains(one.metric().kind));
  }

  boolean shows(ChartKind... topics) {
    return shown.stream()
        .anyMatch(one -> Stream.of(topics).anyMatch(one.metric().topics::contains));
  }

  static String caveats(List<Reading> readings) {
    return readings.stream()
        .map(one -> one.metric().caveat)
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /**
   * Returns the warnings about lost records, followed by the warnings about all other failures. A
   * warning is left out only if {@link #table()} shows it.
   *
   * @param isSound whether the run has no problem that could hide a loss from its figures
   */
  public List<Sentence> warnings(boolean isSound) {
    return warnings(isSound, Medium.TERMINAL);
  }

  List<Sentence> warnings(boolean isSound, Medium medium) {
    return new Warnings(run, shown, medium).sentences(isSound);
  }
}
