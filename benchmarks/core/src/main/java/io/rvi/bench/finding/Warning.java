package io.rvi.bench.finding;

import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.stream.Stream;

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

  /** Returns the distinct marks of stored {@link #texts}. A mark's label never changes. */
  public static List<Mark> marks(List<String> texts) {
    return texts.stream()
        .flatMap(
            text ->
                Stream.of(Mark.values()).filter(mark -> text.split(":", 2)[0].equals(mark.label())))
        .distinct()
        .toList();
  }
}
