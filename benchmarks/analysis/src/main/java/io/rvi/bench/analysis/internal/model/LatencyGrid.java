package io.rvi.bench.analysis.internal.model;

import java.util.List;
import java.util.Optional;

/**
 * One design's modelled latency at a few round trips and fsync times. It is plain data, so a web
 * page that repeats {@link #at} gets the same figures as a command.
 *
 * @param roundTripsMs ascending
 * @param fsyncsMs ascending; a single 0 if the design waits for no fsync. It ends early where the
 *     disk could not sustain the rate.
 * @param p50Ms by the index of the fsync time, then by that of the round trip
 * @param p99Ms likewise
 * @param p50LimitMs an estimate with a higher median is {@link Estimate#atLeast}
 */
public record LatencyGrid(
    List<Double> roundTripsMs,
    List<Double> fsyncsMs,
    List<List<Double>> p50Ms,
    List<List<Double>> p99Ms,
    double p50LimitMs) {

  /**
   * Interpolates linearly along both axes; empty outside the grid. A grid with a single fsync time
   * ignores {@code fsyncMs}.
   */
  public Optional<Estimate> at(double roundTripMs, double fsyncMs) {
    if (!covers(roundTripsMs, roundTripMs) || !covers(fsyncsMs, fsyncMs)) {
      return Optional.empty();
    }
    double p50 = value(p50Ms, roundTripMs, fsyncMs);
    return Optional.of(new Estimate(p50, value(p99Ms, roundTripMs, fsyncMs), p50 > p50LimitMs));
  }

  private static boolean covers(List<Double> axis, double x) {
    return axis.size() == 1 || (x >= axis.get(0) && x <= axis.get(axis.size() - 1));
  }

  private double value(List<List<Double>> rows, double roundTripMs, double fsyncMs) {
    return interpolate(
        fsyncsMs,
        rows.stream().map(row -> interpolate(roundTripsMs, row, roundTripMs)).toList(),
        fsyncMs);
  }

  private static double interpolate(List<Double> axis, List<Double> values, double x) {
    for (int i = 1; i < axis.size(); i++) {
      if (x <= axis.get(i)) {
        double share = (x - axis.get(i - 1)) / (axis.get(i) - axis.get(i - 1));
        return values.get(i - 1) + share * (values.get(i) - values.get(i - 1));
      }
    }
    return values.get(0);
  }
}
