package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.bench.load.SlowestTimes;
import org.jspecify.annotations.Nullable;

/**
 * The results of one repetition of a baseline.
 *
 * @param baseline the baseline's name, followed by {@code -delayed}, {@code -jitter} or a slowdown
 *     if one was applied. Delays and slowdowns never apply to the closed loop
 * @param fork repetition, from 0
 * @param closedP50Ns the median with one operation at a time
 * @param closedP99Ns the 99th percentile with one operation at a time
 * @param pacedP50Ns median response time of an open loop at the cells' rate
 * @param operations the number of operations timed in the closed loop
 * @param failure why the measurement failed, in which case the values are 0; otherwise null
 * @param pacedP99Ns 99th percentile of the open loop; null in older bundles
 * @param pacedOperations the number of operations timed in the open loop; null in older bundles,
 *     whose baseline had only one append in flight
 * @param slices the slices in which the baseline was interleaved with other loads; null if it ran
 *     alone
 * @param slowest the slowest times, which are used to pool a p99 over repetitions. It is null if
 *     this repetition has enough operations for its own p99, if the baseline ran alone, and in
 *     bundles older than rules version 15 (see {@code Plan.RULES})
 */
public record BaselineFinding(
    @JsonProperty("floor") String baseline,
    int fork,
    long closedP50Ns,
    long closedP99Ns,
    long pacedP50Ns,
    long operations,
    @Nullable String failure,
    @Nullable Long pacedP99Ns,
    @Nullable Long pacedOperations,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Slices slices,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SlowestTimes slowest) {

  /** A finding without its slowest times. */
  public BaselineFinding(
      String baseline,
      int fork,
      long closedP50Ns,
      long closedP99Ns,
      long pacedP50Ns,
      long operations,
      @Nullable String failure,
      @Nullable Long pacedP99Ns,
      @Nullable Long pacedOperations,
      @Nullable Slices slices) {
    this(
        baseline,
        fork,
        closedP50Ns,
        closedP99Ns,
        pacedP50Ns,
        operations,
        failure,
        pacedP99Ns,
        pacedOperations,
        slices,
        null);
  }

  /** A finding of a baseline that ran alone. */
  public BaselineFinding(
      String baseline,
      int fork,
      long closedP50Ns,
      long closedP99Ns,
      long pacedP50Ns,
      long operations,
      @Nullable String failure,
      @Nullable Long pacedP99Ns,
      @Nullable Long pacedOperations) {
    this(
        baseline,
        fork,
        closedP50Ns,
        closedP99Ns,
        pacedP50Ns,
        operations,
        failure,
        pacedP99Ns,
        pacedOperations,
        null);
  }
}
