package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Block.Definition;
import io.rvi.bench.internal.document.Block.Definitions;
import io.rvi.bench.internal.document.Block.Items;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.Document;
import io.rvi.bench.internal.document.HtmlRenderer;
import io.rvi.bench.internal.document.MarkdownRenderer;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Assembles the report from the parts that experiments contribute. */
public final class ReportDocument {
  private final List<ExperimentReport> reports;
  private final ReportData data;
  private final Conditions.Standing standing;
  private final Columns<Row> columns;

  /** The report on some data. Parts appear in the order of their experiments. */
  public ReportDocument(List<ExperimentReport> reports, ReportData data) {
    this.reports = List.copyOf(reports);
    this.data = data;
    this.standing = data.conditions().standing();
    this.columns = DecisionView.REPORT.columns(reports, data.table().rows(), data.book());
  }

  /** The texts of all its files, by their paths under {@code report/}. */
  public Map<String, String> files() {
    List<Block> charts = reports.stream().flatMap(report -> report.charts(data).stream()).toList();
    List<Section> sections = new ArrayList<>();
    sections.add(new Section("questions", "What a design review asks", answers()));
    sections.addAll(List.of(decision(), limits(), new Section("figures", "Figures", charts)));
    sections.addAll(data.tables());
    sections.addAll(new Appendix(reports, data).sections());
    Document document =
        new Document(
            "Raft versus ISR: " + standing.id(),
            header(),
            sections,
            data.backends(),
            data.book().ids());
    Map<String, String> files = new LinkedHashMap<>();
    files.put(ReportFiles.HTML, HtmlRenderer.render(document));
    files.put(ReportFiles.MARKDOWN, MarkdownRenderer.render(document));
    files.put(ReportFiles.DECISION_RECORD, DecisionRecord.markdown(data, columns));
    for (Block block : charts) {
      if (block instanceof Chart chart) {
        files.put(chart.path() + ".svg", chart.svg());
        files.put(chart.path() + ".csv", chart.csv());
      }
    }
    return files;
  }

  private List<Block> header() {
    List<Block> header = new ArrayList<>();
    header.add(new Paragraph(ReportText.SUBJECT));
    header.add(new Paragraph(Style.SOFT, "Cite as " + standing.citation() + "#<id of a figure>"));
    String stamp = data.table().stamp().isEmpty() ? "" : data.table().stamp() + ". ";
    Style style = standing.validity() == Validity.VALID ? Style.GOOD : Style.WARNING;
    header.add(new Paragraph(style, stamp + standing.summary()));
    header.add(new Paragraph(ReportText.ONE_HOST));
    if (data.isPreview()) {
      header.add(new Paragraph(Style.SOFT, ReportText.PREVIEW));
    }
    Sentence contents = new Sentence().link("Answers", "questions");
    contents.link("Decision table", "decision").link("Limits", "limits").link("Figures", "figures");
    contents.link("Conditions", "conditions").link("Claims", "claims").link("All figures", "ids");
    header.add(new Paragraph(Style.NAVIGATION, contents));
    return header;
  }

  /** The questions of a design review, each with the answer that this run gives. */
  public Definitions answers() {
    Map<Question, List<Answer>> parts =
        new TreeMap<>(Comparator.comparingInt(Question::number).thenComparing(Question::text));
    Stream.concat(
            reports.stream().flatMap(report -> report.answers(data).stream()),
            Stream.of(citation()))
        .forEach(
            part -> parts.computeIfAbsent(part.question(), key -> new ArrayList<>()).add(part));
    return new Definitions(parts.values().stream().map(ReportDocument::join).toList());
  }

  private static Definition join(List<Answer> parts) {
    Sentence text = new Sentence();
    parts.forEach(part -> text.append(part.text()));
    if (text.isEmpty()) {
      String names = parts.stream().map(Answer::experiment).collect(Collectors.joining(" or "));
      text.say("Not measured in this run; experiment " + names + " does.");
    }
    parts.forEach(part -> part.links().forEach(id -> text.link(id.replace('-', ' '), id)));
    Question question = parts.get(0).question();
    return new Definition("Q" + question.number(), question.text(), text);
  }

  private Answer citation() {
    Sentence text = new Sentence().say("Yes: as " + standing.citation() + "# and a figure's id.");
    text.say(" Every measured number in these answers and the decision table has one. ");
    text.code("./rvi verify " + standing.id()).say(" checks every byte and derives it all again.");
    text.say(" To repeat the run: ").code(data.conditions().command());
    data.conditions().value("source").ifPresent(source -> text.say(", source: " + source));
    return Question.CITATION.answer(text.say("."), "", "repeat", "conditions");
  }

  private Section decision() {
    List<Row> smallest = equalTolerance();
    String title = "Equal W (writes resume)";
    return new Section(
        "decision",
        "Decision table",
        Section.of(
            "Equal replicas",
            columns.table("Every cell of this run", data.table().rows(), Row::backend)),
        smallest.isEmpty()
            ? Section.of(title, new Paragraph(ReportText.NO_TOLERANCE))
            : Section.of(
                title,
                new Paragraph(ReportText.EQUAL_TOLERANCE),
                columns.table("The fewest replicas for each W", smallest, Row::backend)),
        new Paragraph(Style.SOFT, columns.legend() + "-: not measured."));
  }

  private List<Row> equalTolerance() {
    Set<Row> rows = new LinkedHashSet<>();
    int most = data.mainRows().stream().mapToInt(Row::replicas).max().orElse(0);
    for (int failures : IntStream.range(1, most).toArray()) {
      Predicate<Row> resumes = row -> expected(row.faults().writesResume()) >= failures;
      rows.addAll(data.smallest(resumes));
      rows.addAll(
          data.smallest(resumes.and(row -> expected(row.faults().permanentLoss()) >= failures)));
    }
    return List.copyOf(rows);
  }

  /** A backend that declares no protocol is ranked by what was measured. */
  private static int expected(Tolerance of) {
    return of.hasTheory() ? of.theory() : Objects.requireNonNullElse(of.measured(), 0);
  }

  private Section limits() {
    List<String> limits = new ArrayList<>(data.table().notes());
    limits.addAll(ReportText.LIMITS);
    List<Block> blocks = new ArrayList<>(List.of(Items.of(limits)));
    List<String> marks = new ArrayList<>();
    columns.markLegend(data.table().rows()).ifPresent(marks::add);
    marks.addAll(ReportText.marks(data.table()));
    if (!marks.isEmpty()) {
      blocks.add(new Section("marks", "Marked cells", Items.of(marks)));
    }
    return new Section("limits", "What these figures do not say", blocks);
  }
}
