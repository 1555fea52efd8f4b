package io.rvi.bench.render;

import io.rvi.bench.figure.FigureId;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Renders a document as GitHub-flavoured Markdown. The ids of a table's figures follow that table.
 * Text refers by number to ids that are listed at the end.
 */
public final class MarkdownRenderer extends Renderer {
  /**
   * Matches the characters that must be escaped: inline markup, and characters that start a
   * heading, a list or a horizontal rule.
   */
  private static final Pattern SPECIAL =
      Pattern.compile("[\\\\`*_{}\\[\\]|~]|^[#+=-]|(?<=^\\d{1,9})[.)](?= )");

  /**
   * The maximum number of id patterns that are listed for a column. If a column has more patterns,
   * one example id is shown instead.
   */
  private static final int ID_FORMS_MAX = 2;

  private static final Set<Style> STRONG = Set.of(Style.HEADLINE, Style.CAUTION, Style.WARNING);

  private final Document document;
  private final StringJoiner text = new StringJoiner("\n\n", "", "\n");

  private final List<String> citations = new ArrayList<>();

  private MarkdownRenderer(Document document) {
    this.document = document;
  }

  /** Returns the text of the Markdown file, which links to each chart at {@link Chart#path}. */
  public static String render(Document document) {
    MarkdownRenderer renderer = new MarkdownRenderer(document);
    renderer.text.add("# " + escape(document.title()));
    renderer.add(document.header());
    renderer.add(document.sections());
    if (!renderer.citations.isEmpty()) {
      renderer
          .text
          .add("## Citations")
          .add("`rvi cite` prints each result's conditions.")
          .add(String.join("\n", renderer.citations));
    }
    return renderer.text.toString();
  }

  /**
   * Renders blocks for pasting into another document. It omits the title, the ids below tables, and
   * the list of citations.
   */
  public static String fragment(List<Block> blocks) {
    MarkdownRenderer renderer =
        new MarkdownRenderer(new Document("", List.of(), blocks, List.of(), Set.of()));
    renderer.add(blocks);
    return renderer.text.toString();
  }

  @Override
  void heading(Section section) {
    text.add("#".repeat(level) + " " + escape(section.title()));
  }

  @Override
  void details(Section section) {
    heading(section);
    text.add("<details><summary>Show</summary>");
    add(section.blocks());
    text.add("</details>");
  }

  @Override
  void paragraph(Paragraph paragraph) {
    String strong = STRONG.contains(paragraph.style()) ? "**" : "";
    if (!paragraph.text().text().isBlank()) {
      text.add(strong + inline(paragraph.text()) + strong + reference(List.of(paragraph.text())));
    }
  }

  @Override
  void items(List<Sentence> items) {
    list(items.stream().map(one -> inline(one) + reference(List.of(one))).toList());
  }

  @Override
  void chart(Chart chart) {
    text.add("![" + escape(chart.finding().text()) + "](" + chart.path() + ".svg)");
    String name = chart.plot().figures().isEmpty() ? "Data" : "Data and ids";
    text.add("[" + name + "](" + chart.path() + ".csv)");
  }

  @Override
  void conclusion(Conclusion conclusion) {
    Chart chart = conclusion.chart();
    text.add("![" + escape(chart.finding().text()) + "](" + chart.path() + ".svg)");
  }

