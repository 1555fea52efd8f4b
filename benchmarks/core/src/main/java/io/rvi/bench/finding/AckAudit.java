package io.rvi.bench.finding;

import io.rvi.bench.history.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The checker's findings on a trial's history. The full history is kept as a raw file.
 *
 * @param lost acknowledged records that are gone
 * @param unavailable acknowledged records that were unreadable when the trial ended
 * @param duplicated records that are in the log more than once
 * @param unknownFound appends with an unknown outcome that are in the log, where each may appear
 *     once
 * @param violations the number of violations of each kind, by the checker's name for it
 * @param lines the checker's verdict in words
 * @param lastFault null in bundles older than rules version 5
 */
public record AckAudit(
    long acked,
    long lost,
    long unavailable,
    long duplicated,
    long unknownFound,
    Map<String, Long> violations,
    List<String> lines,
    @Nullable LastFault lastFault) {
  /**
   * The time at which a trial's last fault began, on the history's clock, and the number of records
   * acknowledged before it.
   */
  public record LastFault(long atNs, long ackedBefore) {}

  /** Creates an audit without the time of the last fault. */
  public AckAudit(
      long acked,
      long lost,
      long unavailable,
      long duplicated,
      long unknownFound,
      Map<String, Long> violations,
      List<String> lines) {
    this(acked, lost, unavailable, duplicated, unknownFound, violations, lines, null);
  }

  public AckAudit {
    violations = Map.copyOf(violations);
    lines = List.copyOf(lines);
  }

  /** Summarises the checker's verdict. */
  public static AckAudit of(Verdict verdict) {
    Map<String, Long> violations = new TreeMap<>();
    verdict.violations().forEach((kind, count) -> violations.put(kind.name(), count));
    return new AckAudit(
        verdict.counts().committed(),
        verdict.lost(),
        verdict.unavailable(),
        violations.getOrDefault("DUPLICATED", 0L),
        verdict.counts().unknownFound(),
        violations,
        verdict.lines());
  }

  /**
   * Returns the N in "0 of N lost": the records acknowledged before the last fault, or all
   * acknowledged records if the time of that fault is unknown. Records acknowledged later can be
   * lost too, so the result is raised to {@link #lost} if necessary.
   */
  public long atRisk() {
    return lastFault == null ? acked : Math.max(lastFault.ackedBefore(), lost);
  }

  /** Whether the history shows no violation and no unavailable record. */
  public boolean clean() {
    return violations.isEmpty() && unavailable == 0;
  }
}
