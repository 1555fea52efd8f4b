package io.rvi.bench.experiment.internal.marks;

import io.rvi.bench.stats.Mark;
import java.util.List;

/**
 * A mark with its evidence.
 *
 * @param detail for display only; may be empty
 */
public record Warning(Mark mark, String detail) {
  /** A mark without evidence. */
  public Warning(Mark mark) {
    this(mark, "");
  }

  /**
   * Returns the warning as tables store it: the mark's label, followed by a colon and the detail if
   * there is one.
   */
  public String text() {
    return detail.isEmpty() ? mark.label() : mark.label() + ": " + detail;
  }

  /** The warnings as they are printed. */
  public static List<String> texts(List<Warning> warnings) {
    return warnings.stream().map(Warning::text).toList();
  }
}
