package io.rvi.bench.internal.experiments.deployment;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.internal.analysis.Layouts;
import io.rvi.bench.internal.analysis.Loads;
import io.rvi.bench.internal.analysis.Predictions;
import io.rvi.bench.internal.audit.CheckedLoad;
import io.rvi.bench.internal.experiments.deployment.DeploymentFinding.CrossZoneBytes;
import io.rvi.bench.internal.experiments.deployment.DeploymentPlan.Event;
import io.rvi.bench.internal.trial.CellSettings;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.Clusters;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.StealBudget;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.internal.trial.Waiting;
import io.rvi.bench.internal.trial.recovery.RecoveryWatch;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationsFile;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One fresh cluster: warm-up, steady load, pauses, then failures. */
final class DeploymentRun {
  private final TrialContext context;
  private final Plan.Extra place;
  private final Cell cell;
  private final Shape shape;
  private final DeploymentPlan plan;

  private final List<DeploymentFinding.Trial> trials = new ArrayList<>();
  private @Nullable LoadFinding steady;
  private @Nullable CrossZoneBytes bytes;
  private DeploymentFinding.@Nullable Pauses pauses;
  private List<AckAudit> audits = List.of();

  DeploymentRun(TrialContext context, Plan.Extra place, Shape shape, DeploymentPlan plan) {
    this.context = context;
    this.place = place;
    this.cell = place.cell();
    this.shape = shape;
    this.plan = plan;
  }

  /** A failure keeps what was measured before it. */
  DeploymentFinding run() throws InterruptedException {
    String failure = StepWork.failure(this::measure);
    return new DeploymentFinding(
        cell.name(), place.fork(), steady, bytes, pauses, trials, audits, failure);
  }

  private void measure() throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(cell).withWiring(Wiring.PROXIED);
    spec =
        spec.withServices(spec.services().withServers(Clusters.zooKeeperServers(cell.replicas())));
    try (Cluster cluster = context.lab().start(spec);
        LogClient first = cluster.connect("load", Map.of())) {
      Topics.create(first, LoadTrial.TOPIC, plan.partitions(), cell.replicas());
      try (TopicClients clients =
          new TopicClients(
              cluster,
              first,
              LoadTrial.TOPIC,
              Layouts.of(shape),
              cell.recordBytes(),
              context.seed())) {
        Zones zones = new Zones(cluster);
        measureSteady(cluster, clients, zones);
        disturb(cluster, clients, zones);
      }
    }
  }

  private void measureSteady(Cluster cluster, TopicClients clients, Zones zones)
      throws StartException, TrialException, IOException, InterruptedException {
    try (LoadTrial trial = new LoadTrial(cluster, clients, cell, shape, context.seed())) {
      ClusterWarmUp warmUp = new ClusterWarmUp(cluster, shape.warmUpLimits(), clients.partitions());
      warmUp.prepare(trial.openLoop(), trial.closedLoop());

      Loads.delay(shape, cell).ifPresent(zones::delay);
      clients.spreadLeaders();
      WarmUpCurve curve = warmUp.apply(trial.openLoop());
      LoadedCluster.awaitLevel(cluster, clients.topic(), "after the warm-up");
      clients.spreadLeaders();
      DirtyPages.writeBack(cluster);

      long servers = zones.serverBytes();
      long ofClients = zones.clientBytes();
      long appends = 0;
      StealBudget budget = StealBudget.of(shape);
      for (int round = 0; round < Loads.rounds(shape); round++) {
        appends += trial.latencyRound(budget);
      }
      bytes =
          new CrossZoneBytes(
              zones.serverBytes() - servers,
              zones.clientBytes() - ofClients,
              appends * cell.recordBytes());
      steady =
          trial.finish(
              context.raw(),
              new Step.CellStep(cell, place.fork()),
              DeploymentFinding.STEADY,
              name -> file(DeploymentFinding.STEADY + "." + name),
              curve,
              null,
              null);
    }
  }

  private void disturb(Cluster cluster, TopicClients clients, Zones zones)
      throws StartException, TrialException, IOException, InterruptedException {
    Random random = new Random(context.seed());
    // Each node in turn, so that the controller and ZooKeeper's leader are hit too.
    List<NodeId> nodes = new ArrayList<>(cluster.nodes());
    Collections.shuffle(nodes, random);
    List<CheckedLoad.Partition> logs = suffixes(clients);
    try (CheckedLoad load =
        new CheckedLoad(
            cluster,
            cell.recordBytes(),
            logs,
            new CheckedLoad.Schedule(shape.ratePerSecond(), lengthMax()))) {
      Disturbances faults =
          new Disturbances(
              cluster,
              clients,
              zones,
              load,
              new Serving(load.loop(), plan),
              CellSettings.failureDetection(cell),
              random);
      try {
        if (plan.pauseMs() > 0) {
          pauses = faults.pauses(nodes.get(0), Duration.ofMillis(plan.pauseMs()), shape.measured());
        }
        RecoveryWatch watch = new RecoveryWatch(cluster, clients.topic(), shape.resumeMax());
        boolean stops = Predictions.tolerance(cell).writesResume() == 0;
        for (Event event : plan.events()) {
          for (int i = 0; i < plan.trials(); i++) {
            trials.add(faults.failure(event, nodes.get(i % nodes.size()), watch, stops));
          }
        }
        LoadedCluster.awaitLevel(cluster, clients.topic(), "after the last failure");
      } finally {
        OperationsFile.write(
            load.stop().operations(), file(DeploymentFinding.DISTURBED + ".csv.gz"));
      }
      audits = load.audit(logs.stream().map(log -> log.producers().get(0)).toList());
    }
  }

  /** Each partition from its present end on. No append may be in flight. */
  private List<CheckedLoad.Partition> suffixes(TopicClients clients)
      throws TrialException, InterruptedException {
    List<CheckedLoad.Partition> suffixes = new ArrayList<>();
    for (ReplicatedLog log : clients.partitions()) {
      long start =
          Waiting.result(
              log.highWatermark(Consistency.COMMITTED),
              CheckedLoad.READ_BACK_MAX,
              "finding a log's end");
      suffixes.add(
          new CheckedLoad.Partition(
              file(DeploymentFinding.history(log.partition())),
              IntStream.range(0, plan.producers())
                  .<ReplicatedLog>mapToObj(i -> new LogSuffix(clients, i, log.partition(), start))
                  .toList()));
    }
    return suffixes;
  }

  /** The load is stopped after the last trial; this only bounds its memory. */
  private Duration lengthMax() {
    Duration each = LoadedCluster.LEVEL_MAX.multipliedBy(2).plus(shape.resumeMax());
    long seconds =
        each.multipliedBy(2L + (long) plan.events().size() * plan.trials())
            .plus(shape.measured())
            .toSeconds();
    double fitting = OpenLoopPlan.OPERATIONS_MAX / 2.0 / shape.ratePerSecond();
    return Duration.ofSeconds(Math.min(seconds, (long) fitting));
  }

  private Path file(String name) {
    return context.file(place, name);
  }
}
