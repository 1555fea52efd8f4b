package io.rvi.spi;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records that a replica removed after an unclean election. A node reports them by putting {@link
 * #field} anywhere in a line of its log, and the harness compares them with its own count.
 *
 * @param last inclusive
 * @param wasCommitted whether the replica knew them to be committed; if not, they may have been
 */
public record TruncatedRecords(long first, long last, boolean wasCommitted) {
  private static final Pattern FIELD =
      Pattern.compile("\\[truncated=(\\d{1,18})\\.\\.(\\d{1,18}) committed=(true|false)]");

  /** The fixed form for programs; the sentence around it is free. */
  public String field() {
    return "[truncated=" + first + ".." + last + " committed=" + wasCommitted + "]";
  }

  /** The truncation that a line of a node's log reports, if any. */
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
