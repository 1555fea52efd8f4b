package io.rvi.spi;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of records that a replica truncated after an unclean election. A node reports the range
 * by including {@link #field} anywhere in a log message, and the harness compares it with its own
 * count of lost records.
 *
 * @param last the last truncated offset, inclusive
 * @param wasCommitted whether the replica knew that the records were committed; if false, they may
 *     still have been committed
 */
public record TruncatedRecords(long first, long last, boolean wasCommitted) {
  private static final Pattern FIELD =
      Pattern.compile("\\[truncated=(\\d{1,18})\\.\\.(\\d{1,18}) committed=(true|false)]");

  /** The machine-readable form. The log message around it may be worded freely. */
  public String field() {
    return "[truncated=" + first + ".." + last + " committed=" + wasCommitted + "]";
  }

  /** Parses the truncation that a line of a node's log output reports, if any. */
  public static Optional<TruncatedRecords> in(String line) {
    Matcher field = FIELD.matcher(line);
    return field.find()
        ? Optional.of(
            new TruncatedRecords(
                Long.parseLong(field.group(1)),
                Long.parseLong(field.group(2)),
                Boolean.parseBoolean(field.group(3))))
        : Optional.empty();
  }
}
