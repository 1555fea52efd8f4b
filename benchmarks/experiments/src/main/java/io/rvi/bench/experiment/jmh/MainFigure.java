package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.report.EndToEnd;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the figures that a benchmark is designed to measure.
 *
 * @param meaning describes the figure, worded as the start of a sentence
 * @param against the cell that a ratio between backends is relative to; null for other figures
 */
record MainFigure(String name, Kind kind, String meaning, Role role, @Nullable String against) {

  /**
   * The kind of figure. It determines how values are combined, and whether higher or lower is
   * better.
   */
  enum Kind {
    LATENCY,
    /**
     * A tail percentile. A few slow operations decide its value, so warnings on it do not count
     * against the validity of the bundle.
     */
    TAIL,
    RATE,
    OUTAGE,
    /**
     * A count of tolerated failures. The minimum over all trials is reported, because a count is
     * valid only if every trial reached it.
     */
    TOLERANCE,
    TOTAL;

    boolean isBetterIfHigher() {
      return this == RATE || this == TOLERANCE;
    }

    boolean isUnderLoad() {
      return this == LATENCY || this == TAIL || this == RATE;
    }
  }

  static final MainFigure P50 = of("p50", Kind.LATENCY, "Median latency");
  static final MainFigure P99 = of("p99", Kind.TAIL, "p99 latency");
  static final MainFigure BASELINE_P99 =
      ofBaseline("floor.p99", Kind.TAIL, "p99 latency of the baseline");
  static final MainFigure MEAN = of("mean", Kind.LATENCY, "Mean time of an operation");
  static final MainFigure THROUGHPUT = of("throughput", Kind.RATE, "Throughput");
  static final MainFigure RECORDS = of("records", Kind.RATE, "Records read");
  static final MainFigure LOST = of("lost", Kind.TOTAL, "Acknowledged records lost");
  static final MainFigure CRASHES = of("writesResumeAfter", Kind.TOLERANCE, "Crashes survived");

  static final MainFigure DISK_LOSSES =
      of(
          "permanentLoss",
          Kind.TOLERANCE,
          "Disk losses survived by a record on the fewest replicas that acknowledge it");
  static final MainFigure DISK_LOSSES_IN_SYNC =
      of("permanentLossFull", Kind.TOLERANCE, "Disk losses survived by a record on all replicas");

  /** The main figures that single-shot benchmarks report as JMH secondary results. */
  static final List<MainFigure> SECONDARY =
      List.of(
          P50,
          P99,
          of("p99.9", Kind.TAIL, "p99.9 latency"),
          of(EndToEnd.P50, Kind.LATENCY, "Median time until a consumer had a record"),
          of(EndToEnd.P99, Kind.TAIL, "p99 of the time until a consumer had a record"),
          ofBaseline("floor.p50", Kind.LATENCY, "Median latency of the baseline"),
          BASELINE_P99,
          againstBaseline("p50.ratio", Kind.LATENCY, "Median latency relative to the baseline"),
          againstBaseline("p99.ratio", Kind.TAIL, "p99 latency relative to the baseline"),
          of("achieved", Kind.RATE, "Operations completed per second under the open loop"),
          of("failed", Kind.TOTAL, "Operations that failed"),
          of("rate", Kind.RATE, "Appends committed per second with a full pipeline"),
          ofBaseline("floor.rate", Kind.RATE, "Throughput of the baseline"),
          againstBaseline("rate.ratio", Kind.RATE, "Throughput relative to the baseline"),
          CRASHES,
          DISK_LOSSES,
          DISK_LOSSES_IN_SYNC,
          LOST,
          of("duplicated", Kind.TOTAL, "Records stored more than once"),
          of(Labels.REPLACED, Kind.TOTAL, "Attempts that were void before their fault"),
          of("healthyGap", Kind.OUTAGE, "Longest gap in writes without a failure"),
          of("outage", Kind.OUTAGE, "Write stall after the leader crash or other event"),
          of("followerOutage", Kind.OUTAGE, "Write stall after a follower crash"));

  private static MainFigure of(String name, Kind kind, String meaning) {
    return new MainFigure(name, kind, meaning, Role.CLUSTER, null);
  }

  private static MainFigure ofBaseline(String name, Kind kind, String meaning) {
    return new MainFigure(name, kind, meaning, Role.BASELINE, null);
  }

  private static MainFigure againstBaseline(String name, Kind kind, String meaning) {
    return new MainFigure(name, kind, meaning, Role.AGAINST_BASELINE, null);
  }

  static MainFigure against(Cell cell, Cell other) {
    String flush = other.flush() == cell.flush() ? "" : " " + Figures.flush(other.flush());
    String name = Labels.against(cell, other);
    String meaning = "Median latency relative to " + other.backend() + flush;
    return new MainFigure(name, Kind.LATENCY, meaning, Role.CLUSTER, other.name());
  }
}
