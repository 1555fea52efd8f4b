package io.rvi.bench.report;

import io.rvi.bench.internal.documents.Columns;
import io.rvi.bench.internal.documents.render.Block.Items;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.documents.render.Table;
import io.rvi.bench.internal.documents.render.TextRenderer;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of text that every format of the report shows in addition to the decision table.
 *
 * @param finding the table's conclusion, in one sentence
 * @param header the column titles
 * @param rows the rows, each with one cell per column
 * @param narrow the indexes of the columns that a terminal shows, from 0
 * @param notes the notes below the table, one sentence or verdict each
 * @param ids the figure id of each cell, or an empty string for a cell that is not a figure; an
 *     empty list if the table has no figures
 */
public record SideTable(
    String title,
    String finding,
    List<String> header,
    List<List<String>> rows,
    List<Integer> narrow,
    List<String> notes,
    List<List<String>> ids) {
  /** Copies the lists and checks their lengths. */
  public SideTable {
    ids = ids.stream().map(List::copyOf).toList();
    header = List.copyOf(header);
    rows = rows.stream().map(List::copyOf).toList();
    narrow = List.copyOf(narrow);
    notes = List.copyOf(notes);
    for (List<String> row : rows) {
      if (row.size() != header.size()) {
        throw new IllegalArgumentException(row + " for the columns " + header);
      }
    }
  }

  /**
   * Renders the table as lines for a terminal.
   *
   * @param width the column at which the notes are wrapped
   */
  public List<String> text(int width) {
    Columns<List<String>> columns = new Columns<>();
    narrow.forEach(i -> columns.show(header.get(i), row -> row.get(i)));
    return TextRenderer.render(List.of(columns.section(title, finding, rows, notes)), width);
  }

  Section section() {
    List<Table.Heading> headings = new ArrayList<>();
    for (int i : IntStream.range(0, header.size()).toArray()) {
      boolean isNumber = ids.stream().anyMatch(row -> !row.get(i).isEmpty());

      headings.add(new Table.Heading(header.get(i), isNumber, false));
    }
    List<Table.Row> lines = IntStream.range(0, rows.size()).mapToObj(this::line).toList();
    return Section.of(title, new Table(finding, headings, lines), Items.of(notes));
  }

  private Table.Row line(int row) {
    List<Table.Cell> cells = new ArrayList<>();
    for (String text : rows.get(row)) {
      String id = ids.isEmpty() ? "" : ids.get(row).get(cells.size());
      cells.add(id.isEmpty() ? Table.Cell.of(text) : Table.Cell.of(text, FigureId.parse(id)));
    }
    return new Table.Row("", cells);
  }

  /** Returns the tables that these sections contain. */
  static List<SideTable> of(List<Section> sections) {
    return sections.stream()
        .flatMap(section -> blocks(section, Table.class).map(table -> of(section, table)))
        .toList();
  }

  private static SideTable of(Section section, Table table) {
    List<Table.Heading> headings = table.headings();
    List<List<String>> ids =
        cells(table, cell -> cell.ids().isEmpty() ? "" : cell.ids().get(0).toString());
    return new SideTable(
        section.title(),
        table.caption(),
        headings.stream().map(Table.Heading::title).toList(),
        cells(table, Table.Cell::text),
        IntStream.range(0, headings.size()).filter(i -> !headings.get(i).isWide()).boxed().toList(),
        blocks(section, Items.class)
            .flatMap(list -> list.items().stream())
            .map(Sentence::text)
            .toList(),
        headings.stream().anyMatch(Table.Heading::isNumber) ? ids : List.of());
  }

  private static <T> Stream<T> blocks(Section section, Class<T> kind) {
    return section.blocks().stream().filter(kind::isInstance).map(kind::cast);
  }

  private static List<List<String>> cells(Table table, Function<Table.Cell, String> part) {
    return table.rows().stream().map(row -> row.cells().stream().map(part).toList()).toList();
  }
}
