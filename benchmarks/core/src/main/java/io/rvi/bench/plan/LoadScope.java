package io.rvi.bench.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which cells get a load test and how often, if that differs from the rest of the plan. A separate
 * scope is useful because estimating an interval for a percentile takes more fresh clusters than
 * counting the crashes survived does.
 *
 * @param cells the names of the cells that get a load test
 * @param repetitions the number of fresh clusters per cell, 1 or more
 * @param oneJvm true if the cells' nodes run in the client's JVM while under load
 * @param highRatePerSecond the rate of a second open loop on the same clusters; null for none
 * @param haltsNodes true if crash trials may also run in the client's JVM, where they halt nodes
 *     instead of killing processes; otherwise null
 * @param skipsBaselines true if the loads run without baselines; otherwise null
 * @param onlyLatency true if the nodes' idle CPU time and the baselines under jitter are not
 *     measured, because nothing would report them; otherwise null
 * @param untilDecided the further turns of loads whose p99 is undecided; null for none
 * @param checksRate true if the trial ends after its warm-up, should the machine be unable to carry
 *     the rate; otherwise null
 */
public record LoadScope(
    List<String> cells,
    int repetitions,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean oneJvm,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer highRatePerSecond,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean haltsNodes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean skipsBaselines,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean onlyLatency,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UntilDecided untilDecided,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean checksRate) {

  /**
   * Lets the loads of a repetition go on after their planned rounds.
   *
   * @param limit the p99 that each load must be known to meet or to miss
   * @param extraTime the most measured time that all loads together get for that
   */
  public record UntilDecided(Duration limit, Duration extraTime) {}

  public LoadScope {
    cells = List.copyOf(cells);
    if (repetitions < 1) {
      throw new IllegalArgumentException("repetitions are 1 or more, not " + repetitions);
    }
  }

  /** Starts a scope that has no options. */
  public static Builder builder(List<String> cells, int repetitions) {
    return new Builder(cells, repetitions);
  }

  /** Sets the options of a scope by name. An option that is not set is not stored. */
  public static final class Builder {
    private final List<String> cells;
    private final int repetitions;
    private @Nullable Boolean oneJvm;
    private @Nullable Integer highRatePerSecond;
    private @Nullable Boolean haltsNodes;
    private @Nullable Boolean skipsBaselines;
    private @Nullable Boolean onlyLatency;
    private @Nullable UntilDecided untilDecided;
    private @Nullable Boolean checksRate;

    private Builder(List<String> cells, int repetitions) {
      this.cells = cells;
      this.repetitions = repetitions;
    }

    public Builder oneJvm(boolean value) {
      oneJvm = value;
      return this;
    }

    public Builder highRatePerSecond(int value) {
      highRatePerSecond = value;
      return this;
    }

    public Builder haltsNodes() {
      haltsNodes = true;
      return this;
    }

    public Builder skipsBaselines() {
      skipsBaselines = true;
      return this;
    }

    public Builder onlyLatency() {
      onlyLatency = true;
      return this;
    }

    public Builder untilDecided(UntilDecided value) {
      untilDecided = value;
      return this;
    }

    public Builder checksRate() {
      checksRate = true;
      return this;
    }

    /** Returns the scope. */
    public LoadScope build() {
      return new LoadScope(
          cells,
          repetitions,
          oneJvm,
          highRatePerSecond,
          haltsNodes,
          skipsBaselines,
          onlyLatency,
          untilDecided,
          checksRate);
    }
  }
}
