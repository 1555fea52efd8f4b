package io.rvi.bench.internal.experiments.rate;

import io.rvi.api.LogClient;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.RateFinding;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.experiment.RungVerdict;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.experiment.Workload.Layout;
import io.rvi.bench.internal.trial.ClusterWarmUp;
import io.rvi.bench.internal.trial.LoadTrial;
import io.rvi.bench.internal.trial.LoadedCluster;
import io.rvi.bench.internal.trial.StepWork;
import io.rvi.bench.internal.trial.TopicClients;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.internal.trial.Waiting;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.warmup.WarmUpCurve;
import io.rvi.bench.load.warmup.WarmUpLimits;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One climb: a fresh cluster, a warm-up and an open loop at each rate in turn, and the raw files.
 * After each rate the queue is waited for: the next load begins, or the climb ends, when every
 * append has ended and all replicas are in sync.
 */
final class RateRun {
  /** For what a client still has under way past its deadline, which it promises not to have. */
  private static final Duration END_MAX = Duration.ofSeconds(60);

  private final TrialContext context;
  private final Step.RateStep step;
  private final RatePlan plan;
  private final WarmUpLimits limits;
  private final Layout layout;
  private final List<RateFinding.Rung> rungs = new ArrayList<>();

  RateRun(
      TrialContext context, Step.RateStep step, RatePlan plan, WarmUpLimits limits, Layout layout) {
    this.context = context;
    this.step = step;
    this.plan = plan;
    this.limits = limits;
    this.layout = layout;
  }

  /** Runs the step; whatever fails is in the finding, beside the rates offered before. */
  RateFinding run() throws InterruptedException {
    String failure = StepWork.failure(this::measure);
    return new RateFinding(step.cell().name(), step.fork(), rungs, failure);
  }

  private void measure() throws StartException, TrialException, IOException, InterruptedException {
    ClusterSpec spec = context.spec(step.cell());
    try (Cluster cluster = context.lab().start(spec);
        LogClient client = cluster.connect("load", Map.of());
        TopicClients clients =
            new TopicClients(
                cluster,
                client,
                LoadTrial.TOPIC,
                layout,
                step.cell().recordBytes(),
                context.seed())) {
      Topics.create(client, LoadTrial.TOPIC, layout.partitions(), step.cell().replicas());
      ClusterWarmUp warmUp = new ClusterWarmUp(cluster, limits, clients.partitions().subList(0, 1));
      RateClimb climb = new RateClimb(plan.ladder(), plan.steps());
      for (OptionalInt next = climb.next(); next.isPresent(); next = climb.next()) {
        int rate = next.getAsInt();
        climb.took(rate, offer(cluster, clients, warmUp, rate, climb.isStep(rate)));
        // After the last one too: a rate at which a replica was lost for good was not sustained.
        LoadedCluster.awaitLevel(cluster, LoadTrial.TOPIC, "after " + rate + "/s");
      }
    }
  }

  private RungVerdict offer(
      Cluster cluster, TopicClients clients, ClusterWarmUp warmUp, int rate, boolean isStep)
      throws StartException, TrialException, IOException, InterruptedException {
    String prefix = RateFinding.Rung.raw(rate);
    Shape shape =
        new Shape(rate, plan.uncounted(), plan.counted(), Duration.ZERO, Duration.ZERO, 0);
    try (LoadTrial trial = new LoadTrial(cluster, clients, step.cell(), shape, context.seed())) {
      warmUp.prepare(trial.openLoop(), trial.closedLoop());
      WarmUpCurve curve = warmUp.apply(trial.openLoop());
      LoadedCluster.awaitLevel(cluster, LoadTrial.TOPIC, "before " + rate + "/s");
      clients.spreadLeaders();
      DirtyPages.writeBack(cluster);
      OperationLog operations = trial.latencyRound();
      // What ends late is counted as it ended, in findings and raw files alike.
      boolean ended = Waiting.until(() -> haveEnded(operations), END_MAX);
      LoadFinding load =
          trial.finish(
              context.raw(),
              step,
              prefix,
              name -> context.raw().file(step, prefix + "." + name),
              curve,
              null,
              null);
      rungs.add(new RateFinding.Rung(rate, isStep, load));
      if (!ended) {
        throw new TrialException("appends at " + rate + "/s never ended", null);
      }
      return RungVerdict.of(load, plan);
    }
  }

  private static boolean haveEnded(OperationLog operations) {
    for (int i = 0; i < operations.size(); i++) {
      if (operations.outcome(i) == Outcome.TIMED_OUT) {
        return false;
      }
    }
    return true;
  }
}
