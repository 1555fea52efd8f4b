package io.rvi.bench.experiment.deployment;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Disturbance;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationsFile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.trial.BacklogCheck;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Keeps a cluster under load while its nodes are paused or failed, and checks every append. */
record DisturbedLoad(
    TrialContext context, Plan.Extra place, LoadSpec loadSpec, DeploymentPlan plan) {
  /**
   * The number of times that one append can cross a zone boundary. It needs up to three round
   * trips: the append request, a fetch that just missed the record, and the fetch that replicates
   * the record.
   */
  private static final int CROSSINGS_PER_APPEND = 6;

  /** Injects faults into the cluster while the load runs. */
  @FunctionalInterface
  interface Script {
    void run(DeploymentFaults faults, List<NodeId> victims)
        throws StartException, TrialException, InterruptedException;
  }

  /**
   * Runs the script under load, and returns the audit of each partition. The operations are stored
   * even if the script fails.
   */
  List<AckAudit> run(ZonedCluster zoned, Disturbance kind, Script script)
      throws StartException, TrialException, IOException, InterruptedException {
    Cell cell = place.cell();
    // Rotate the victims across repetitions, so that the controller and ZooKeeper's leader are hit
    // too.
    List<NodeId> victims = new ArrayList<>(zoned.cluster().nodes());
    Collections.rotate(victims, -place.fork() * (kind == Disturbance.PAUSES ? 1 : plan.trials()));
    List<CheckedLoad.Partition> logs = suffixes(zoned.clients(), kind);
    try (CheckedLoad load =
        new CheckedLoad(
            zoned.cluster(),
            cell.recordBytes(),
            logs,
            new CheckedLoad.Schedule(loadSpec.ratePerSecond(), lengthMax()))) {
      try {
        script.run(
            new DeploymentFaults(
                zoned,
                load,
                new PartitionAvailability(load.loop(), plan),
                pace(cell, loadSpec),
                CellSettings.failureDetection(cell),
                new Random(context.seed())),
            victims);
      } finally {
        OperationsFile.write(
            load.stop().operations(), context.file(place, kind.load() + ".csv.gz"));
      }
      LoadedCluster.awaitLevel(zoned.cluster(), zoned.clients().topic(), "after the last fault");
      return load.audit(logs.stream().map(log -> log.producers().get(0)).toList());
    }
  }

  /**
   * Returns a check of whether the cluster keeps up with its load. Its latency limit allows for the
   * time that an append spends crossing zones.
   */
  static BacklogCheck pace(Cell cell, LoadSpec loadSpec) {
    double oneWayNs = Loads.delay(loadSpec, cell).map(Delay::meanNs).orElse(0.0);
    return new BacklogCheck(
        BacklogCheck.of(cell).medianMax().plusNanos(Math.round(CROSSINGS_PER_APPEND * oneWayNs)));
  }

  /**
   * Returns a view of each partition that starts at its current log end. No append may be in
   * flight.
   */
  private List<CheckedLoad.Partition> suffixes(TopicClients clients, Disturbance kind)
      throws TrialException, InterruptedException {
    List<CheckedLoad.Partition> suffixes = new ArrayList<>();
    for (ReplicatedLog log : clients.partitions()) {
      long start =
          BoundedWait.result(
              log.highWatermark(Consistency.COMMITTED),
              CheckedLoad.READ_BACK_MAX,
              "finding a log's end");
      suffixes.add(
          new CheckedLoad.Partition(
              context.file(place, kind.history(log.partition())),
              IntStream.range(0, plan.producers())
                  .<ReplicatedLog>mapToObj(i -> new LogSuffix(clients, i, log.partition(), start))
                  .toList()));
    }
    return suffixes;
  }

  /**
   * Returns an upper limit on the load's length, which only serves to bound its memory use. The
   * load is stopped after the last trial.
   */
  private Duration lengthMax() {
    Duration each = LoadedCluster.LEVEL_MAX.multipliedBy(2).plus(loadSpec.resumeMax());
    long seconds = each.multipliedBy(2L + plan.failures()).plus(loadSpec.measured()).toSeconds();
    double fitting = OpenLoopPlan.OPERATIONS_MAX / 2.0 / loadSpec.ratePerSecond();
    return Duration.ofSeconds(Math.min(seconds, (long) fitting));
  }
}
