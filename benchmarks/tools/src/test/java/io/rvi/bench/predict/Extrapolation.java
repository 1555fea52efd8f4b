package io.rvi.bench.predict;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import java.util.Optional;

/**
 * Evaluates a latency model for a round trip or fsync time other than those of the bundle that it
 * was fitted to. Tests use this to measure the model's errors.
 */
public final class Extrapolation {
  /**
   * The jitter of a round trip, as the sigma of a lognormal distribution. The harness delays each
   * direction of a link independently with a sigma of 0.3, and the sum of the two delays has this
   * sigma.
   */
  private static final double ROUND_TRIP_SIGMA = 0.21;

  /**
   * A negligible service time. The theoretical model requires a value above 0, but the measured
   * overhead already includes the real service time.
   */
  private static final double NO_TIME_S = 1e-9;

  private final LatencyModel model;
  private final Calibration calibration;

  /** Reads the calibration of the model's bundle. */
  public Extrapolation(LatencyModel model) throws BundleException {
    this.model = model;
    String stored =
        Json.text(Json.parse(model.bundle().read("env/environment.json")).path("calibration"));
    this.calibration = RunFiles.read(stored, Calibration.class);
  }

  /**
   * Returns the median round trip between the bundle's nodes. {@code latency} uses this value in
   * place of any shorter round trip.
   */
  double measuredRoundTripMs() {
    return calibration.loopback().quantileUs(0.5) / 1e3;
  }

  /** The median fsync time of the bundle's disk. */
  double measuredFsyncMs() {
    return calibration.fsync().quantileUs(0.5) / 1e3;
  }

  /**
   * Returns a design's latency. The result is empty if no overhead was measured for the design, or
   * if the disk cannot sustain the rate.
   *
   * @param roundTripMs the median round trip between any two nodes. Its jitter is {@link
   *     #ROUND_TRIP_SIGMA}.
   * @param fsyncMs the median fsync time. The fsync times measured in the bundle are scaled to this
   *     median.
   */
  public Optional<Estimate> latency(ModelledDesign design, double roundTripMs, double fsyncMs) {
    return model
        .overhead(design)
        .flatMap(
            one ->
                one.addedTo(load(one, model.ratePerSecond()), delays(one, roundTripMs, fsyncMs)));
  }

  private static Load load(Overhead overhead, double ratePerSecond) {
    return new Load(
        ratePerSecond,
        overhead.cell().recordBytes(),
        Persistence.valueOf(overhead.cell().flush().name()));
  }

  private Delays delays(Overhead overhead, double roundTripMs, double fsyncMs) {
    DelayDistribution measuredFsync = calibration.fsync().delay();
    double scale = fsyncMs / measuredFsyncMs();
    return new Delays(
        measuredRoundTripMs() / 1e3,
        NO_TIME_S,
        DelayDistribution.logNormal(
            Math.max(roundTripMs, measuredRoundTripMs()) / 1e3, ROUND_TRIP_SIGMA),
        Double.MAX_VALUE,
        share -> scale * measuredFsync.quantile(share),
        overhead.window() > 1);
  }
}
