package io.rvi.bench.trial;

import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.finding.BaselineComparison;
import io.rvi.bench.finding.SaturationTrial;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.trial.LoadAudit.Extent;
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
 * Measures the baseline, then the cell, and then the baseline again. Each of them runs alone on the
 * machine.
 *
 * @param base an existing directory for the baseline's files, on the lab's file system
 * @param warmed receives the curve of the cell's warm-up
 */
public record BaselineTrials(
    Lab lab, Path base, Cell cell, WarmUpLimits limits, Consumer<WarmUpCurve> warmed) {
  private static final int DIGITS = 3;
  private static final long SEED = 1;
  private static final String TOPIC = "floor";

  /**
   * The unmeasured warm-up at the start of a saturation load. After a pause, heaps and pools take
   * seconds to grow to the size that is needed at full speed.
   */
  private static final Duration WARM_AGAIN = Duration.ofSeconds(6);

  /** Measures latency with one append in flight. */
  public BaselineComparison latency(Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {
    Baselines baselines = new Baselines(lab.testbed(), base);
    Histogram before = baselines.closed(cell, limits.max(), measured);
    Histogram own = appends(measured);
    return new BaselineComparison(before, own, baselines.closed(cell, limits.max(), measured));
  }

  private Histogram appends(Duration measured)
      throws StartException, TrialException, InterruptedException {
    Duration deadline = CellSettings.deadline(cell).plusSeconds(1);
    try (Cluster cluster = lab.start(CellCluster.spec(cell).withShortPauses());
        LogClient client = cluster.connect("floor", Map.of())) {
      Topics.create(client, TOPIC, cell.replicas());
      TopicClients clients = clients(cluster, client);
      warmed.accept(ClusterWarmUp.forClosedLoop(cluster, limits, clients::append, 1, deadline));
      return audited(
          cluster, clients, Extent.ALL, () -> oneAfterTheOther(clients, measured, deadline));
    }
  }

  /**
   * Creates the topic's clients. With a single producer, only {@code client} needs to be closed.
   */
  private TopicClients clients(Cluster cluster, LogClient client) throws StartException {
    return new TopicClients(cluster, client, TOPIC, Layout.SINGLE, cell.recordBytes(), SEED);
  }

  private interface Load<T> {
    T run() throws TrialException, InterruptedException;
  }

  /**
   * Runs a load and audits its records and replicas. The trial fails if a replica keeps dropping
   * out, because the result has no way to report a warning.
   */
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
      BoundedWait.result(clients.append(0), deadline, "an append");
      histogram.recordValue(System.nanoTime() - startNs);
    }
    return histogram;
  }

  /** Measures throughput with a full pipeline. */
  public SaturationTrial saturation(int inFlight, Duration measured)
      throws StartException, TrialException, IOException, InterruptedException {

    int requests = Math.min(inFlight, CellSettings.get(cell, CommonSettings.IN_FLIGHT));
    int fit = CellSettings.get(cell, CommonSettings.BATCH_BYTES) / cell.recordBytes();
    int batchRecords = Math.max(1, Math.min(inFlight / requests, fit));
    BaselineSpec spec =
        new BaselineSpec(
            cell.replicas(), cell.replicas() - 1, cell.flush(), batchRecords * cell.recordBytes());
    double before = new Baselines(lab.testbed(), base).saturated(spec, requests, measured);
    double own = appendsPerSecond(inFlight, measured);
    double after = new Baselines(lab.testbed(), base).saturated(spec, requests, measured);
    return new SaturationTrial(batchRecords, before * batchRecords, own, after * batchRecords);
  }

  private double appendsPerSecond(int inFlight, Duration measured)
      throws StartException, TrialException, InterruptedException {
    Duration deadline = CellSettings.deadline(cell);
    try (Cluster cluster = lab.start(CellCluster.spec(cell).withShortPauses());
        LogClient client = cluster.connect("saturation", Map.of())) {
      Topics.create(client, TOPIC, cell.replicas());
      TopicClients clients = clients(cluster, client);
      Operation append = clients::append;
      warmed.accept(ClusterWarmUp.forClosedLoop(cluster, limits, append, inFlight, deadline));
      ClosedLoopPlan plan = new ClosedLoopPlan(inFlight, WARM_AGAIN, measured, deadline);
      return audited(cluster, clients, Extent.SAMPLE, () -> saturate(plan, append));
    }
  }

  private static double saturate(ClosedLoopPlan plan, Operation append)
      throws TrialException, InterruptedException {
    ClosedLoop loop = new ClosedLoop(plan, append);
    loop.stopOnRefusal();
    ClosedLoop.Result result = loop.saturate();
    LogException refusal = loop.refusal().orElse(null);
    if (refusal != null) {
      throw new TrialException("the backend refused appends: " + refusal.getMessage(), refusal);
    }
    if (result.counts().failures() > 0 || result.committedPerSecond() == 0) {
      throw new TrialException("appends failed, or none was committed: " + result.counts(), null);
    }
    return result.committedPerSecond();
  }
}
