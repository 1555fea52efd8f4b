package io.rvi.bench.report;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Section;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Builds the table and figures of end-to-end latency. Loads without consumers are ignored. */
public final class EndToEnd {
  public static final String P50 = "end-to-end.p50";
  public static final String P99 = "end-to-end.p99";
  public static final String UNRECEIVED = "end-to-end.unreceived";

  private static final String LEGEND =
      "From an append's intended start until a consumer has the record. A record that no consumer"
          + " received counts as infinitely slow. n/a: too few records, or the rate was missed.";

  private final Plan plan;
  private final List<Row> rows = new ArrayList<>();

  private record Row(
      String idPrefix, String cell, List<LoadFinding> loads, Supplier<Measurement> how) {}

  /** An empty table. */
  public EndToEnd(Plan plan) {
    this.plan = plan;
  }

  /**
   * Adds the repetitions of one cell at one rate. The ids of the resulting figures start with
   * {@code idPrefix}.
   */
  public void add(
      String idPrefix, String cell, List<LoadFinding> loads, Supplier<Measurement> how) {
    List<LoadFinding> timed = loads.stream().filter(load -> load.endToEnd() != null).toList();
    if (!timed.isEmpty()) {
      rows.add(new Row(idPrefix, cell, timed, how));
    }
  }

  /**
   * Returns the marks of an end-to-end percentile, including the marks that follow from the
   * conditions during its load.
   */
  public static List<Mark> marks(LoadFinding load, Function<LoadFinding, Percentile> which) {
    Percentile percentile = which.apply(received(load));
    return Mark.union(
        received(load).marks(percentile), ConditionMarks.ofConditions(load, percentile.quantile()));
  }

  private static LoadFinding received(LoadFinding load) {
    return Objects.requireNonNull(load.endToEnd());
  }

  private static List<LoadFinding> received(List<LoadFinding> loads) {
    return loads.stream().map(EndToEnd::received).toList();
  }

  /** The citable figures. */
  public List<DescribedFigure> figures() {
    return columns().described(rows, row -> row.how().get());
  }

  /** Returns one section with the table, or no section if the table has no rows. */
  public List<Section> sections(String title) {
    String finding = "Producer to consumer with " + Layouts.inWords(Layouts.of(plan.loadSpec()));
    return rows.isEmpty()
        ? List.of()
        : List.of(columns().section(title, finding, rows, List.of(LEGEND)));
  }

  private Columns<Row> columns() {
    Columns<Row> c = new Columns<>(Row::idPrefix);
    c.show("cell", Row::cell);
    c.show("offered", row -> Digits.plain(row.loads().get(0).targetPerSecond()) + "/s");
    c.show("p50", row -> percentile(row.loads(), LoadFinding::p50))
        .cite(P50)
        .means("Median time from an append's intended start until a consumer has the record.");
    c.show("p99", row -> p99(row.loads()))
        .measured(
            (row, how) ->
                how.pooledOver(PooledPercentile.operations(0.99, received(row.loads())))
                    .storedWithout(unstoredMarks(row.loads())))
        .cite(P99)
        .means(
            "The p99 of the time from an append's intended start until a consumer has the record.");
    c.show("not received", row -> unreceived(row.loads()))
        .cite(UNRECEIVED)
        .means("Records that no consumer received.");
    return c;
  }

  private Figure percentile(List<LoadFinding> loads, Function<LoadFinding, Percentile> which) {
    LoadFigures figures = new LoadFigures(plan);
    return figures.marked(
        figures.percentile(received(loads), which), loads, load -> marks(load, which));
  }

  private Figure p99(List<LoadFinding> loads) {
    return pooled(loads, Mark::ofPooled).orElseGet(() -> percentile(loads, LoadFinding::p99));
  }

  private Optional<Figure> pooled(
      List<LoadFinding> loads, Function<List<List<Mark>>, List<Mark>> rule) {
    List<Mark> marks =
        rule.apply(loads.stream().map(load -> ConditionMarks.ofConditions(load, 0.99)).toList());
    return PooledPercentile.p99(received(loads), new LoadFigures(plan))
        .map(
            p99 ->
                Rules.of(plan).marksFigures() && p99.value() != null ? p99.withMarks(marks) : p99);
  }

  private List<Mark> unstoredMarks(List<LoadFinding> loads) {
    if (!Rules.of(plan).understatesPooledMarks()) {
      return List.of();
    }
    List<Mark> stored = pooled(loads, Mark::ofMedian).map(Figure::marks).orElse(List.of());
    return pooled(loads, Mark::ofPooled).stream()
        .flatMap(p99 -> p99.marks().stream())
        .filter(mark -> !stored.contains(mark))
        .toList();
  }

  private static Figure unreceived(List<LoadFinding> loads) {
    long count = loads.stream().mapToLong(load -> received(load).counts().failures()).sum();
    return Figure.of((double) count, "records", loads.size());
  }
}
