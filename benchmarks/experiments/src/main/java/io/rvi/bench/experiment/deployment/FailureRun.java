package io.rvi.bench.experiment.deployment;

import io.rvi.api.NodeId;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Disturbance;
import io.rvi.bench.experiment.deployment.DeploymentPlan.Event;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Injects zone losses and node kills into one fresh cluster. The nodes run without the optimizing
 * JIT compiler (C2), because a failure makes warm nodes recompile their network code. On shared
 * cores, that recompilation stalls partitions that the protocol would keep serving.
 */
final class FailureRun {
  private final TrialContext context;
  private final Plan.Extra place;
  private final Cell cell;
  private final LoadSpec loadSpec;
  private final DeploymentPlan plan;

  private final List<DeploymentFinding.Trial> trials = new ArrayList<>();
  private List<AckAudit> audits = List.of();

  FailureRun(TrialContext context, Plan.Extra place, LoadSpec loadSpec, DeploymentPlan plan) {
    this.context = context;
    this.place = place;
    this.cell = place.cell();
    this.loadSpec = loadSpec;
    this.plan = plan;
  }

  /** Runs the trials, and adds them to the results of the cluster whose latency was measured. */
  DeploymentFinding addTo(DeploymentFinding warm) throws InterruptedException {
    OpenResources held = new OpenResources();
    String failure;
    String unclosed;
    try {
      failure = StepWork.failure(() -> run(held));
    } finally {
      unclosed = StepWork.failure(held::close);
    }
    return new DeploymentFinding(
        warm.cell(),
        warm.fork(),
        warm.load(),
        warm.bytes(),
        warm.pauses(),
        warm.pauseAudits(),
        trials,
        audits,
        both(warm.failure(), both(failure, unclosed)));
  }

  private static @Nullable String both(@Nullable String first, @Nullable String second) {
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first + "; " + second;
  }

  /**
   * Returns the specification of the cluster to start. Leaders must be evenly spread before every
   * failure. If the harness cannot move a backend's leaders, the backend is configured to rebalance
   * them itself.
   */
  static ClusterSpec spec(ClusterSpec own) {
    return Topics.withOwnBalancing(own, Duration.ofSeconds(1)).startingOften();
  }

  private void run(OpenResources held)
      throws StartException, TrialException, IOException, InterruptedException {
    ZonedCluster zoned =
        ZonedCluster.start(context, spec(context.spec(cell)), cell, loadSpec, held);
    Loads.delay(loadSpec, cell).ifPresent(zoned.zones()::delay);
    zoned.level("after the start");
    RecoveryWatch watch =
        new RecoveryWatch(zoned.cluster(), zoned.clients().topic(), loadSpec.resumeMax());
    audits =
        new DisturbedLoad(context, place, loadSpec, plan)
            .run(zoned, Disturbance.FAILURES, (faults, victims) -> inject(faults, victims, watch));
  }

  private void inject(DeploymentFaults faults, List<NodeId> victims, RecoveryWatch watch)
      throws StartException, TrialException, InterruptedException {
    int tolerated = Predictions.tolerance(cell).writesResume();
    for (Event event : plan.events()) {
      List<List<NodeId>> targets =
          event == Event.ZONE_LOSS
              ? Zones.fullest(victims)
              : victims.stream().map(List::of).toList();
      for (int i = 0; i < plan.trials(); i++) {
        List<NodeId> nodes = targets.get(i % targets.size());
        trials.add(faults.failure(event, nodes, watch, nodes.size() > tolerated));
      }
    }
  }
}
