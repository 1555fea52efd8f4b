package io.rvi.bench.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of checking a history. It distinguishes <em>lost</em> records, which no longer exist
 * or were overwritten, from <em>unavailable</em> records, which could not be read but may come
 * back.
 *
 * @param log the topic and partition
 * @param counts the number of operations of each kind in the history
 * @param violations the number of violations of each kind that occurred
 * @param examples the first few violations of each kind
 * @param unavailable the number of acknowledged records that cannot be shown to be either readable
 *     or lost. If no scan of the running cluster's log finished, a record is counted here when it
 *     is on some replica's disk, or when not every disk could be read
 * @param remarks caveats on this verdict, such as a truncated history or a failed scan
 */
public record Verdict(
    String log,
    Counts counts,
    Map<Violation.Kind, Long> violations,
    List<Violation> examples,
    long unavailable,
    List<String> remarks) {
  public Verdict {
    violations = Map.copyOf(violations);
    examples = List.copyOf(examples);
    remarks = List.copyOf(remarks);
  }

  /**
   * The operation counts of a history.
   *
   * @param committed appends that were acknowledged
   * @param notCommitted appends that failed definitively and must never appear in the log
   * @param unknown appends whose outcome is unknown
   * @param unknownFound appends with an unknown outcome that were found in the log
   * @param reads successful reads
   * @param readsFailed failed reads
   */
  public record Counts(
      long committed,
      long notCommitted,
      long unknown,
      long unknownFound,
      long reads,
      long readsFailed) {}

  /** The overall result. */
  public enum Status {
    /** All guarantees held, as far as a complete history and a full scan of the log can show. */
    SAFE,
    /** At least one guarantee was violated. */
    VIOLATED,
    /** No violation was found, but some acknowledged records could not be read. */
    UNAVAILABLE
  }

  /** Returns the overall result. A violation takes precedence over unavailable records. */
  public Status status() {
    if (!violations.isEmpty()) {
      return Status.VIOLATED;
    }
    return unavailable > 0 ? Status.UNAVAILABLE : Status.SAFE;
  }

  /** Returns the number of acknowledged records that were lost. */
  public long lost() {
    return violations.getOrDefault(Violation.Kind.LOST, 0L);
  }

  /** Formats the verdict as text: the status and counts, then violations, examples and remarks. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        log
            + ": "
            + status()
            + ", "
            + counts.committed()
            + " committed, "
            + counts.notCommitted()
            + " not committed, "
            + counts.unknown()
            + " unknown ("
            + counts.unknownFound()
            + " found), "
            + counts.reads()
            + " reads, lost "
            + lost()
            + ", unavailable "
            + unavailable);
    for (Violation.Kind kind : Violation.Kind.values()) {
      if (violations.containsKey(kind)) {
        lines.add(kind + ": " + violations.get(kind));
        examples.stream()
            .filter(example -> example.kind() == kind)
            .forEach(example -> lines.add("  " + example.text()));
      }
    }
    remarks.forEach(remark -> lines.add("note: " + remark));
    return lines;
  }
}
