package io.rvi.bench.internal.trial;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellCluster;
import io.rvi.bench.experiment.FloorTrial;
import io.rvi.bench.experiment.SaturationTrial;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.Workload.Layout;
import io.rvi.bench.internal.analysis.Floors;
import io.rvi.bench.internal.trial.LoadAudit.Extent;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.floor.Floor;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.load.floor.SaturatedFloor;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.bench.load.warmup.WarmUpLoad;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Measures a cell between two runs of its baseline, each alone on the machine.
 *
 * @param base an existing directory for the baseline's files, on the lab's file system
 * @param warmed receives the curve of the cell's warm-up
 */
public record BaselineTrials(
    Lab lab, Path base, Cell cell, WarmUpLimits limits, Consumer<WarmUpCurve> warmed) {
  private static final int DIGITS = 3;
  private static final long SEED = 1;
  private static final String TOPIC = "floor";
  private static final double PACED_PER_SECOND = 100;

  /** A baseline is a few loops, which compile quickly. */
  private static final Duration FLOOR_WARM_UP = Duration.ofSeconds(3);

  private static final Duration FLOOR_WARM_MAX = Duration.ofSeconds(15);

  /** The length of whichever loop of a baseline is not reported. */
  private static final Duration UNUSED = Duration.ofMillis(100);

  /** After the last pause, heaps and pools take seconds to grow to what full speed needs. */
  private static final Duration WARM_AGAIN = Duration.ofSeconds(6);

  /** The baseline alone, under an open loop. */
  public static LoadResult paced(Cell cell, Path base, double ratePerSecond, Duration measured)
      throws IOException, InterruptedException {
    Floor.Timing timing = new Floor.Timing(FLOOR_WARM_UP, UNUSED, measured, ratePerSecond);
    return Floor.measure(Floors.under(cell), base, timing).paced();
  }

  /** Latency with one append in flight. */
  public FloorTrial.Result latency(Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    Histogram before = floor(limits.max(), measured);
    Histogram own = appends(measured);
    return new FloorTrial.Result(before, own, floor(limits.max(), measured));
  }

  private Histogram floor(Duration warmUp, Duration measured)
      throws IOException, InterruptedException {
    Duration enough = warmUp.compareTo(FLOOR_WARM_MAX) < 0 ? warmUp : FLOOR_WARM_MAX;
    Floor.Timing timing = new Floor.Timing(enough, measured, UNUSED, PACED_PER_SECOND);
    return Floor.measure(Floors.under(cell), base, timing).closed();
  }

  private Histogram appends(Duration measured)
      throws StartException, TrialException, InterruptedException {
    Duration deadline = CellSettings.deadline(cell).plusSeconds(1);
    try (Cluster cluster = lab.start(CellCluster.spec(cell));
        LogClient client = cluster.connect("floor", Map.of())) {
      Topics.create(client, TOPIC, cell.replicas());
      TopicClients clients = clients(cluster, client);
      warmed.accept(
          ClusterWarmUp.of(cluster, limits)
              .apply(WarmUpLoad.closedLoop(clients::append, deadline)));
      return audited(
          cluster, clients, Extent.ALL, () -> oneAfterTheOther(clients, measured, deadline));
    }
  }

  /** With a single producer there is nothing to close besides {@code client}. */
  private TopicClients clients(Cluster cluster, LogClient client) throws StartException {
    return new TopicClients(cluster, client, TOPIC, Layout.SINGLE, cell.recordBytes(), SEED);
  }

  private interface Load<T> {
    T run() throws TrialException, InterruptedException;
  }

  /** These results carry no marks, so a replica that keeps dropping out fails the trial. */
  private <T> T audited(Cluster cluster, TopicClients clients, Extent extent, Load<T> load)
      throws TrialException, InterruptedException {
    LoadAudit audit = new LoadAudit(cluster, clients, cell, extent, SEED);
    T result;
    List<String> dropouts = List.of();
    do {
      audit.awaitReturn(dropouts);
      try (LoadAudit.Round round = audit.begin()) {
        result = load.run();
        dropouts = round.finish();
      }
      ClusterWarmUp.requireAllNodes(cluster);
    } while (audit.repeats(dropouts));
    LoadAudit.requireRecords(audit.readBack());
    if (!dropouts.isEmpty()) {
      throw new TrialException(String.join(", ", dropouts) + " under load", null);
    }
    return result;
  }

  private Histogram oneAfterTheOther(TopicClients clients, Duration length, Duration deadline)
      throws TrialException, InterruptedException {
    Histogram histogram = new Histogram(DIGITS);
    long endNs = System.nanoTime() + length.toNanos();
    for (long startNs = System.nanoTime(); startNs < endNs; startNs = System.nanoTime()) {
      Waiting.result(clients.append(0), deadline, "an append");
      histogram.recordValue(System.nanoTime() - startNs);
    }
    return histogram;
  }

  /** Throughput with a full pipeline. */
  public SaturationTrial.Result saturation(int inFlight, Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    requireNoFlush(cell);
    int requests = Math.min(inFlight, CellSettings.get(cell, CommonSettings.IN_FLIGHT));
    int fit = CellSettings.get(cell, CommonSettings.BATCH_BYTES) / cell.recordBytes();
    int batchRecords = Math.max(1, Math.min(inFlight / requests, fit));
    FloorSpec spec =
        new FloorSpec(
            cell.replicas(), cell.replicas() - 1, Flush.NONE, batchRecords * cell.recordBytes());
    double before = SaturatedFloor.perSecond(spec, requests, base, FLOOR_WARM_UP, measured);
    double own = appendsPerSecond(inFlight, measured);
    double after = SaturatedFloor.perSecond(spec, requests, base, FLOOR_WARM_UP, measured);
    return new SaturationTrial.Result(
        batchRecords, before * batchRecords, own, after * batchRecords);
  }

  private double appendsPerSecond(int inFlight, Duration measured)
      throws StartException, TrialException, InterruptedException {
    Duration deadline = CellSettings.deadline(cell);
    try (Cluster cluster = lab.start(CellCluster.spec(cell));
        LogClient client = cluster.connect("saturation", Map.of())) {
      Topics.create(client, TOPIC, cell.replicas());
      TopicClients clients = clients(cluster, client);
      Operation append = clients::append;
      warmed.accept(
          ClusterWarmUp.of(cluster, limits)
              .primeAndApply(
                  WarmUpLoad.saturation(append, inFlight, deadline),
                  WarmUpLoad.closedLoop(append, deadline)));
      ClosedLoopPlan plan = new ClosedLoopPlan(inFlight, WARM_AGAIN, measured, deadline);
      return audited(cluster, clients, Extent.SAMPLE, () -> saturate(plan, append));
    }
  }

  private static double saturate(ClosedLoopPlan plan, Operation append)
      throws TrialException, InterruptedException {
    ClosedLoop.Result result = new ClosedLoop(plan, append).saturate();
    if (result.counts().failures() > 0 || result.committedPerSecond() == 0) {
      throw new TrialException("appends failed, or none was committed: " + result.counts(), null);
    }
    return result.committedPerSecond();
  }

  /** Rejects a cell for which there is no saturated baseline. */
  public static void requireNoFlush(Cell cell) {
    if (cell.flush() != Flush.NONE) {
      throw new IllegalArgumentException("the saturated floor knows flush class none only");
    }
  }
}
