package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.experiment.LoadFinding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one cluster recorded.
 *
 * @param loads empty after a failure, unless they show a loss
 */
public record DistanceFinding(String cell, int fork, List<Load> loads, @Nullable String failure) {
  /** The load at one distance. */
  public record Load(Distance distance, LoadFinding found) {}

  public DistanceFinding {
    loads = List.copyOf(loads);
  }
}
