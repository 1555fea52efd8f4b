package io.rvi.bench.internal.tools.attach.report;

import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.internal.figures.RunData;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was recorded of one existing cluster.
 *
 * @param loads one for each repetition of the latency measurement
 * @param throttled whether a quota delayed the load at its first rate, which ended it
 * @param records the read-back of each topic
 * @param failure why the run ended early; null if this cluster was not the cause
 * @param idle the brokers that led no partition in at least one repetition or in the sweep; null
 *     before version 4
 */
public record TargetFindings(
    List<LoadFinding> loads,
    boolean throttled,
    List<Rung> sweep,
    List<Disturbance> disturbances,
    List<LoadFinding.Records> records,
    @Nullable String failure,
    @Nullable List<Integer> idle) {
  /** The name of a latency repetition's file of operations, without its extension. */
  public static final String LOAD = "latency";

  /** The extension of a file of operations. */
  public static final String OPERATIONS = ".csv.gz";

  /**
   * One rate of the sweep.
   *
   * @param load null if it was stopped early, because of a quota or else a growing backlog
   */
  public record Rung(int rate, boolean throttled, @Nullable LoadFinding load) {
    /** The name of its file of operations, without its extension. */
    public static String file(int rate) {
      return "rung-" + rate;
    }
  }

  /** The path below {@code raw/} of a file of one repetition or trial. */
  public static String path(String target, int number, String name) {
    return RunData.place(target, number) + name;
  }
}
