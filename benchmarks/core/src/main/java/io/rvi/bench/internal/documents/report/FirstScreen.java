package io.rvi.bench.internal.documents.report;

import io.rvi.bench.internal.documents.Caveats;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Block.Items;
import io.rvi.bench.internal.documents.render.Block.Paragraph;
import io.rvi.bench.internal.documents.render.Block.Style;
import io.rvi.bench.internal.documents.render.MarkdownRenderer;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Arranges a bundle's summary, status and conditions for a page, a terminal or a quotation. */
public record FirstScreen(List<ExperimentReport> reports, ReportData data, Summary summary) {
  /**
   * Creates a first screen with the default summary, which shows most metrics for only two replica
   * counts.
   */
  public FirstScreen(List<ExperimentReport> reports, ReportData data) {
    this(reports, data, Summary.of(data));
  }

  /**
   * The first screen for an HTML page. A page is read from the top, so problems and losses come
   * before the table, which may be long.
   */
  List<Block> page() {
    List<Block> blocks = new ArrayList<>(status());
    blocks.add(warnings());
    blocks.addAll(results());
    blocks.add(new Paragraph(Style.SOFT, join(conditions().settings(), intervals())));
    blocks.add(new Paragraph(Style.SOFT, join(notes(), summary.caveats())));
    return blocks;
  }

  /**
   * Returns the first screen for a terminal. The last lines of a terminal stay in view, so the
   * warnings about lost records come after the table.
   */
  public List<Block> terminal() {
    List<Block> blocks = new ArrayList<>(results());
    blocks.add(new Paragraph(""));
    blocks.add(new Paragraph(join(conditions().settings(), implementations(), notes())));
    blocks.add(warnings());
    return blocks;
  }

  /** Returns the blocks that state the run's validity and list its problems. */
  public List<Block> status() {
    Caveats caveats = new Caveats(data);
    return List.of(
        caveats.status(), new Block.Group("problems", List.of(Items.of(caveats.problems()))));
  }

  /**
   * Returns the summary as Markdown for quoting elsewhere. It contains the table, any losses and
   * problems, the notes, the conditions and the source.
   */
  public String quotation(String source) {
    return MarkdownRenderer.fragment(quoted(notes(), source));
  }

  /**
   * Returns the blocks of a quotation for use in a decision record. They omit the definitions of
   * the rows, because the report already has them.
   */
  List<Block> options() {
    return quoted(conditions().differences(), "");
  }

  private List<Block> quoted(String notes, String source) {
    Caveats caveats = new Caveats(data);
    List<Block> blocks = new ArrayList<>(results());
    blocks.add(
        Items.of(
            Stream.concat(
                    summary.warnings(countsEveryLoss()).stream().map(Sentence::text),
                    caveats.problems().stream())
                .toList()));
    blocks.add(new Paragraph(join(notes, intervals())));
    blocks.add(
        new Paragraph(
            join(
                conditions().settings(),
                implementations(),
                caveats.status().text().text(),
                source)));
    return blocks;
  }

  /**
   * Returns the tables, followed by the warnings about what they leave out or compare unequally.
   */
  private List<Block> results() {
    List<Block> blocks = new ArrayList<>(tables());
    if (!data.warnings().isEmpty()) {
      blocks.add(Items.of(data.warnings().stream().map(one -> "Warning: " + one + ".").toList()));
    }
    return blocks;
  }

  private List<Block> tables() {
    List<Block> blocks = Stream.concat(summary.table().stream(), extras()).toList();
    // If no experiment of the run has a row in the table of metrics, show the experiments' own
    // tables.
    return !blocks.isEmpty()
        ? blocks
        : data.tables().stream()
            .flatMap(
                one -> Stream.concat(Stream.of(new Paragraph(one.title())), one.blocks().stream()))
            .toList();
  }

  private Stream<Block> extras() {
    return Stream.concat(
        reports.stream().flatMap(one -> one.summary(data).stream()),
        data.tables().stream().flatMap(section -> section.firstScreen().stream()));
  }

  /**
   * Whether the figures account for every lost record. A failed trial, an unread log or a fault
   * schedule can hide a loss that no figure counts.
   */
  private boolean countsEveryLoss() {
    return !new Caveats(data).isGrave()
        && data.meanings().problems().stream().noneMatch(one -> one.mark() == Mark.NOT_READ_BACK)
        && (data.cells().isEmpty() || extras().allMatch(Paragraph.class::isInstance));
  }

  private Block warnings() {
    return new Block.Group("findings", List.of(new Items(summary.warnings(countsEveryLoss()))));
  }

  private String intervals() {
    List<CitedFigure> bounded =
        summary.readings().stream().map(Reading::figure).filter(Figures::hasInterval).toList();
    if (bounded.stream().anyMatch(one -> one.intervalKind() == IntervalKind.MEASURED_CLUSTERS)) {
      return "Unlabelled intervals have 95% confidence, below five clusters only for those measured.";
    }
    if (!bounded.isEmpty()) {
      return "Unlabelled intervals have 95% confidence.";
    }
    return summary.readings().stream().anyMatch(one -> one.figure().unit().equals("ms"))
        ? "The times have no intervals, so a difference between them may be chance."
        : "";
  }

  private TableConditions conditions() {
    return new TableConditions(data, summary);
  }

  /** What the rows mean, and how the columns differ. */
  private String notes() {
    return join(summary.definitions(), conditions().differences());
  }

  String implementations() {
    return conditions().implementations();
  }

  private static String join(String... sentences) {
    return TableConditions.sentences(Stream.of(sentences));
  }
}
