package io.rvi.bench.load;

import io.rvi.bench.model.DelayDistribution;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * This machine's times for the basic steps of any replicated log, measured just before a run. It
 * serialises to JSON.
 *
 * @param fsync the time to overwrite a record in a file in the nodes' data directory and fsync it,
 *     which takes one flush. Before rules version 21, the record was appended.
 * @param loopback a record's round trip between two threads over TCP on loopback, without delay
 * @param hiccup how late an otherwise idle thread wakes from a sleep of 1 ms
 * @param timerGrainNs the smallest step in which the clock was seen to advance
 * @param noise the latency that the harness itself adds, measured with an open loop on the
 *     in-memory backend in this JVM; null if that backend is not available
 */
public record Calibration(
    Sample fsync, Sample loopback, Sample hiccup, long timerGrainNs, @Nullable Noise noise) {
  /**
   * The quantiles that are stored. Several lie above the p99, because the p99 of a wait for several
   * replicas depends on the far tail of each replica's distribution. Interpolating between the p99
   * and the maximum would be inaccurate there.
   */
  private static final List<Double> SHARES =
      List.of(0.0, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.995, 0.999, 0.9999, 1.0);

  /**
   * A measured distribution.
   *
   * @param count the number of samples
   * @param shares the quantile levels, ascending from 0 to 1
   * @param quantilesUs the time at each level, in microseconds
   */
  public record Sample(long count, List<Double> shares, List<Double> quantilesUs) {
    public Sample {
      shares = List.copyOf(shares);
      quantilesUs = List.copyOf(quantilesUs);
    }

    static Sample of(Histogram ns) {
      return new Sample(
          ns.getTotalCount(),
          SHARES,
          SHARES.stream()
              .map(
                  share ->
                      (share == 0 ? ns.getMinValue() : ns.getValueAtPercentile(share * 100)) / 1e3)
              .toList());
    }

    /**
     * The time at a stored quantile, such as 0.5.
     *
     * @throws IllegalArgumentException if that quantile is not stored
     */
    public double quantileUs(double share) {
      int at = shares.indexOf(share);
      if (at < 0) {
        throw new IllegalArgumentException("no quantile at " + share + ", but at " + shares);
      }
      return quantilesUs.get(at);
    }

    /** This distribution as a delay in seconds, interpolated linearly between the quantiles. */
    public DelayDistribution delay() {
      return DelayDistribution.ofQuantiles(
          shares.stream().mapToDouble(Double::doubleValue).toArray(),
          quantilesUs.stream().mapToDouble(us -> us / 1e6).toArray());
    }
  }

  /**
   * The response times that the harness itself causes in an open loop, and how late its sender
   * starts operations.
   */
  public record Noise(double ratePerSecond, double p50Us, double p99Us, double latenessP99Us) {}

  /** Returns a copy with the harness's own latency, which is null if it was not measured. */
  public Calibration withNoise(@Nullable Noise found) {
    return new Calibration(fsync, loopback, hiccup, timerGrainNs, found);
  }
}
