package io.rvi.bench.experiment;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.load.floor.SaturatedFloor;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.bench.load.warmup.WarmUpLoad;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sets the most appends a second that one client reaches beside the saturated floor: floor, cell,
 * floor, each alone on the machine.
 *
 * <p>The floor's payload is a batch as large as the cell's can be on average: the appends under way
 * divided by the requests under way, at most {@code batchBytes}. It has as many under way as the
 * cell has requests.
 */
public final class SaturationTrial {
  private static final String TOPIC = "saturation";

  /** A floor is a few loops, which are compiled at once. */
  private static final Duration FLOOR_WARM_UP = Duration.ofSeconds(3);

  /** After the last pause: heaps and pools take seconds to grow to what full speed needs. */
  private static final Duration WARM_AGAIN = Duration.ofSeconds(6);

  private final Lab lab;
  private final Path base;
  private final Cell cell;
  private final int underWay;

  /**
   * Prepares a trial.
   *
   * @param base an existing directory for the floor's files, on the file system of the lab
   * @param cell which cell; of flush class {@code none}
   */
  public SaturationTrial(Lab lab, Path base, Cell cell, int underWay) {
    if (cell.flush() != Flush.NONE) {
      throw new IllegalArgumentException("the saturated floor knows flush class none only");
    }
    this.lab = lab;
    this.base = base;
    this.cell = cell;
    this.underWay = underWay;
  }

  /**
   * Runs it.
   *
   * @param warmUp of the cell; six seconds at full speed follow. The floors have one of their own
   * @param measured of the cell and of each floor
   * @throws StartException when the cluster does not start
   * @throws TrialException when an append failed
   * @throws IOException when a floor failed
   */
  public Result run(Duration warmUp, Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    return run(WarmUpLimits.fixed(warmUp), measured, curve -> {});
  }

  /**
   * Runs it with a warm-up that may wait for a steady state.
   *
   * @param warmed receives the curve of the cell's warm-up
   */
  public Result run(WarmUpLimits limits, Duration measured, Consumer<WarmUpCurve> warmed)
      throws StartException, TrialException, IOException, InterruptedException {
    Settings settings = CellCluster.settings(cell);
    int requests = Math.min(underWay, settings.get(CommonSettings.IN_FLIGHT));
    int fit = settings.get(CommonSettings.BATCH_BYTES) / cell.recordBytes();
    int batchRecords = Math.max(1, Math.min(underWay / requests, fit));
    FloorSpec spec =
        new FloorSpec(
            cell.replicas(), cell.replicas() - 1, Flush.NONE, batchRecords * cell.recordBytes());
    double before = SaturatedFloor.perSecond(spec, requests, base, FLOOR_WARM_UP, measured);
    double own = appendsPerSecond(limits, measured, warmed);
    double after = SaturatedFloor.perSecond(spec, requests, base, FLOOR_WARM_UP, measured);
    return new Result(batchRecords, before * batchRecords, own, after * batchRecords);
  }

  private double appendsPerSecond(
      WarmUpLimits limits, Duration measured, Consumer<WarmUpCurve> warmed)
      throws StartException, TrialException, InterruptedException {
    Duration deadline = CellCluster.deadline(cell);
    try (Cluster cluster = lab.start(CellCluster.spec(cell));
        LogClient client = cluster.connect("saturation", Map.of())) {
      TopicCreation.await(client, TOPIC, cell.replicas());
      ReplicatedLog log = client.open(TOPIC, 0);
      byte[] payload = new byte[cell.recordBytes()];
      Operation append = index -> log.append(payload);
      warmed.accept(
          ClusterWarmUp.of(cluster, limits)
              .primeAndApply(
                  WarmUpLoad.saturation(append, underWay, deadline),
                  WarmUpLoad.closedLoop(append, deadline)));
      ClosedLoopPlan plan = new ClosedLoopPlan(underWay, WARM_AGAIN, measured, deadline);
      ClosedLoop.Result result = new ClosedLoop(plan, append).saturate();
      ClusterWarmUp.requireAllNodes(cluster);
      if (result.counts().failures() > 0 || result.committedPerSecond() == 0) {
        throw new TrialException("appends failed, or none was committed: " + result.counts(), null);
      }
      return result.committedPerSecond();
    }
  }

  /**
   * A cell and the floors around it, in records a second.
   *
   * @param batchRecords records whose bytes a payload of the floor has
   * @param floorBefore the floor, measured before the cell
   * @param cell the cell
   * @param floorAfter the floor, measured after the cell
   */
  public record Result(int batchRecords, double floorBefore, double cell, double floorAfter) {
    /** The mean of the two floors. */
    public double floor() {
      return (floorBefore + floorAfter) / 2;
    }

    /** What part of the floor's rate the cell reaches. */
    public double ratio() {
      return cell / floor();
    }
  }
}
