package io.rvi.bench.report;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.render.Section;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Presents paired ratios, which compare two interleaved loads, as figures and as a table. */
public final class RatioTable {
  /**
   * The id suffix for a ratio whose interval comes from a single repetition. Such an interval does
   * not cover the differences between fresh clusters.
   */
  public static final String WITHIN_RUN = ".within-run";

  private static final String ACROSS =
      "Each ratio is formed between loads that took turns, and averaged geometrically over repetitions. Its interval is across repetitions, and needs "
          + PairedRatio.REPETITIONS_MIN
          + ".";
  private static final String WITHIN =
      "These intervals are within one run. Fresh clusters differ by more, so do not cite them.";

  private final List<Row> rows = new ArrayList<>();

  /**
   * What a ratio compares.
   *
   * @param id the id of the ratio's figure
   * @param what the quantity and the numerator, in words
   * @param against the denominator, in words
   * @param marks the marks of the numerator and the denominator
   */
  public record Terms(String id, String what, String against, String meaning, List<Mark> marks) {}

  private record Row(Terms terms, PairedRatio ratio, IntFunction<Measurement> how) {
    Figure figure() {
      return ratio.figure().withMarks(terms.marks());
    }

    CitedFigure cited() {
      return Figures.cite(terms.id() + (ratio.isWithinRun() ? WITHIN_RUN : ""), figure());
    }
  }

  /**
   * Adds a ratio if at least one repetition measured its numerator and denominator together. {@code
   * how} receives the number of such repetitions.
   */
  public void add(
      Terms terms, List<Series> over, List<Series> under, IntFunction<Measurement> how) {
    PairedRatio.of(over, under).ifPresent(ratio -> rows.add(new Row(terms, ratio, how)));
  }

  /** The ratios with their meanings. */
  public List<DescribedFigure> figures() {
    return rows.stream()
        .map(
            row ->
                row.how().apply(row.figure().forks()).statistic(row.cited(), row.terms().meaning()))
        .toList();
  }

  /** Returns one section with the table, or no section if there is no ratio. */
  public List<Section> sections(String title, String finding) {
    boolean isWithinRun = rows.stream().anyMatch(row -> row.ratio().isWithinRun());
    Columns<Row> c = new Columns<>();
    c.show("of", row -> row.terms().what());
    c.show("against", row -> row.terms().against());
    c.show("ratio", Row::figure).links(row -> List.of(row.cited()));
    c.show(
        isWithinRun ? "95 % interval within one run" : "95 % interval",
        row -> row.cited().shortInterval());
    return rows.isEmpty()
        ? List.of()
        : List.of(c.section(title, finding, rows, List.of(isWithinRun ? WITHIN : ACROSS)));
  }
}
