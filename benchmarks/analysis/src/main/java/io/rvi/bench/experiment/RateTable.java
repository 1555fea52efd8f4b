package io.rvi.bench.experiment;

import io.rvi.bench.internal.experiments.rate.analysis.RateTables;
import io.rvi.bench.load.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Latency against offered rate, and the highest rate sustained, over all clusters of a cell.
 * Follows from plan and findings alone.
 *
 * @param latencyMaxMs the p99 that a sustained rate may have, at the most
 * @param rows by cell, in the plan's order, then by rate: each of the ladder, offered or not, and
 *     each that was offered in between
 * @param sustained one for each cell, in the plan's order
 */
public record RateTable(double latencyMaxMs, List<Row> rows, List<Sustained> sustained) {

  public RateTable {
    rows = List.copyOf(rows);
    sustained = List.copyOf(sustained);
  }

  /**
   * One rate in one cell, over its clusters. Times are medians in milliseconds, from the intended
   * start of an append to its acknowledgement, over every intended append.
   *
   * @param cell the cell's name
   * @param rate appends a second, offered
   * @param step whether it is between rates of the ladder
   * @param trials clusters that it was offered to
   * @param held of these, those that sustained it
   * @param missed of these, those that missed the rate; what is left was above the bound
   * @param achieved appends a second that were acknowledged
   * @param p50 of the response time; none where a cluster missed the rate
   * @param p99 likewise, and none where the appends do not carry it
   * @param latenessP99 how late the sender was
   * @param outcomes appends by outcome, of all clusters
   * @param marks what went on besides
   * @param remark why it was not offered everywhere; empty where it was
   */
  public record Row(
      String cell,
      int rate,
      boolean step,
      int trials,
      int held,
      int missed,
      Figure achieved,
      Figure p50,
      Figure p99,
      Figure p999,
      Figure latenessP99,
      Map<Outcome, Long> outcomes,
      List<String> marks,
      String remark) {
    /** Copies the collections, the map in the order of the outcomes. */
    public Row {
      outcomes = Collections.unmodifiableMap(new TreeMap<>(outcomes));
      marks = List.copyOf(marks);
    }

    /** Appends without success. */
    public long failures() {
      return outcomes.entrySet().stream()
          .filter(entry -> entry.getKey() != Outcome.COMMITTED)
          .mapToLong(Map.Entry::getValue)
          .sum();
    }
  }

  /**
   * The highest rate that a cell sustained, in every repetition: each cluster that was offered it
   * held it, and the others, whose steps were elsewhere, held a higher one.
   *
   * @param cell the cell's name
   * @param rate it; none where there is none, or the appends at it do not carry the p99 that was to
   *     be bounded; at least so high where no higher one failed
   * @param next the next higher rate that was tried, which a cluster did not hold
   * @param marks what went on besides, over all loads
   */
  public record Sustained(String cell, Figure rate, Figure next, List<String> marks) {
    public Sustained {
      marks = List.copyOf(marks);
    }
  }

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static RateTable of(Plan plan, Findings findings) {
    return RateTables.of(plan, findings);
  }
}
