package io.rvi.bench.experiment.rate;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RatePlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Latency by offered rate, and the highest sustained rate, over all clusters of a cell. It is
 * derived only from the plan and the findings.
 *
 * @param latencyMaxMs the highest p99 at which a rate counts as sustained
 * @param rows by cell, in the plan's order, then by rate; the rows include every planned rate, even
 *     if it was not offered, and every intermediate rate that was offered
 * @param sustained one for each cell, in the plan's order
 */
public record RateTable(double latencyMaxMs, List<Row> rows, List<Sustained> sustained) {

  public RateTable {
    rows = List.copyOf(rows);
    sustained = List.copyOf(sustained);
  }

  /** Returns the rate table of a run. The run may be incomplete. */
  public static RateTable of(Plan plan, Findings findings) {
    RatePlan rate = plan.rate();
    if (rate == null) {
      return new RateTable(0, List.of(), List.of());
    }
    List<Row> rows = new ArrayList<>();
    List<Sustained> sustained = new ArrayList<>();
    for (Cell cell : rate.cells()) {
      List<RateFinding> found =
          findings.rate().stream().filter(one -> one.cell().equals(cell.name())).toList();
      if (!found.isEmpty()) {
        SweptCell swept = new SweptCell(plan, rate, cell, found, new LoadFigures(plan));
        rows.addAll(swept.rows());
        sustained.add(swept.sustained());
      }
    }
    return new RateTable(rate.latencyMax().toNanos() / 1e6, rows, sustained);
  }

  /**
   * The results of one rate in one cell, over all of the cell's clusters. Times are medians in
   * milliseconds. Latency runs from an append's intended start to its acknowledgement, and covers
   * every intended append.
   *
   * @param rate the offered appends per second
   * @param step whether this rate lies between two planned rates
   * @param trials the number of clusters that were offered this rate
   * @param held the number of clusters that sustained the rate
   * @param missed the number of clusters that did not reach the rate. Clusters that neither
   *     sustained nor missed it exceeded the latency limit.
   * @param achieved the acknowledged appends per second
   * @param p50 the median response time; missing if a cluster missed the rate
   * @param p99 the 99th percentile; missing if a cluster missed the rate or there are too few
   *     appends
   * @param latenessP99 the 99th percentile of how late the sender was
   * @param outcomes the number of appends with each outcome, summed over all clusters
   * @param marks warnings about the conditions
   * @param remark why some clusters were not offered this rate; otherwise empty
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
    /** Copies the collections, and sorts the map by outcome. */
    public Row {
      outcomes = Collections.unmodifiableMap(new TreeMap<>(outcomes));
      marks = List.copyOf(marks);
    }

    /** The number of appends that did not commit. */
    public long failures() {
      return outcomes.entrySet().stream()
          .filter(entry -> entry.getKey() != Outcome.COMMITTED)
          .mapToLong(Map.Entry::getValue)
          .sum();
    }
  }

  /**
   * The highest rate that a cell sustained in every repetition. Each cluster either sustained this
   * rate, or was not offered it and sustained a higher one.
   *
   * @param rate the highest sustained rate. It is missing if no rate was sustained, or if the rate
   *     had too few appends for a p99. It is a lower bound if no higher rate failed.
   * @param next the next higher rate that was tried, which at least one cluster did not sustain
   * @param marks warnings about the conditions of any load
   */
  public record Sustained(String cell, Figure rate, Figure next, List<String> marks) {
    public Sustained {
      marks = List.copyOf(marks);
    }
  }
}
