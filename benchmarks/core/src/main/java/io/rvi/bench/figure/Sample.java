package io.rvi.bench.figure;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The observations behind a figure.
 *
 * @param size the number of observations that contributed to the figure
 * @param outOf the number of observations that were attempted; at least {@code size}
 * @param clusters the number of fresh clusters; 0 for a baseline, which has none
 */
public record Sample(Unit unit, long size, long outOf, long clusters) {
  /** What one observation is. Trials, periods or turns on one cluster are not independent. */
  public enum Unit {
    REPETITION("repetition"),
    TRIAL("trial"),
    /** A part of the time for which a load was measured. */
    PERIOD("period"),
    /** One of the short times for which a design had the machine to itself. */
    TURN("time window");

    private final String noun;

    Unit(String noun) {
      this.noun = noun;
    }

    /** Whether several of these together are one load on one cluster. */
    public boolean isPartOfLoad() {
      return this == PERIOD || this == TURN;
    }
  }

  /** Describes the sample, for example {@code 30 trials on 5 clusters}. */
  public String words() {
    return (size == outOf ? "" : size + " of ")
        + count(outOf, unit.noun)
        + (clusters == 0 ? "" : " on " + count(clusters, "cluster"));
  }

  /** Describes several samples, for example {@code 2 or 3 trials on as many clusters}. */
  public static String words(List<Sample> samples) {
    List<Sample> sorted =
        samples.stream().distinct().sorted(Comparator.comparingLong(Sample::size)).toList();
    Predicate<Sample> hasOwnClusters =
        one -> one.equals(new Sample(sorted.get(0).unit, one.size, one.size, one.size));
    if (sorted.size() > 1 && sorted.stream().allMatch(hasOwnClusters)) {
      return sorted.stream().map(one -> Long.toString(one.size)).collect(Collectors.joining(" or "))
          + (" " + sorted.get(0).unit.noun + "s on as many clusters");
    }
    if (sorted.size() > 1
        && sorted.stream()
            .allMatch(one -> one.unit == Unit.TURN && one.clusters == sorted.get(0).clusters)) {
      return sorted.get(0).size + " to " + sorted.get(sorted.size() - 1).words();
    }
    return sorted.stream().map(one -> one.words()).collect(Collectors.joining(" or "));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