  @Override
  void matrix(Matrix matrix) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(row(matrix.head(), MarkdownRenderer::inline));
    lines.add(row(matrix.head(), one -> ":--"));
    for (List<Sentence> cells : matrix.rows()) {
      lines.add(
          "| "
              + inline(cells.get(0))
              + reference(cells)
              + " "
              + row(cells.subList(1, cells.size()), MarkdownRenderer::inline));
    }
    text.add(lines.toString());
  }

  /**
   * Adds the result ids of a row or paragraph to the numbered citations, and returns the reference
   * to them. The reference is a plain number, so that it survives pasting and printing.
   */
  private String reference(List<Sentence> sentences) {
    List<String> ids =
        sentences.stream()
            .flatMap(Sentence::resultIds)
            .distinct()
            .map(MarkdownRenderer::code)
            .toList();
    if (ids.isEmpty()) {
      return "";
    }
    citations.add((citations.size() + 1) + ". " + String.join(", ", ids));
    return " \\[" + citations.size() + "\\]";
  }

  @Override
  void table(Table table) {
    paragraph(new Paragraph(table.caption()));
    // The ids below the table have a placeholder for the cell name. Add a column with that name
    // unless the rows already show it.
    boolean addsCell =
        table.rows().stream().noneMatch(row -> cellName(row).isEmpty())
            && table.rows().stream()
                .anyMatch(row -> !row.cells().get(0).text().contains(cellName(row)));
    StringJoiner lines = new StringJoiner("\n");
    lines.add(row(table.headings(), one -> escape(one.title())) + (addsCell ? " cell |" : ""));
    lines.add(
        row(table.headings(), one -> one.isNumber() ? "--:" : ":--") + (addsCell ? " :-- |" : ""));
    for (Table.Row row : table.rows()) {

      String name = addsCell ? " " + escape(cellName(row)) + " |" : "";
      lines.add(row(row.cells(), MarkdownRenderer::cell) + name);
    }
    text.add(lines.toString());
    IntStream.range(0, table.headings().size())
        .boxed()
        .flatMap(column -> ids(table, column).stream())
        .reduce((left, right) -> left + "; " + right)
        .ifPresent(ids -> text.add("Ids: " + ids + "."));
  }

  /** A lone dash cannot start a list inside a table, so it stays readable as plain text. */
  private static String cell(Table.Cell cell) {
    return cell.whole().equals("-") ? "-" : escape(cell.whole());
  }

  /**
   * Returns the name of the benchmark cell (not the table cell) that a row's figures belong to. It
   * is empty if the row compares several benchmark cells or has no citable ids.
   */
  private String cellName(Table.Row row) {
    List<String> names =
        row.cells().stream()
            .flatMap(cell -> document.citable(cell).stream())
            .map(FigureId::cell)
            .distinct()
            .toList();
    return names.size() == 1 ? names.get(0) : "";
  }

  private Optional<String> ids(Table table, int column) {
    List<FigureId> ids = new ArrayList<>();
    Set<String> forms = new LinkedHashSet<>();
    for (Table.Row row : table.rows().stream().filter(one -> one.anchor().isEmpty()).toList()) {
      for (FigureId id : document.citable(row.cells().get(column))) {
        ids.add(id);
        forms.add(code(id.toString().replace("/" + cellName(row) + "/", "/<cell>/")));
      }
    }
    String shown =
        forms.size() > ID_FORMS_MAX
            ? "such as " + code(ids.get(0).toString())
            : String.join(", ", forms);
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(escape(table.headings().get(column).title()) + " " + shown);
  }

  private static <T> String row(List<T> cells, Function<T, String> text) {
    return cells.stream().map(text).collect(Collectors.joining(" | ", "| ", " |"));
  }

  private void list(List<String> items) {
    if (!items.isEmpty()) {
      text.add("- " + String.join("\n- ", items));
    }
  }

  private static String inline(Sentence sentence) {
    StringBuilder line = new StringBuilder();
    Set<String> ids = new LinkedHashSet<>();
    for (Sentence.Piece piece : sentence.pieces()) {
      if (piece.kind() == Sentence.Kind.FIGURE) {
        ids.add(code(piece.target()));
      }
      line.append(
          switch (piece.kind()) {
            case CODE -> literal(piece.text());
            case COMMAND -> " " + literal(piece.text());
            case STRONG -> "**" + escape(piece.text()) + "**";
            case FILE -> "[" + escape(piece.text()) + "](" + piece.target() + ")";
            default -> escape(piece.plain());
          });
    }
    return line.toString().strip() + (ids.isEmpty() ? "" : " (" + String.join(", ", ids) + ")");
  }

  /**
   * Formats text as a code span, or escapes it if it contains a backtick or a less-than sign. A
   * backtick would end the span, and some viewers interpret HTML inside one.
   */
  private static String literal(String text) {
    return text.matches("[^`<]*") ? code(printable(text)) : escape(text);
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String escape(String text) {
    return SPECIAL
        .matcher(printable(text))
        .replaceAll("\\\\$0")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;");
  }
}
