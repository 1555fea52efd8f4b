package io.rvi.bench.plan;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.Scenario;
import io.rvi.bench.model.Tolerance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Computes what theory predicts for a cell. */
public final class Predictions {
  /** Stands for a predicted count if the backend declares no protocol. */
  public static final int NO_THEORY = -1;

  /** Replaces a leader service time of zero, because the model requires a positive one. */
  private static final double NO_TIME_S = 1e-9;

  /**
   * The number of random samples. It is enough to keep the sampling error of a p99 within one
   * percent.
   */
  private static final int SAMPLES = 200_000;

  /** The seed is fixed so that the same plan and calibration give the same predictions. */
  private static final long SAMPLES_SEED = 1;

  private Predictions() {}

  /** Returns the fault tolerance that a cell's protocol and settings guarantee. */
  public static Tolerance tolerance(Cell cell) {
    if (!cell.declaresProtocol()) {
      return new Tolerance(NO_THEORY, NO_THEORY, NO_THEORY);
    }
    return Replication.of(cell) == Replication.IN_SYNC_SET
        ? Tolerance.ofInSyncSet(cell.replicas(), cell.minInSync())
        : Tolerance.ofMajority(cell.replicas());
  }

  /**
   * Returns the smallest number of replicas, including the leader, that is enough to acknowledge a
   * record.
   */
  public static int smallestAckSet(Cell cell) {
    return cell.declaresProtocol() ? tolerance(cell).permanentLoss() + 1 : NO_THEORY;
  }

  /**
   * Predicts a cell's latency for an implementation without overhead, from the round trips and
   * fsyncs that were calibrated just before the run. Any measured excess comes from the
   * implementation and from nodes that share CPUs. There is no prediction if appends overlap on
   * delayed links, because their bytes then queue behind each other and their delays are no longer
   * independent.
   */
  public static List<Prediction> latency(Cell cell, LoadSpec loadSpec, Calibration found) {
    boolean isDelayed = Loads.delay(loadSpec, cell).isPresent();
    Workload workload = Loads.workload(loadSpec);
    boolean isEven = workload.rhythm() == Workload.Rhythm.CONSTANT;
    if (!Loads.hasLoad(loadSpec)
        || !cell.declaresProtocol()
        || workload.kind() != Workload.Kind.APPEND
        || !Layouts.isSingle(loadSpec)
        || (isDelayed && !isEven)
        || cell.topology() == Topology.EMBEDDED
        || (isDelayed && Loads.appendsPerRoundTrip(loadSpec) >= Loads.APART_BELOW)) {
      return List.of();
    }
    Protocol protocol =
        Replication.of(cell) == Replication.IN_SYNC_SET ? Protocol.IN_SYNC_SET : Protocol.MAJORITY;
    Outlook.Latency latency =
        Outlook.latency(
            new Scenario.Load(
                loadSpec.ratePerSecond(),
                cell.recordBytes(),
                Scenario.Persistence.valueOf(cell.flush().name())),
            new Scenario.Delays(
                found.loopback().quantileUs(0.5) / 1e6,
                NO_TIME_S,
                isDelayed ? delayedTrip(cell, loadSpec, found) : found.loopback().delay(),
                Double.MAX_VALUE,
                found.fsync().delay(),
                // If appends are evenly spaced and more than a round trip apart, each one finds the
                // follower's fetch already waiting at the leader, as if fetches were pipelined. On
                // delayed links, the check above lets only such loads through.
                isDelayed),
            protocol,
            cell.replicas());
    String links =
        isDelayed ? ", links delayed " + loadSpec.linkDelay() + ", one append at a time" : "";
    String trips = cell.topology().isRemote() ? "round trips between hosts" : "loopback";
    String basis = trips + " and fsync as calibrated" + links + ", no time of the implementation";
    List<Prediction> predictions = new ArrayList<>();
    if (latency.p50Ms() != null && latency.p99Ms() != null) {
      predictions.add(new Prediction(cell.name(), "p50", digits(latency.p50Ms()), "ms", basis));
      predictions.add(new Prediction(cell.name(), "p99", digits(latency.p99Ms()), "ms", basis));
    }
    return predictions;
  }

  /** Predicts the latency of evenly spaced appends to one partition, without delayed links. */
  public static List<Prediction> latency(Cell cell, double ratePerSecond, Calibration found) {
    // The prediction needs a load, but does not depend on its length.
    Duration any = Duration.ofSeconds(1);
    return latency(
        cell,
        LoadSpec.builder(ratePerSecond).warmUp(any).measured(any).resumeMax(any).build(),
        found);
  }

  /**
   * The round trip between nodes in seconds. On one host, the delays of both directions include the
   * calibrated round trip. Between hosts, they come on top of it.
   */
  private static DelayDistribution delayedTrip(Cell cell, LoadSpec loadSpec, Calibration found) {
    DelayDistribution loopback = found.loopback().delay();
    var oneWay = Loads.delay(loadSpec).orElseThrow();
    SplittableRandom random = new SplittableRandom(SAMPLES_SEED);
    return DelayDistribution.ofSamples(
        random
            .doubles(SAMPLES)
            .map(
                u -> {
                  double real = loopback.quantile(u);
                  double asked = (oneWay.sampleNs(random) + oneWay.sampleNs(random)) / 1e9;
                  return cell.topology().isRemote() ? real + asked : Math.max(real, asked);
                })
            .toArray());
  }

  private static double digits(double ms) {
    return Math.round(ms * 1e4) / 1e4;
  }

  /**
   * Returns a cell's predictions for the crashes survived (W), the disk losses survived (L and
   * L_full) and lost records.
   */
  public static List<Prediction> of(Cell cell) {
    Tolerance tolerance = tolerance(cell);
    List<Prediction> predictions = new ArrayList<>();
    String basis =
        Replication.of(cell) == Replication.IN_SYNC_SET
            ? "in-sync set: n - m, n = " + cell.replicas() + ", m = " + cell.minInSync()
            : "majority: n - floor(n/2) - 1, n = " + cell.replicas();
    if (cell.crashes()) {
      predictions.add(new Prediction(cell.name(), "W", tolerance.writesResume(), "crashes", basis));
      predictions.add(
          new Prediction(
              cell.name(), "lost", 0, "records", "a crash leaves the page cache and the disk"));
    }
    predictions.add(
        new Prediction(
            cell.name(), "L", tolerance.permanentLoss(), "losses", "n - 1 - W for one ack set"));
    predictions.add(
        new Prediction(
            cell.name(),
            "L_full",
            tolerance.permanentLossFull(),
            "losses",
            "n - 1 once every replica has the record"));
    return predictions;
  }
}
