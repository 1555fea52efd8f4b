package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.documents.render.TextRenderer;
import java.util.ArrayList;
import java.util.List;

/** Lines up cells in columns, set flush left or right, two spaces apart. */
public final class TextTable {

  private final List<Boolean> flushRight;
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * A table without rows.
   *
   * @param flushRight for each column, whether its cells stand at the right
   */
  public TextTable(List<Boolean> flushRight) {
    this.flushRight = List.copyOf(flushRight);
  }

  /**
   * Adds a row.
   *
   * @param cells as many as there are columns; control characters become spaces
   * @throws IllegalArgumentException for another number of cells
   */
  public void add(List<String> cells) {
    if (cells.size() != flushRight.size()) {
      throw new IllegalArgumentException(cells + " for " + flushRight.size() + " columns");
    }
    rows.add(List.copyOf(cells));
  }

  /** The lines, without spaces at their ends. */
  public List<String> lines() {
    return TextRenderer.align(rows, flushRight);
  }
}
