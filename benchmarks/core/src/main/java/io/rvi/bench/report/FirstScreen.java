package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.MarkdownRenderer;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.Table;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Arranges a bundle's summary, status and conditions for a page, a terminal or a quotation. */
public record FirstScreen(List<Analysis> analyses, ReportData data, Summary summary) {
  /** Creates a first screen that shows only what the run asked. */
  public FirstScreen(List<Analysis> analyses, ReportData data) {
    this(analyses, data, Summary.of(data).asAsked());
  }

  /**
   * The first screen for an HTML page. A page is read from the top, so problems and losses come
   * before the table, which may be long.
   */
  List<Block> page() {
    List<Block> blocks = new ArrayList<>(status());
    blocks.add(warnings(Medium.PAGE));
    blocks.addAll(results(Medium.PAGE));
    blocks.add(new Paragraph(Style.SOFT, join(settings(), intervals())));
    blocks.add(new Paragraph(Style.SOFT, join(notes(Medium.PAGE), summary.caveats())));
    return blocks;
  }

  /**
   * Returns the first screen for a terminal. The last lines of a terminal stay in view, so the
   * warnings about lost records come after the table.
   */
  public List<Block> terminal() {
    List<Block> blocks = new ArrayList<>(results(Medium.TERMINAL));
    String notes = notes(Medium.TERMINAL);
    blocks.add(new Paragraph(""));
    blocks.add(new Paragraph(join(settings(), implementations(), notes)));
    blocks.add(warnings(Medium.TERMINAL));
    return blocks;
  }

  /** Returns the blocks that state the problems of the whole table, if it has any. */
  public List<Block> status() {
    return status(false);
  }

  private List<Block> status(boolean hasDaggers) {
    Paragraph status = new Caveats(data).status(hasDaggers);
    Block problems = Block.Group.of("problems", Items.of(problems().lines()));
    return status.text().isEmpty() ? List.of(problems) : List.of(status, problems);
  }

  private TableProblems problems() {
    return new TableProblems(data, summary);
  }

  /**
   * Returns the summary as Markdown for quoting elsewhere. It contains the table, any losses and
   * problems, the notes, the conditions and the source.
   */
  public String quotation(String source) {
    return MarkdownRenderer.fragment(quoted(notes(Medium.QUOTATION), source));
  }

  private List<Block> quoted(String notes, String source) {
    boolean isGrave = new Caveats(data).isGrave();
    List<Block> blocks = new ArrayList<>(results(Medium.QUOTATION));
    blocks.add(
        Items.of(
            summary.warnings(countsEveryLoss(), Medium.QUOTATION).stream()
                .map(Sentence::text)
                .toList()));
    blocks.addAll(isGrave ? 0 : blocks.size(), status(problems().marksEveryPreview()));
    blocks.add(new Paragraph(join(intervals(), notes)));
    blocks.add(new Paragraph(join(implementations(), settings(), source)));
    return blocks;
  }

  /**
   * Returns the tables, followed by the warnings about what they leave out or compare unequally.
   */
  private List<Block> results(Medium medium) {
    List<Block> blocks = new ArrayList<>(tables(medium));
    SkippedWork skipped = new SkippedWork(data.cells().stream().map(Design::of).toList());
    List<String> notes =
        data.warnings().stream()
            .flatMap(
                one ->
                    medium == Medium.TERMINAL
                        ? Stream.of("Warning: " + one)
                        : skipped.note(one).stream())
            .map(note -> note + ".")
            .distinct()
            .toList();
    if (!notes.isEmpty()) {
      blocks.add(Items.of(notes));
    }
    return blocks;
  }

  private List<Block> tables(Medium medium) {
    List<Block> blocks = Stream.concat(summary.table(medium).stream(), extras()).toList();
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
        analyses.stream().flatMap(one -> one.summary(data).stream()),
        data.tables().stream().flatMap(section -> section.firstScreen().stream()));
  }

  /**
   * Whether the figures account for every lost record. A failed trial, an unread log or a fault
   * schedule can hide a loss that no figure counts.
   */
  private boolean countsEveryLoss() {
    return !new Caveats(data).isGrave()
        && data.meanings().problems().stream().noneMatch(one -> one.mark() == Mark.NOT_READ_BACK)
        && (data.cells().isEmpty() || extras().noneMatch(Table.class::isInstance));
  }

  private Block warnings(Medium medium) {
    return Block.Group.of("findings", new Items(summary.warnings(countsEveryLoss(), medium)));
  }

  private String intervals() {
    List<IntervalKind> kinds =
        summary.numbers().stream()
            .map(Reading::figure)
            .filter(Figures::hasInterval)
            .map(CitedFigure::intervalKind)
            .toList();
    if (kinds.isEmpty()) {
      return summary.numbers().stream().anyMatch(one -> one.figure().unit().equals("ms"))
          ? "The times have no intervals, so a difference between them may be chance."
          : "";
    }
    if (kinds.stream().allMatch(IntervalKind.RANGE::equals)) {
      return "";
    }
    return (kinds.contains(IntervalKind.RANGE) ? "Unlabelled intervals" : "Intervals")
        + " have 95% confidence"
        + (kinds.contains(IntervalKind.MEASURED_CLUSTERS)
            ? ", for the measured clusters only if these are fewer than five."
            : ".");
  }

  /** States the machine, the network and the settings under which the table was measured. */
  public String settings() {
    return conditions().settings();
  }

  private TableConditions conditions() {
    return new TableConditions(data, summary);
  }

  /** What the rows mean, and how the columns differ. */
  private String notes(Medium medium) {
    return join(summary.definitions(medium), conditions().differences());
  }

  String implementations() {
    return conditions().implementations();
  }

  private static String join(String... sentences) {
    return TableConditions.sentences(Stream.of(sentences));
  }
}
