package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.PlannedClusters;
import io.rvi.bench.run.TimeRange;
import java.util.List;
import java.util.Optional;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * What the forks of one combination are going to do.
 *
 * @param entry JMH's description of the benchmark
 * @param forks the number of forks in all benchmark modes, including warm-up forks
 * @param eachFork how long one fork takes on two idle cores
 * @param clusters the clusters that one fork appends to; none if it only reads or injects faults
 * @param coldWarmUp the warm-up, if it is too short for one of the clusters
 */
record PlannedCombination(
    BenchmarkListEntry entry,
    Combination combination,
    int forks,
    TimeRange eachFork,
    PlannedClusters clusters,
    Optional<ColdWarmUp> coldWarmUp) {

  /**
   * A warm-up that ends before its cluster is steady.
   *
   * @param parameter the parameter that limits it
   */
  record ColdWarmUp(String parameter, double seconds) {}

  boolean is(Class<?> benchmark) {
    return Selection.is(entry, benchmark);
  }

  List<Cell> cells() {
    return combination.cells();
  }
}
