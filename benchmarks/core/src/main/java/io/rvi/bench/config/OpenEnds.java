package io.rvi.bench.config;

import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.Forecast;
import io.rvi.bench.model.Outlook.Latency;
import io.rvi.bench.model.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the predicted figures that a scenario's delay quantiles do not determine. A scenario that
 * gives only p50 and p99, for example, leaves the delays below p50 and above p99 open. The model is
 * monotonic in its delays, so the undetermined figures are those that change under the shortest or
 * the longest delays that the quantiles allow.
 */
public final class OpenEnds {
  /**
   * The relative change up to which a figure counts as unchanged. Smaller changes are within the
   * model's numerical error.
   */
  private static final double TOLERANCE = 0.02;

  /** A field of {@link Latency}. */
  public enum Figure {
    P50,
    P99,
    RATE_MAX;

    /**
     * Returns this figure's value. A saturated design has no p50 or p99, so they count as infinite.
     */
    private double of(Latency latency) {
      return switch (this) {
        case P50 -> Objects.requireNonNullElse(latency.p50Ms(), Double.POSITIVE_INFINITY);
        case P99 -> Objects.requireNonNullElse(latency.p99Ms(), Double.POSITIVE_INFINITY);
        case RATE_MAX -> latency.rateMax();
      };
    }
  }

  /** How the true figure relates to the predicted one. */
  public enum Relation {
    AT_LEAST,
    AT_MOST,
    EITHER_SIDE
  }

  /**
   * A figure that the quantiles do not determine. {@code predict --json} prints this record
   * directly.
   */
  public record Mark(Forecast.Design design, int replicas, Figure figure, Relation relation) {}

  private OpenEnds() {}

  /**
   * Returns the figures of these forecasts that the quantiles do not determine. {@code values}
   * holds the scenario's values by key.
   */
  public static List<Mark> of(
      List<Forecast> forecasts, Scenario scenario, Map<String, String> values) {
    Optional<Quantiles> link = open("roundTrip", values);
    Optional<Quantiles> fsync = open("fsyncDelay", values);
    if (link.isEmpty() && fsync.isEmpty()) {
      return List.of();
    }
    List<Scenario.Delays> extremes =
        List.of(
            with(scenario.delays(), link.map(Quantiles::shortest), fsync.map(Quantiles::shortest)),
            with(scenario.delays(), link.map(Quantiles::longest), fsync.map(Quantiles::longest)));
    List<Mark> marks = new ArrayList<>();
    for (Forecast forecast : forecasts) {
      List<Latency> others =
          extremes.stream().map(delays -> forecast.latencyUnder(scenario.load(), delays)).toList();
      for (Figure figure : Figure.values()) {
        relation(figure.of(forecast.latency()), others.stream().map(figure::of).toList())
            .ifPresent(
                how -> marks.add(new Mark(forecast.design(), forecast.replicas(), figure, how)));
      }
    }
    return marks;
  }

  private static Optional<Quantiles> open(String name, Map<String, String> values) {
    return Quantiles.of(name, values).filter(quantiles -> !quantiles.assumed().isEmpty());
  }

  private static Scenario.Delays with(
      Scenario.Delays delays, Optional<DelayDistribution> link, Optional<DelayDistribution> fsync) {
    return new Scenario.Delays(
        delays.clientRtt(),
        delays.serviceS(),
        link.orElse(delays.linkRtt()),
        delays.linkBytesPerSecond(),
        fsync.orElse(delays.fsync()),
        delays.isFetchPipelined());
  }

  private static Optional<Relation> relation(double predicted, List<Double> others) {
    if (Double.isInfinite(predicted)) {
      // A saturated design has no latency to mark. The mark on its highest rate shows whether the
      // saturation is uncertain.
      return Optional.empty();
    }
    boolean mayBeMore = others.stream().anyMatch(other -> other > predicted * (1 + TOLERANCE));
    boolean mayBeLess = others.stream().anyMatch(other -> other < predicted * (1 - TOLERANCE));
    if (mayBeMore) {
      return Optional.of(mayBeLess ? Relation.EITHER_SIDE : Relation.AT_LEAST);
    }
    return mayBeLess ? Optional.of(Relation.AT_MOST) : Optional.empty();
  }
}
