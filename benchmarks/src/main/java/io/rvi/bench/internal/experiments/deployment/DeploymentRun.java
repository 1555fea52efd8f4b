package io.rvi.bench.internal.experiments.deployment;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.internal.Layouts;
import io.rvi.bench.analysis.internal.Loads;
import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.internal.cell.CellSettings;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentFinding;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentFinding.CrossZoneBytes;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentPlan;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentPlan.Event;
import io.rvi.bench.internal.trial.BoundedWait;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.internal.trial.OpenResources;
import io.rvi.bench.internal.trial.PairedGroup;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.internal.trial.audit.CheckedLoad;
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
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One fresh cluster: warm-up, steady load, pauses, then failures. */
final class DeploymentRun implements PairedGroup.Member {
  private final TrialContext context;
  private final Plan.Extra place;
  private final Cell cell;
  private final Shape shape;
  private final DeploymentPlan plan;

  private final List<DeploymentFinding.Trial> trials = new ArrayList<>();
  private final OpenResources held = new OpenResources();
  private @Nullable Started started;
  private @Nullable WarmUpCurve curve;
  private long serverBytes;
  private long clientBytes;
  private @Nullable LoadFinding steady;
  private @Nullable CrossZoneBytes bytes;
  private DeploymentFinding.@Nullable Pauses pauses;
  private List<AckAudit> audits = List.of();

  private record Started(
      Cluster cluster, TopicClients clients, Zones zones, LoadTrial trial, ClusterWarmUp warmUp) {}

  DeploymentRun(TrialContext context, Plan.Extra place, Shape shape, DeploymentPlan plan) {
    this.context = context;
    this.place = place;
    this.cell = place.cell();
    this.shape = shape;
    this.plan = plan;
  }

  /**
   * Runs the clusters of one repetition. They are alive together and take their steady loads in
   * turn; then each is disturbed while the others are idle. A failure keeps what was measured
   * before it.
   */
  static List<DeploymentFinding> run(List<DeploymentRun> runs, MemoryBudget memory, Random order)
      throws InterruptedException {
    Map<DeploymentRun, String> failures =
        PairedGroup.runInTurn(
            memory.split(
                runs,
                run -> MemoryBudget.Need.of(run.spec(), run.cell),
                List.of(run -> run.cell.replicas())),
            order,
            number ->
                together -> {
                  together.each(run -> run.start(number));
                  together.each(DeploymentRun::settle);
                  together.inRounds(Loads.rounds(runs.get(0).shape), run -> List.of(run::slice));
                  together.each(DeploymentRun::finishSteady);
                  together.each(
                      run ->
                          run.disturb(
                              run.started().cluster(),
                              run.started().clients(),
                              run.started().zones()));
                });
    return runs.stream().map(run -> run.finding(failures.get(run))).toList();
  }

  private DeploymentFinding finding(@Nullable String failure) {
    return new DeploymentFinding(
        cell.name(), place.fork(), steady, bytes, pauses, trials, audits, failure);
  }

  private ClusterSpec spec() {
    return spec(context.spec(cell));
  }

  /** A cell's own cluster, as this experiment needs it. */
  static ClusterSpec spec(ClusterSpec own) {
    return own.withWiring(Wiring.PROXIED)
        .withServices(own.services().withServers(Layouts.zooKeeperServers(own.nodes())));
  }

  private Started started() {
    return Objects.requireNonNull(started);
  }

  private void start(int set) throws StartException, TrialException, InterruptedException {
    Cluster cluster = held.add(context.lab().start(spec()));
    LogClient first = held.add(cluster.connect("load", Map.of()));
    Topics.create(first, LoadTrial.TOPIC, plan.partitions(), cell.replicas());
    TopicClients clients =
        held.add(
            new TopicClients(
                cluster,
                first,
                LoadTrial.TOPIC,
                Layouts.of(shape),
                cell.recordBytes(),
                context.seed()));
    Zones zones = new Zones(cluster);
    LoadTrial trial = held.add(new LoadTrial(cluster, clients, cell, shape, context.seed()));
    trial.joinSet(set);
    trial.keepSlowest();
    ClusterWarmUp warmUp = new ClusterWarmUp(cluster, shape.warmUpLimits(), clients.partitions());
    started = new Started(cluster, clients, zones, trial, warmUp);
    warmUp.prepare(trial.openLoop(), trial.closedLoop());
  }

  private void settle() throws TrialException, IOException, InterruptedException {
    Started own = started();
    Loads.delay(shape, cell).ifPresent(own.zones()::delay);
    LoadedCluster.awaitLevel(own.cluster(), own.clients().topic(), "after priming");
    own.clients().spreadLeaders();
    curve = own.warmUp().apply(own.trial().openLoop());
    LoadedCluster.awaitLevel(own.cluster(), own.clients().topic(), "after the warm-up");
    own.clients().spreadLeaders();
    DirtyPages.writeBack(own.cluster());
  }

  /**
   * Traffic is counted only during the cluster's own slices, or the others' would add heartbeats.
   */
  private void slice() throws TrialException, IOException, InterruptedException {
    Zones zones = started().zones();
    serverBytes -= zones.serverBytes();
    clientBytes -= zones.clientBytes();
    var unused = started().trial().latencyRound();
    serverBytes += zones.serverBytes();
    clientBytes += zones.clientBytes();
  }

  private void finishSteady() throws TrialException, IOException, InterruptedException {
    LoadTrial trial = started().trial();
    bytes = new CrossZoneBytes(serverBytes, clientBytes, trial.sent() * cell.recordBytes());
    steady =
        trial.finish(
            context.raw(),
            new Step.CellStep(cell, place.fork()),
            DeploymentFinding.STEADY,
            name -> file(DeploymentFinding.STEADY + "." + name),
            Objects.requireNonNull(curve),
            null,
            null);
  }

  @Override
  public void close() {
    held.close();
  }

  private void disturb(Cluster cluster, TopicClients clients, Zones zones)
      throws StartException, TrialException, IOException, InterruptedException {
    Random random = new Random(context.seed());
    // Each node in turn across repetitions, so that the controller and ZooKeeper's leader are hit.
    List<NodeId> nodes = new ArrayList<>(cluster.nodes());
    Collections.rotate(nodes, -place.fork() * plan.trials());
    List<CheckedLoad.Partition> logs = suffixes(clients);
    try (CheckedLoad load =
        new CheckedLoad(
            cluster,
            cell.recordBytes(),
            logs,
            new CheckedLoad.Schedule(shape.ratePerSecond(), lengthMax()))) {
      DeploymentFaults faults =
          new DeploymentFaults(
              cluster,
              clients,
              zones,
              load,
              new PartitionAvailability(load.loop(), plan),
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

      } finally {
        OperationsFile.write(
            load.stop().operations(), file(DeploymentFinding.DISTURBED + ".csv.gz"));
      }
      // Nothing more is measured, and under load a restarted JVM can starve the others for minutes.
      LoadedCluster.awaitLevel(cluster, clients.topic(), "after the last failure");
      audits = load.audit(logs.stream().map(log -> log.producers().get(0)).toList());
    }
  }

  /** Each partition from its present end on. No append may be in flight. */
  private List<CheckedLoad.Partition> suffixes(TopicClients clients)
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
