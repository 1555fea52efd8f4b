package io.rvi.bench.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which cells get a load test and how often, if that differs from the rest of the plan. A separate
 * scope is useful because estimating an interval for a percentile takes more fresh clusters than
 * counting the crashes survived does.
 *
 * @param cells the names of the cells that get a load test
 * @param repetitions the number of fresh clusters per cell, 1 or more
 * @param oneJvm true if the cells' nodes run in the client's JVM while under load; otherwise null
 * @param highRatePerSecond the rate of a second open loop on the same clusters; null for none
 * @param haltsNodes true if crash trials may also run in the client's JVM, where they halt nodes
 *     instead of killing processes; otherwise null
 * @param skipsBaselines true if the loads run without baselines; otherwise null
 * @param onlyLatency true if the nodes' idle CPU time and the baselines under jitter are not
 *     measured, because nothing would report them; otherwise null
 */
public record LoadScope(
    List<String> cells,
    int repetitions,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean oneJvm,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer highRatePerSecond,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean haltsNodes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean skipsBaselines,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean onlyLatency) {

  public LoadScope {
    cells = List.copyOf(cells);
    if (repetitions < 1) {
      throw new IllegalArgumentException("repetitions are 1 or more, not " + repetitions);
    }
  }
}
