package io.rvi.bench.lab;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Picks the lines of a server's log that are most likely to say why it failed. */
final class LogExcerpt {
  /** The line limit: enough lines to show why a server died, and few enough for one message. */
  private static final int LINES_MAX = 4;

  private static final Predicate<String> IS_FRAME =
      Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ .*)").asMatchPredicate();

  /** The first line of a stack trace, or of one of its causes. */
  private static final Predicate<String> IS_EXCEPTION =
      Pattern.compile("^(Caused by: |Exception in thread \".*?\" )?[\\w.$]+(Exception|Error)(:|$)")
          .asPredicate();

  private LogExcerpt() {}

  /**
   * Returns the log's last lines, without stack frames. The last exception is added if it is not
   * among those lines.
   */
  static String of(String log) {
    List<String> all = log.lines().filter(line -> !line.isBlank() && !IS_FRAME.test(line)).toList();
    if (all.isEmpty()) {
      return "its log is empty";
    }
    List<String> last = all.subList(Math.max(0, all.size() - LINES_MAX), all.size());
    // A failing server often logs its shutdown after the exception, which pushes the exception out
    // of the last lines.
    return all.stream()
            .filter(IS_EXCEPTION)
            .reduce((earlier, later) -> later)
            .filter(line -> !last.contains(line))
            .map(line -> "the last exception in its log: " + line + "; ")
            .orElse("")
        + "the end of its log: "
        + String.join(" | ", last);
  }
}
