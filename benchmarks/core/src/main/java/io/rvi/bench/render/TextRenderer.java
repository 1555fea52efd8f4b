package io.rvi.bench.render;

import io.rvi.bench.render.Block.Paragraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Renders blocks as terminal lines, without control characters. For a chart, only the title and the
 * warning are printed.
 */
public final class TextRenderer extends Renderer {
  private static final int SETTING_WIDTH = 10;
  private static final int FIRST_COLUMN_MIN = 22;

  private final List<String> lines = new ArrayList<>();
  private final int width;

  private TextRenderer(int width) {
    this.width = width;
  }

  /**
   * Renders the blocks as lines. Only a long word, a command or a table with many columns exceeds
   * the width.
   */
  public static List<String> render(List<? extends Block> blocks, int width) {
    TextRenderer renderer = new TextRenderer(width);
    renderer.add(blocks);
    return renderer.lines;
  }

  @Override
  void heading(Section section) {
    print("");
    print(section.title());
  }

  @Override
  void paragraph(Paragraph paragraph) {
    print(paragraph.text().text());
  }

  @Override
  void items(List<Sentence> items) {
    for (Sentence item : items) {
      StringBuilder words = new StringBuilder("- ");
      List<String> commands = new ArrayList<>();
      for (Sentence.Piece piece : item.pieces()) {
        if (piece.kind() == Sentence.Kind.COMMAND) {
          commands.add("    " + printable(piece.text()));
        } else {
          words.append(piece.plain());
        }
      }
      print(words.toString());
      lines.addAll(commands);
    }
  }

  @Override
  void chart(Chart chart) {
    print((chart.title() + ". " + chart.warning()).strip());
  }

  @Override
  void table(Table table) {
    if (!table.caption().isEmpty()) {
      print(table.caption());
    }
    List<Table.Heading> headings = table.headings();
    List<Integer> shown = new ArrayList<>(IntStream.range(0, headings.size()).boxed().toList());
    shown.removeIf(column -> headings.get(column).isWide());
    List<String> detailed = layout(withDetails(table), shown);
    if (fits(detailed)) {
      lines.addAll(detailed);
      return;
    }
    lines.addAll(fits(layout(table, shown)) ? layout(table, shown) : folded(table, shown));
  }

