package io.rvi.bench.bundle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows as RFC 4180 CSV with a header line. Null becomes an empty field, and a {@code Double}
 * has three decimals in every locale. Text is escaped so that a spreadsheet never interprets it as
 * a formula.
 */
public final class Csv<R> {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
  private static final Pattern FORMULA = Pattern.compile("[=+\\-@\\t]");
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[,\"\\r\\n]");

  private final Map<String, Field<R>> columns = new LinkedHashMap<>();

  /** Reads one value of a row. */
  public interface Field<R> {
    /** The value, or null if the row has none. */
    @Nullable Object of(R row);
  }

  /** Appends a column. */
  public Csv<R> column(String name, Field<R> field) {
    if (columns.putIfAbsent(name, field) != null) {
      throw new IllegalArgumentException("two CSV columns are named " + name);
    }
    return this;
  }

  /** Returns the text of the whole CSV file for these rows. */
  public String text(List<R> rows) {
    StringBuilder text = new StringBuilder(String.join(",", columns.keySet())).append("\r\n");
    for (R row : rows) {
      StringJoiner line = new StringJoiner(",", "", "\r\n");
      columns.values().forEach(field -> line.add(format(field.of(row))));
      text.append(line);
    }
    return text.toString();
  }

  private static String format(@Nullable Object value) {
    String text =
        value instanceof Double number
            ? String.format(Locale.ROOT, "%.3f", number)
            : Objects.toString(value, "");
    return NUMBER.matcher(text).matches() ? text : quoted(text);
  }

  /**
   * Formats a text field. It is quoted if necessary, and gets a leading apostrophe if it looks like
   * a formula.
   */
  public static String quoted(String text) {
    String safe = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
    return NEEDS_QUOTES.matcher(safe).find() ? "\"" + safe.replace("\"", "\"\"") + "\"" : safe;
  }
}
