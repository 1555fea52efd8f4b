package io.rvi.bench.stats;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A warning on a figure or a cell. Names and labels are stored in bundles and must not change.
 * Constants are in display order.
 */
public enum Mark {
  /** The warm-up did not reach a steady state, or latency had a trend during the measurement. */
  NOT_STEADY('n'),
  /** The load generator's own lateness accounts for more than 10% of a percentile's value. */
  SENDER_LATE('l'),
  /** The CPUs were nearly saturated, so latency includes waiting for a CPU. */
  CPU_STARVED('c'),
  /** The load generator's thread used too much CPU time. */
  SENDER_BUSY('b'),
  /** The leader changed during the measurement. */
  LEADER_MOVED('m'),
  /** A leader change cannot be ruled out. */
  LEADER_NOT_SEEN('u'),
  /** A JVM was paused for long enough to affect the figure. */
  JVM_PAUSES('p'),
  /** The offered rate was not reached. */
  SATURATED('s'),
  /** Links were delayed on request. This is a test condition, not a defect. */
  LINKS_DELAYED('d'),
  /**
   * The compared backends were allowed to use different values for a setting that they have in
   * common.
   */
  DEGRADED_PAIR('g'),
  /** All nodes shared the client's JVM. */
  ONE_JVM('j'),
  /** The cell was planned but has no result. */
  NOT_RUN('r'),
  /** A repetition failed. */
  FAILED('f'),
  /** A crash trial violated a guarantee, or a load lost an acknowledged record. */
  PROMISE_BROKEN('x'),
  /** A disk-loss trial violated a guarantee. */
  PROMISE_BROKEN_BY_LOSSES('y'),
  /** A replica dropped out during the measurement, so the figure partly reflects fewer replicas. */
  REPLICA_DROPPED('o'),
  /** Acknowledged records could not be read back in time, so a loss cannot be ruled out. */
  NOT_READ_BACK('v'),
  /**
   * A tail percentile is determined by only one or two short periods of the load, so it describes
   * an isolated incident.
   */
  FEW_SLICES('w'),
  /**
   * Each rate of a sweep was offered so briefly that a single pause can decide whether the rate was
   * sustained.
   */
  SHORT_STEPS('t'),
  /** An existing cluster throttled the client, so the figure describes its quota. */
  QUOTA('q'),
  /** An acknowledgement guarantees more on one of two compared clusters than on the other. */
  UNEQUAL_DURABILITY('e'),
  /** It is unknown whether acknowledgements give the same guarantee on two compared clusters. */
  UNKNOWN_DURABILITY('k'),
  /** The producers of two compared clusters had different settings. */
  UNEQUAL_CLIENTS('i');

  private final char letter;

  Mark(char letter) {
    this.letter = letter;
  }

  /** Returns the display label, such as {@code NOT STEADY}. */
  public String label() {
    return name().replace('_', ' ');
  }

  /**
   * Returns the marks of a figure that is computed from two other figures, without duplicates and
   * in display order.
   */
  public static List<Mark> union(Collection<Mark> first, Collection<Mark> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().sorted().toList();
  }

  /**
   * Returns the marks of a median over repetitions, which are the marks that at least half of the
   * repetitions have. Rarer marks are dropped, because a minority of marked repetitions cannot move
   * the median outside the range of the unmarked ones. {@link #REPLICA_DROPPED} and {@link
   * #NOT_READ_BACK} cast doubt on the measurement itself, so they apply if any repetition has them.
   */
  public static List<Mark> ofMedian(List<List<Mark>> repetitions) {
    return repetitions.stream()
        .flatMap(List::stream)
        .distinct()
        .filter(
            mark ->
                mark == REPLICA_DROPPED
                    || mark == NOT_READ_BACK
                    || 2 * repetitions.stream().filter(one -> one.contains(mark)).count()
                        >= repetitions.size())
        .sorted()
        .toList();
  }

  /**
   * Returns the marks of a percentile that is pooled over repetitions. They are those of a median,
   * plus {@link #CPU_STARVED} if any repetition has it, because one starved repetition can account
   * for the whole tail of the pooled times.
   */
  public static List<Mark> ofPooled(List<List<Mark>> repetitions) {
    boolean isStarved = repetitions.stream().anyMatch(one -> one.contains(CPU_STARVED));
    return union(ofMedian(repetitions), isStarved ? List.of(CPU_STARVED) : List.of());
  }

  /**
   * Returns the text to print after a value: a space and the labels of the marks in brackets.
   * Returns an empty string if there are no marks.
   */
  public static String suffix(Collection<Mark> marks) {
    return marks.isEmpty()
        ? ""
        : marks.stream().map(Mark::label).collect(Collectors.joining(", ", " [", "]"));
  }

  /** Like {@link #suffix} with one letter per mark, for tables that print a {@link #legend}. */
  public static String letters(Collection<Mark> marks) {
    return marks.isEmpty()
        ? ""
        : marks.stream()
            .map(mark -> String.valueOf(mark.letter))
            .collect(Collectors.joining("", " [", "]"));
  }

  /** Returns one line that explains the letters of these marks, or empty if there are no marks. */
  public static Optional<String> legend(Stream<Mark> marks) {
    return marks
        .distinct()
        .sorted()
        .map(mark -> "[" + mark.letter + "] " + mark.label())
        .reduce((left, right) -> left + ", " + right);
  }
}
