package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadScope;
import org.jspecify.annotations.Nullable;

/**
 * The results of one repetition of a cell.
 *
 * @param fork repetition, from 0
 * @param load the load test; null if it failed
 * @param crash the crash trial; null if the cell has none or it failed
 * @param loss the disk-loss trial; null if the cell has none or it failed
 * @param failure one line that says why a part is missing; null if none is
 * @param highRateLoad the open loop at {@link LoadScope#highRatePerSecond}; null if the plan has
 *     none or it failed
 */
public record CellFinding(
    String cell,
    int fork,
    @Nullable LoadFinding load,
    @Nullable CrashFinding crash,
    @Nullable LossFinding loss,
    @Nullable String failure,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LoadFinding highRateLoad) {
  /** A finding without a load at a high rate. */
  public CellFinding(
      String cell,
      int fork,
      @Nullable LoadFinding load,
      @Nullable CrashFinding crash,
      @Nullable LossFinding loss,
      @Nullable String failure) {
    this(cell, fork, load, crash, loss, failure, null);
  }

  /** Returns the load at a level, or null if this repetition has none. */
  public @Nullable LoadFinding load(LoadLevel level) {
    return level == LoadLevel.BASE ? load : highRateLoad;
  }

  /** A finding of a repetition that ran only loads. */
  public static CellFinding ofLoads(
      String cell,
      int fork,
      @Nullable LoadFinding load,
      @Nullable LoadFinding highRateLoad,
      @Nullable String failure) {
    return new CellFinding(cell, fork, load, null, null, failure, highRateLoad);
  }
}
