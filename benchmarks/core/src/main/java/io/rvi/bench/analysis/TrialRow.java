package io.rvi.bench.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One of several trials that ran on the same cluster. The trials of each cluster are numbered from
 * 0.
 */
public record TrialRow<C, T>(C cluster, int number, T trial) {
  /** The trials of all clusters, in order. */
  public static <C, T> List<TrialRow<C, T>> of(List<C> clusters, Function<C, List<T>> trials) {
    List<TrialRow<C, T>> rows = new ArrayList<>();
    for (C cluster : clusters) {
      int number = 0;
      for (T trial : trials.apply(cluster)) {
        rows.add(new TrialRow<>(cluster, number++, trial));
      }
    }
    return rows;
  }
}
