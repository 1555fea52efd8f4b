package io.rvi.bench.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a run or a JMH command is going to execute, with the time and the space that it needs. The
 * estimate, the checks of heap and disk, and the progress line all read it.
 *
 * @param <T> what is executed: a {@link Trial} of a run, or the combination that a fork measures
 * @param atOwnRates the clusters whose loads an experiment plans for the whole run
 * @param sharesClasses whether a class data sharing archive is first built for the servers
 * @param nodeHeapBytes the heap of a node that has its own JVM
 */
public record Agenda<T>(
    List<Item<T>> items,
    List<PlannedClusters> atOwnRates,
    boolean sharesClasses,
    long nodeHeapBytes) {

  /** The seconds that it takes to build the class data sharing archive. */
  public static final double REHEARSAL_S = 15;

  /**
   * A planned trial that is executed {@code count} times.
   *
   * @param each how long one execution takes on two idle cores
   * @param weight the duration by which the progress line weights one execution
   * @param clusters the clusters that one execution appends to
   */
  public record Item<T>(
      T trial, int count, TimeRange each, Duration weight, List<PlannedClusters> clusters) {}

  /** Returns how long everything takes, from fast cores to slow ones. */
  public TimeRange range() {
    return items.stream()
        .map(item -> item.each.times(item.count))
        .reduce(TimeRange.ofStarts(sharesClasses ? REHEARSAL_S : 0), TimeRange::plus);
  }

  /** Returns one item for each execution, as the progress line counts them. */
  public List<Item<T>> executions() {
    return items.stream().flatMap(item -> Collections.nCopies(item.count, item).stream()).toList();
  }

  /** Returns every set of clusters that is put under load. */
  public Stream<PlannedClusters> clusters() {
    return Stream.concat(
        items.stream().flatMap(item -> item.clusters.stream()), atOwnRates.stream());
  }
}
