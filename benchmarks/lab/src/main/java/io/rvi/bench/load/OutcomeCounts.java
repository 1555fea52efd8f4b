package io.rvi.bench.load;

import java.util.EnumMap;
import java.util.Map;

/**
 * The number of operations with each outcome.
 *
 * @param byOutcome the non-negative counts, with an entry for every outcome
 */
public record OutcomeCounts(Map<Outcome, Long> byOutcome) {
  /** Copies the map and fills absent outcomes with 0. */
  public OutcomeCounts {
    Map<Outcome, Long> all = new EnumMap<>(Outcome.class);
    for (Outcome outcome : Outcome.values()) {
      all.put(outcome, byOutcome.getOrDefault(outcome, 0L));
    }
    byOutcome = Map.copyOf(all);
  }

  /** Returns the number of operations with the given outcome. */
  public long of(Outcome outcome) {
    return byOutcome.getOrDefault(outcome, 0L);
  }

  /** Returns the total number of operations. */
  public long total() {
    return byOutcome.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The number of operations that did not succeed. */
  public long failures() {
    return total() - of(Outcome.COMMITTED);
  }
}
