package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.model.Observation;
import java.util.ArrayList;
import java.util.List;

/** Offers the latencies of a distance run as a check of the latency model. */
public final class DistanceObservations {
  private DistanceObservations() {}

  /** One for each cell and distance that has a median and a p99; none for another run. */
  public static List<Observation> of(RunData run) {
    List<Observation> observations = new ArrayList<>();
    for (DistanceFigures row : DistanceFigures.of(run)) {
      Double p50 = row.p50().value();
      Double p99 = row.p99().value();
      if (p50 != null && p99 != null) {
        observations.add(
            new Observation(
                row.cell(), run.plan().shape().ratePerSecond(), row.distance().millis(), p50, p99));
      }
    }
    return List.copyOf(observations);
  }
}
