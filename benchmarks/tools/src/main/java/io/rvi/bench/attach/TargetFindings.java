package io.rvi.bench.attach;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.finding.LoadFinding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recorded results of one existing cluster.
 *
 * @param loads one finding for each repetition of the latency measurement
 * @param throttled whether a quota throttled the latency measurement and thereby ended it
 * @param records for each topic, the result of reading its records back
 * @param failure why the run ended early; null if this cluster was not the cause
 * @param idle the brokers that led no partition in at least one repetition or in the sweep; null
 *     before format version 4
 */
record TargetFindings(
    List<LoadFinding> loads,
    boolean throttled,
    List<OfferedRate> sweep,
    List<Disturbance> disturbances,
    List<LoadFinding.Records> records,
    @Nullable String failure,
    @Nullable List<Integer> idle) {
  /** The name, without extension, of the operations file of each latency repetition. */
  public static final String LOAD = "latency";

  /** The extension of a file of operations. */
  public static final String OPERATIONS = ".csv.gz";

  /**
   * One rate of the sweep.
   *
   * @param load the result, or null if a quota or a growing backlog stopped the load early
   */
  public record OfferedRate(int rate, boolean throttled, @Nullable LoadFinding load) {
    /** Returns the name of the operations file for a rate, without its extension. */
    public static String file(int rate) {
      return "rung-" + rate;
    }
  }

  /**
   * Returns the path, relative to {@code raw/}, of a file that belongs to one repetition or trial.
   */
  public static String path(String target, int number, String name) {
    return RunData.place(target, number) + name;
  }
}
