package io.rvi.bench.internal.stored.meaning;

import java.util.Locale;

/**
 * The observations behind a figure.
 *
 * @param size the number of observations that contributed to the figure
 * @param outOf the number of observations that were attempted; at least {@code size}
 * @param clusters the number of fresh clusters; 0 for a baseline, which has none
 */
public record Sample(Unit unit, long size, long outOf, long clusters) {
  /** What one observation is. Trials on one cluster are not independent. */
  public enum Unit {
    REPETITION,
    TRIAL
  }

  /** Describes the sample, for example {@code 30 trials on 5 clusters}. */
  public String words() {
    return (size == outOf ? "" : size + " of ")
        + count(outOf, unit.name().toLowerCase(Locale.ROOT))
        + (clusters == 0 ? "" : " on " + count(clusters, "cluster"));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
