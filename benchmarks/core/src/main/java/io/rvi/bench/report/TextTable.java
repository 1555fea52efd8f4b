package io.rvi.bench.report;

import io.rvi.bench.render.TextRenderer;
import java.util.ArrayList;
import java.util.List;

/** Lays out cells in left- or right-aligned columns, two spaces apart. */
public final class TextTable {

  /** Where a column's text stands. */
  public enum Align {
    LEFT,
    RIGHT
  }

  private final List<Boolean> flushRight;
  private final List<List<String>> rows = new ArrayList<>();

  public TextTable(List<Align> columns) {
    flushRight = columns.stream().map(Align.RIGHT::equals).toList();
  }

  /**
   * Adds a row.
   *
   * @param cells one per column; control characters become spaces
   * @throws IllegalArgumentException if the number of cells is wrong
   */
  public void add(List<String> cells) {
    if (cells.size() != flushRight.size()) {
      throw new IllegalArgumentException(cells + " for " + flushRight.size() + " columns");
    }
    rows.add(List.copyOf(cells));
  }

  /** The rendered lines, without trailing spaces. */
  public List<String> lines() {
    return TextRenderer.align(rows, flushRight);
  }
}
