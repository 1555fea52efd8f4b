package io.rvi.bench.figure;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.bench.plan.Predictions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures that a design review needs, by backend and replica count. The table serialises to
 * JSON.
 *
 * @param stamp a warning label for the whole table, or an empty string. It is {@code PREVIEW} if
 *     there are too few repetitions for intervals. It is {@code DEGRADED PAIR} with the differences
 *     if the backends differ in settings that could be equal
 * @param notes what a reader must know, one sentence each: topology, load, method, limits
 * @param rows one row per cell, ordered by replica count, backend and flush class
 */
public record DecisionTable(String stamp, List<String> notes, List<Row> rows) {
  /** The stamp of a run with too few repetitions for intervals. */
  public static final String PREVIEW = "PREVIEW";

  /**
   * The label that the table and its rows get if the backends were allowed to differ in a setting.
   */
  public static final String DEGRADED_PAIR = "DEGRADED PAIR";

  public DecisionTable {
    notes = List.copyOf(notes);
    rows = List.copyOf(rows);
  }

  /**
   * The results of one cell.
   *
   * @param cell the cell's name in the plan and the bundle, such as {@code isr-n3-none-1024}
   * @param flush the flush class: none, group or each
   * @param recordBytes payload bytes of a record
   * @param topology where the nodes ran: embedded, processes, hosts or kubernetes
   * @param faults the results of the failure trials
   * @param marks the row's warnings, such as {@code SATURATED}
   */
  public record Row(
      String cell,
      String backend,
      int replicas,
      String flush,
      int recordBytes,
      String topology,
      Load load,
      Faults faults,
      List<String> marks) {
    public Row {
      marks = List.copyOf(marks);
    }
  }

  /**
   * A cell's figures under load, with all replicas up.
   *
   * @param ratePerSecond the target rate of the open loop
   * @param achievedPerSecond the rate of committed operations
   * @param p50 median response time
   * @param p99 99th percentile of the response time
   * @param throughput saturation throughput, pipelined
   * @param baselineP50 the baseline's median response time at the same rate and flush class
   * @param baselineRatio p50 as a multiple of the baseline's
   */
  public record Load(
      double ratePerSecond,
      Figure achievedPerSecond,
      Figure p50,
      Figure p99,
      Figure throughput,
      @JsonProperty("floorP50") Figure baselineP50,
      @JsonProperty("floorRatio") Figure baselineRatio) {}

  /**
   * The failures that a cell survived.
   *
   * @param writesResume W: the number of crashes after which writes resume by themselves
   * @param permanentLoss L: the number of disk losses that a record survives if only the minimum
   *     number of replicas acknowledged it
   * @param lost acked records that could not be read back after all replicas had been restarted
   * @param duplicated records read back more than once
   * @param acked acknowledged records that were checked
   * @param trials the number of crash-and-restart trials
   * @param lostShareMax95 the upper 95% bound on the share of trials that lose records; null if
   *     there were no trials or a record was lost
   * @param outage the time from the last acknowledgement before the leader was killed to the first
   *     one after the kill
   * @param permanentLossFull L_full: the number of disk losses that a record survives if every
   *     replica has it; null if not tested
   */
  public record Faults(
      Tolerance writesResume,
      Tolerance permanentLoss,
      long lost,
      long duplicated,
      long acked,
      int trials,
      @Nullable Double lostShareMax95,
      Figure outage,
      @Nullable Tolerance permanentLossFull) {}

  /**
   * A number of failures survived.
   *
   * @param theory what the protocol promises; {@link Predictions#NO_THEORY} if the backend declares
   *     none
   * @param measured the minimum over all trials; null if the preset does not measure it
   * @param trials the number of trials; 0 if not measured, and in older bundles
   * @param remark such as {@code not measured in this preset}, or how measured and theory differ
   */
  public record Tolerance(int theory, @Nullable Integer measured, int trials, String remark) {
    /** Whether there is a prediction to compare with. */
    public boolean hasTheory() {
      return theory != Predictions.NO_THEORY;
    }

    /** A tolerance that is known only from theory. */
    public static Tolerance notMeasured(int theory, String remark) {
      return new Tolerance(theory, null, 0, remark);
    }

    /** Whether trials were run but could not determine the number. The remark says why. */
    public boolean undecided() {
      return measured == null && trials > 0;
    }

    /** Whether the measurement contradicts theory. */
    public boolean contradicted() {
      return hasTheory() && measured != null && measured != theory;
    }
  }
}
