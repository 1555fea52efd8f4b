package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import java.util.List;

/** A table whose cells carry the ids of their figures. The caption may be empty. */
public record Table(String caption, List<Heading> headings, List<Row> rows) implements Block {

  /** A column heading. Wide columns are omitted in a terminal. */
  public record Heading(String title, boolean isNumber, boolean isWide) {
    public static Heading text(String title) {
      return new Heading(title, false, false);
    }

    public static Heading number(String title) {
      return new Heading(title, true, false);
    }

    public static Heading wideText(String title) {
      return new Heading(title, false, true);
    }
  }

  /**
   * One row.
   *
   * @param anchor the id of the figure that the row describes, which is the target of links to the
   *     row; may be empty
   */
  public record Row(String anchor, List<Cell> cells) {}

  /**
   * One cell.
   *
   * @param ids the figure ids of the numbers in the text, in their order
   * @param detail a second line, such as an interval; may be empty. Narrow terminals omit it
   */
  public record Cell(String text, List<FigureId> ids, String detail) {
    /** The text and the detail on one line. */
    String whole() {
      return detail.isEmpty() ? text : text + " (" + detail + ")";
    }

    /** A cell without a second line. */
    public static Cell of(String text, FigureId... ids) {
      return new Cell(text, List.of(ids), "");
    }
  }

  /** Lists figures in full precision, one per row. */
  public static Table ofFigures(String caption, List<CitedFigure> figures) {
    List<Heading> headings =
        List.of(
            Heading.text("id"),
            Heading.number("value"),
            Heading.text("interval"),
            Heading.number("n"),
            Heading.text("note"));
    return new Table(caption, headings, figures.stream().map(Table::row).toList());
  }

  private static Row row(CitedFigure figure) {
    String id = figure.id().toString();
    List<Cell> cells =
        List.of(
            Cell.of(id),
            Cell.of(figure.text(), figure.id()),
            Cell.of(figure.intervalText()),
            Cell.of(Integer.toString(figure.forks())),
            Cell.of(figure.note()));
    return new Row(id, cells);
  }
}
