package io.rvi.bench.internal.document;

import io.rvi.bench.internal.document.Block.Paragraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Renders blocks as terminal lines, without control characters. A chart shows as its title. */
public final class TextRenderer extends Renderer {
  private final List<String> lines = new ArrayList<>();
  private final int width;

  private TextRenderer(int width) {
    this.width = width;
  }

  /** The lines. Only a long word, or a table with no column left to drop, exceeds the width. */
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
    items.forEach(item -> print("- " + item.text()));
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
    shown.removeIf(column -> headings.get(column).dropOrder() == Table.NOT_IN_TERMINAL);
    List<String> dropped = new ArrayList<>();
    while (layout(table, shown).stream().anyMatch(line -> line.length() > width)) {
      Integer next = Collections.max(shown, Comparator.comparing(i -> headings.get(i).dropOrder()));
      if (headings.get(next).dropOrder() == 0) {
        break;
      }
      shown.remove(next);
      dropped.add(headings.get(next).title());
    }
    lines.addAll(layout(table, shown));
    if (!dropped.isEmpty()) {
      print("Left out for width: " + String.join(", ", dropped) + "; the report has them.");
    }
  }

  private static List<String> layout(Table table, List<Integer> columns) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(columns.stream().map(i -> table.headings().get(i).title()).toList());
    table
        .rows()
        .forEach(row -> rows.add(columns.stream().map(i -> row.cells().get(i).text()).toList()));
    return align(rows, columns.stream().map(i -> table.headings().get(i).isNumber()).toList());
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
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : printable(text).split(" ", -1)) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
        line.append(' ');
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }
}
