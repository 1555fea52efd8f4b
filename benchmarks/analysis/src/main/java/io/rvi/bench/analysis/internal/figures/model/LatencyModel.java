package io.rvi.bench.analysis.internal.figures.model;

import io.rvi.bench.analysis.internal.stored.RunFiles;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.model.Delay;
import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Append latency on other networks and disks: what theory expects there, plus the {@link Overhead}
 * that each implementation had in one bundle. No parameter comes from a run over delayed links, so
 * such runs can check the model.
 *
 * <p>Estimates hold for the bundle's rate, record size and processors, with one partition, all
 * replicas healthy and the client beside the leader. The model leaves out:
 *
 * <ul>
 *   <li>waits for room in the client's window or in a replication window above 1, and Kafka's
 *       serial handling of a connection's requests. Estimates for which these matter are marked
 *       {@link Estimate#atLeast}; for another product, that is as soon as appends overlap.
 *   <li>followers at different distances, a slow follower, packet loss and limited bandwidth;
 *   <li>replica counts and flush classes that the bundle did not measure, which get no estimate.
 * </ul>
 *
 * <p>On short links, the p99 can be far too low; {@code docs/reference/predict.md} gives the
 * errors. No published run varies the disk, so the dependence on the fsync time is unchecked
 * theory.
 */
public final class LatencyModel {
  /**
   * The jitter of a round trip, as the sigma of a lognormal. It results from two independent ways
   * with a sigma of 0.3 each, which is how the harness delays links.
   */
  public static final double ROUND_TRIP_SIGMA = 0.21;

  /** Theory needs a service time above 0, and the overhead stands for the real one. */
  private static final double NO_TIME_S = 1e-9;

  private final Bundle bundle;
  private final double ratePerSecond;
  private final Calibration calibration;
  private final List<Overhead> overheads;

  private LatencyModel(
      Bundle bundle, double ratePerSecond, Calibration calibration, List<Overhead> overheads) {
    this.bundle = bundle;
    this.ratePerSecond = ratePerSecond;
    this.calibration = calibration;
    this.overheads = overheads;
  }

  /**
   * Fits the model to a bundle's stored figures. The caller judges the bundle's validity.
   *
   * @return empty unless the bundle has a median and a p99 of appends to one partition, from nodes
   *     in processes of their own and over links without added delay
   */
  public static Optional<LatencyModel> fit(Bundle bundle) throws BundleException {
    if (!bundle.isComplete() || !bundle.has(RunFiles.TABLE)) {
      return Optional.empty();
    }
    try {
      Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
      List<Overhead> overheads =
          new Overheads(plan, Json.parse(bundle.read("config/parity.json")))
              .of(RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class));
      if (overheads.isEmpty()) {
        return Optional.empty();
      }
      String stored =
          Json.text(Json.parse(bundle.read("env/environment.json")).path("calibration"));
      Calibration calibration = RunFiles.read(stored, Calibration.class);
      return Optional.of(
          new LatencyModel(bundle, plan.shape().ratePerSecond(), calibration, overheads));
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged("bundle " + bundle.directory() + ": " + e.getMessage(), e);
    }
  }

  /** The bundle that it was fitted to. */
  public Bundle bundle() {
    return bundle;
  }

  /** The rate at which the overheads were measured, and for which estimates hold. */
  public double ratePerSecond() {
    return ratePerSecond;
  }

  /** The median round trip between the bundle's nodes. Shorter ones count as this. */
  public double measuredRoundTripMs() {
    return calibration.loopback().quantileUs(0.5) / 1e3;
  }

  /** The median fsync time of the bundle's disk. */
  public double measuredFsyncMs() {
    return calibration.fsync().quantileUs(0.5) / 1e3;
  }

  /** One for each cell that the bundle measured. */
  public List<Overhead> overheads() {
    return overheads;
  }

  /**
   * The overhead that applies to a design. Min ISR has no effect while all replicas are in sync, so
   * a cell with another one serves if need be.
   */
  public Optional<Overhead> overhead(Design design) {
    return overheads.stream()
        .filter(one -> one.cell().backend().equals(design.backend()))
        .filter(one -> one.cell().replicas() == design.replicas())
        .filter(one -> one.cell().flush() == design.flush())
        .min(Comparator.comparing(one -> one.cell().minInSync() != design.minInSync()))
        .map(one -> one.withWindow(design.window()));
  }

  /**
   * A design's latency; empty if it has no overhead, or if the disk cannot sustain the rate.
   *
   * @param roundTripMs the median between any two nodes, with {@link #ROUND_TRIP_SIGMA}
   * @param fsyncMs the median, with the relative spread of the bundle's disk
   */
  public Optional<Estimate> latency(Design design, double roundTripMs, double fsyncMs) {
    return overhead(design)
        .flatMap(one -> one.addedTo(load(one, ratePerSecond), delays(one, roundTripMs, fsyncMs)));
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
