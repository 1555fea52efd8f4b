package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.bench.plan.Step;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The results of a rate sweep on one cluster.
 *
 * @param fork the index of the cluster, from 0
 * @param offeredRates the rates in the order in which they were offered
 * @param failure why rates are missing; null if the sweep finished
 */
public record RateFinding(
    String cell,
    int fork,
    @JsonProperty("rungs") List<OfferedRate> offeredRates,
    @Nullable String failure) {
  public RateFinding {
    offeredRates = List.copyOf(offeredRates);
  }

  /**
   * The results at one offered rate.
   *
   * @param rate the offered appends per second
   * @param step whether the rate is a bisection step between two earlier rates, rather than one of
   *     the planned rates
   * @param load the results, which include no throughput test
   */
  public record OfferedRate(int rate, boolean step, LoadFinding load) {
    /** The prefix of a rate's raw files. */
    public static String raw(int rate) {
      return "rung-" + rate;
    }
  }

  /** Returns the directory of this sweep's raw files, with a trailing slash. */
  public String raw() {
    return String.format(Locale.ROOT, "raw/%s/f%02d/", Step.RateStep.name(cell), fork);
  }
}
