package io.rvi.bench.internal.tools.predict;

import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.model.Delay;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Json;
import java.util.Optional;

/** Evaluates a model on its bundle's hardware with other links or disks, to check its errors. */
public final class Extrapolation {
  /**
   * The jitter of a round trip, as the sigma of a lognormal. It results from two independent
   * one-way delays with a sigma of 0.3 each, which is how the harness delays links.
   */
  private static final double ROUND_TRIP_SIGMA = 0.21;

  /**
   * A negligible service time. The theory needs a value above 0, and the overhead already includes
   * the real service time.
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
   * The median round trip between the bundle's nodes. Shorter round trips are raised to this value.
   */
  double measuredRoundTripMs() {
    return calibration.loopback().quantileUs(0.5) / 1e3;
  }

  /** The median fsync time of the bundle's disk. */
  double measuredFsyncMs() {
    return calibration.fsync().quantileUs(0.5) / 1e3;
  }

  /**
   * Returns a design's latency, or empty if no overhead was measured for the design or the disk
   * cannot sustain the rate.
   *
   * @param roundTripMs the median round trip between any two nodes, which varies by {@link
   *     #ROUND_TRIP_SIGMA}
   * @param fsyncMs the median fsync time, which has the same relative spread as the bundle's disk
   */
  public Optional<Estimate> latency(Design design, double roundTripMs, double fsyncMs) {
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
    Delay measuredFsync = calibration.fsync().delay();
    double scale = fsyncMs / measuredFsyncMs();
    return new Delays(
        measuredRoundTripMs() / 1e3,
        NO_TIME_S,
        Delay.logNormal(Math.max(roundTripMs, measuredRoundTripMs()) / 1e3, ROUND_TRIP_SIGMA),
        Double.MAX_VALUE,
        share -> scale * measuredFsync.quantile(share),
        overhead.window() > 1);
  }
}
