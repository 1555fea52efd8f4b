package io.rvi.bench.experiment.deployment;

import io.rvi.bench.experiment.deployment.DeploymentFinding.CrossZoneBytes;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Disturbance;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.PairedGroup;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** One fresh cluster whose latency is measured: warm-up, steady load, then pauses. */
final class DeploymentRun implements PairedGroup.Member {
  private final TrialContext context;
  private final Plan.Extra place;
  private final Cell cell;
  private final LoadSpec loadSpec;
  private final DeploymentPlan plan;

  private final OpenResources held = new OpenResources();
  private @Nullable Started started;
  private @Nullable WarmUpCurve curve;
  private long serverBytes;
  private long clientBytes;
  private @Nullable LoadFinding steady;
  private @Nullable CrossZoneBytes bytes;
  private DeploymentFinding.@Nullable Pauses pauses;
  private List<AckAudit> pauseAudits = List.of();

  private record Started(ZonedCluster zoned, LoadTrial trial, ClusterWarmUp warmUp) {}

  DeploymentRun(TrialContext context, Plan.Extra place, LoadSpec loadSpec, DeploymentPlan plan) {
    this.context = context;
    this.place = place;
    this.cell = place.cell();
    this.loadSpec = loadSpec;
    this.plan = plan;
  }

  /**
   * Runs the clusters of one repetition. As far as memory allows, they are up at the same time, and
   * take turns receiving the steady load for short periods, called slices. The pauses are then
   * injected into one cluster at a time while the others are idle. If a cluster fails, its earlier
   * measurements are kept.
   */
  static List<DeploymentFinding> run(List<DeploymentRun> runs, MemoryBudget memory, Random order)
      throws InterruptedException {
    Map<DeploymentRun, String> failures =
        PairedGroup.runInTurn(
            memory.split(
                runs,
                run ->
                    MemoryBudget.Need.of(
                        ZonedCluster.spec(run.context.spec(run.cell), run.loadSpec), run.cell),
                List.of(run -> run.cell.replicas())),
            order,
            number ->
                together -> {
                  together.each(run -> run.start(number));
                  together.each(DeploymentRun::settle);
                  together.inRounds(Loads.rounds(runs.get(0).loadSpec), run -> List.of(run::slice));
                  together.each(DeploymentRun::finishSteady);
                  together.each(DeploymentRun::pause);
                });
    return runs.stream().map(run -> run.finding(failures.get(run))).toList();
  }

  private DeploymentFinding finding(@Nullable String failure) {
    return new DeploymentFinding(
        cell.name(),
        place.fork(),
        steady,
        bytes,
        pauses,
        pauseAudits,
        List.of(),
        List.of(),
        failure);
  }

  private Started started() {
    return Objects.requireNonNull(started);
  }

  private void start(int set) throws StartException, TrialException, InterruptedException {
    ZonedCluster zoned =
        ZonedCluster.start(context, context.steadySpec(cell), cell, loadSpec, held);
    Cluster cluster = zoned.cluster();
    TopicClients clients = zoned.clients();
    LoadTrial trial = held.add(new LoadTrial(cluster, clients, cell, loadSpec, context.seed()));
    trial.joinSet(set);
    trial.keepSlowest();
    ClusterWarmUp warmUp =
        new ClusterWarmUp(cluster, loadSpec.warmUpLimits(), clients.partitions());
    started = new Started(zoned, trial, warmUp);
    warmUp.prepare(trial.openLoop(), trial.closedLoop());
  }

  private void settle() throws TrialException, IOException, InterruptedException {
    Started own = started();
    Loads.delay(loadSpec, cell).ifPresent(own.zoned().zones()::delay);
    own.zoned().level("after priming");
    curve = own.warmUp().apply(own.trial().openLoop());
    own.zoned().level("after the warm-up");
    DirtyPages.writeBack(own.zoned().cluster());
  }

  /**
   * Runs one slice and counts its traffic. Traffic between slices is not counted, because it would
   * add the heartbeats that are sent while other clusters are measured.
   */
  private void slice() throws TrialException, IOException, InterruptedException {
    Zones zones = started().zoned().zones();
    serverBytes -= zones.serverBytes();
    clientBytes -= zones.clientBytes();
    started().trial().latencyRound();
    serverBytes += zones.serverBytes();
    clientBytes += zones.clientBytes();
  }

  private void finishSteady() throws TrialException, IOException, InterruptedException {
    LoadTrial trial = started().trial();
    if (started().zoned().cluster().links().isPresent()) {
      bytes = new CrossZoneBytes(serverBytes, clientBytes, trial.sent() * cell.recordBytes());
    }
    steady =
        trial.finish(
            context.raw(),
            new Step.CellStep(cell, place.fork()),
            DeploymentFinding.STEADY,
            name -> context.file(place, DeploymentFinding.STEADY + "." + name),
            Objects.requireNonNull(curve));
  }

  private void pause() throws StartException, TrialException, IOException, InterruptedException {
    if (plan.pauseMs() > 0) {
      Duration pause = Duration.ofMillis(plan.pauseMs());
      pauseAudits =
          new DisturbedLoad(context, place, loadSpec, plan)
              .run(
                  started().zoned(),
                  Disturbance.PAUSES,
                  (faults, victims) ->
                      pauses = faults.pauses(victims.get(0), pause, loadSpec.measured()));
    }
  }

  @Override
  public void close() {
    held.close();
  }
}