  /** Narrows the widest column until the table fits, and wraps the cells. */
  @Override
  void matrix(Block.Matrix matrix) {
    List<List<Sentence>> rows = new ArrayList<>(List.of(matrix.head()));
    rows.addAll(matrix.rows());
    int[] widths = new int[matrix.head().size()];
    rows.forEach(
        row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).text().length())));
    List<Integer> columns = IntStream.range(0, widths.length).boxed().toList();
    for (int over = IntStream.of(widths).sum() + 2 * (widths.length - 1) - width;
        over > 0;
        over--) {
      widths[Collections.max(columns, Comparator.comparingInt(i -> widths[i]))]--;
    }
    List<List<String>> wrapped = new ArrayList<>();
    for (List<Sentence> row : rows) {
      List<List<String>> cells =
          columns.stream().map(i -> wrap(row.get(i).text(), widths[i])).toList();
      IntStream.range(0, cells.stream().mapToInt(List::size).max().orElse(0))
          .forEach(
              line ->
                  wrapped.add(
                      cells.stream()
                          .map(cell -> line < cell.size() ? cell.get(line) : "")
                          .toList()));
    }
    print("");
    lines.addAll(align(wrapped, Collections.nCopies(widths.length, false)));
  }

  private boolean fits(List<String> layout) {
    return layout.stream().allMatch(line -> line.length() <= width);
  }

  private List<String> layout(Table table, List<Integer> columns) {
    List<String> titles = columns.stream().map(i -> table.headings().get(i).title()).toList();
    return layout(table, columns, List.of(titles), false);
  }

  /**
   * Lays out the given columns of a table. With {@code isStacked}, each row's first cell is printed
   * on its own line above the row.
   */
  private List<String> layout(
      Table table, List<Integer> columns, List<List<String>> head, boolean isStacked) {
    List<List<String>> rows = new ArrayList<>(head);
    table
        .rows()
        .forEach(row -> rows.add(columns.stream().map(i -> row.cells().get(i).text()).toList()));
    Iterator<String> aligned =
        align(rows, columns.stream().map(i -> table.headings().get(i).isNumber()).toList())
            .iterator();

    List<String> lines = new ArrayList<>();
    head.forEach(unused -> lines.add(aligned.next()));
    for (Table.Row row : table.rows()) {

      if (isStacked && !row.cells().get(0).text().isEmpty()) {
        lines.addAll(wrap(row.cells().get(0).text(), width));
      }
      lines.add(aligned.next());
    }
    return lines;
  }

  /**
   * Lays out a table with its headings and first column wrapped. If it still does not fit, each
   * row's first cell is printed above the row.
   */
  private List<String> folded(Table table, List<Integer> columns) {
    List<Integer> rest = columns.subList(1, columns.size());
    int room =
        width
            - 2
            - layout(table, rest, head(table, rest), false).stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
    List<Table.Row> rows = new ArrayList<>();
    for (Table.Row row : table.rows()) {
      List<Table.Cell> cells = new ArrayList<>(row.cells());
      for (String line : wrap(cells.get(0).text(), Math.max(room, FIRST_COLUMN_MIN))) {
        cells.set(0, Table.Cell.of(line));
        rows.add(new Table.Row("", List.copyOf(cells)));
        Collections.fill(cells, Table.Cell.of(""));
      }
    }
    List<String> lines =
        layout(new Table("", table.headings(), rows), columns, head(table, columns), false);
    return fits(lines) || rest.isEmpty() ? lines : layout(table, rest, head(table, rest), true);
  }

  private static Table withDetails(Table table) {
    return new Table(
        "",
        table.headings(),
        table.rows().stream()
            .map(row -> row.cells().stream().map(cell -> Table.Cell.of(cell.whole())).toList())
            .map(cells -> new Table.Row("", cells))
            .toList());
  }

  private static List<List<String>> head(Table table, List<Integer> columns) {
    List<List<String>> titles = new ArrayList<>();
    for (int column : columns) {
      String title = table.headings().get(column).title();
      int widest =
          Stream.concat(
                  Stream.of(title.split(" ", -1)),
                  table.rows().stream().map(row -> row.cells().get(column).text()))
              .mapToInt(String::length)
              .max()
              .orElse(0);
      // A heading that lists several settings is wrapped between the settings.
      int room = title.contains(", ") ? Math.max(widest, SETTING_WIDTH) : widest;
      titles.add(
          Stream.of(title.split(", ", -1)).flatMap(part -> wrap(part, room, "").stream()).toList());
    }

    int height = titles.stream().mapToInt(List::size).max().orElse(0);
    return IntStream.range(0, height)
        .mapToObj(
            line -> titles.stream().map(one -> line < one.size() ? one.get(line) : "").toList())
        .toList();
  }

  /** Lines up rows of cells in columns that are two spaces apart. */
  public static List<String> align(List<List<String>> rows, List<Boolean> flushRight) {
    int[] widths = new int[flushRight.size()];
    rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length())));
    List<String> aligned = new ArrayList<>();
    for (List<String> row : rows) {
      StringJoiner line = new StringJoiner("  ");
      for (int i = 0; i < widths.length; i++) {
        String pad = " ".repeat(widths[i] - row.get(i).length());
        line.add(flushRight.get(i) ? pad + row.get(i) : row.get(i) + pad);
      }
      aligned.add(printable(line.toString()).stripTrailing());
    }
    return List.copyOf(aligned);
  }

  private void print(String text) {
    lines.addAll(wrap(text, width));
  }

  /** Breaks a text at spaces; lines after the first are indented. */
  public static List<String> wrap(String text, int width) {
    return wrap(text, width, " ");
  }

  private static List<String> wrap(String text, int width, String indent) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : printable(text).split(" ", -1)) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
        line.append(indent);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }

    lines.add(line.toString());
    return lines;
  }
}
