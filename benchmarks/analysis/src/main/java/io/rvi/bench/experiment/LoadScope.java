package io.rvi.bench.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which cells have a part under load, and how often, where that is not as often as all else: an
 * interval of a percentile needs more fresh clusters than a count of crashes.
 *
 * @param cells their names
 * @param repetitions fresh clusters of each under load, 1 or more
 * @param oneJvm true if their nodes run in the client's JVM while under load; otherwise null
 * @param highRatePerSecond the rate of a second open loop on the same clusters; null for none
 */
public record LoadScope(
    List<String> cells,
    int repetitions,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean oneJvm,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer highRatePerSecond) {
  /** At the plan's rate alone. */
  public LoadScope(List<String> cells, int repetitions, @Nullable Boolean oneJvm) {
    this(cells, repetitions, oneJvm, null);
  }

  /** With each cell's own topology. */
  public LoadScope(List<String> cells, int repetitions) {
    this(cells, repetitions, null);
  }

  public LoadScope {
    cells = List.copyOf(cells);
    if (repetitions < 1) {
      throw new IllegalArgumentException("repetitions are 1 or more, not " + repetitions);
    }
  }
}
