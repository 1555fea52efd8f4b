package io.rvi.bench.experiment.rate;

import io.rvi.api.LogClient;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateClimb;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.DirtyPages;
import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.trial.BoundedWait;
import io.rvi.bench.trial.ClusterWarmUp;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.LoadTrial;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TopicClients;
import io.rvi.bench.trial.Topics;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Runs one rate search: offers each rate in turn as an open loop on one topic, and writes the raw
 * files. After each rate, it waits until every append has completed and all replicas are in sync.
 */
final class RateRun {
  /**
   * How long to wait for appends that are still in flight after their deadline. Normally there are
   * none.
   */
  private static final Duration END_MAX = Duration.ofSeconds(60);

  /**
   * The number of slices into which each load is split to detect a latency trend. It is large
   * enough that a single stall does not decide the trend.
   */
  private static final int PARTS = 5;

  private final TrialContext context;
  private final Step.RateStep step;
  private final Plan run;
  private final RatePlan plan;
  private final List<RateFinding.OfferedRate> offeredRates = new ArrayList<>();

  RateRun(TrialContext context, Step.RateStep step, Plan run) {
    this.context = context;
    this.step = step;
    this.run = run;
    this.plan = Objects.requireNonNull(run.rate());
  }

  /**
   * Runs the step. A failure is returned in the finding, with the rates that were offered before
   * it.
   *
   * @param jvms null to start a fresh cluster
   */
  RateFinding run(FollowUp.@Nullable WarmJvms jvms) throws InterruptedException {
    String failure =
        StepWork.failure(
            jvms == null ? this::onFreshCluster : () -> climb(jvms.topic(step.cell()), false));
    return new RateFinding(step.cell().name(), step.fork(), offeredRates, failure);
  }

  private void onFreshCluster()
      throws StartException, TrialException, IOException, InterruptedException {
    Layout layout = Layouts.of(run.loadSpec());
    try (Cluster cluster = context.lab().start(context.steadySpec(step.cell()));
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
      WarmUpLimits limits = run.loadSpec().warmUpLimits(plan.warmUp());
      ClusterWarmUp warmUp = new ClusterWarmUp(cluster, limits, clients.partitions().subList(0, 1));
      climb(new FollowUp.WarmTopic(cluster, clients, warmUp), true);
    }
  }

  /**
   * Offers the rates one after another. A fresh cluster gets a full warm-up before every rate. JVMs
   * that are reused from the latency experiment have already run at full speed, so they need a full
   * warm-up only before the first rate.
   */
  private void climb(FollowUp.WarmTopic topic, boolean isFresh)
      throws StartException, TrialException, IOException, InterruptedException {
    RateClimb climb = new RateClimb(plan.ladder(), plan.steps());
    for (OptionalInt next = climb.next(); next.isPresent(); next = climb.next()) {
      int rate = next.getAsInt();
      climb.took(rate, offer(topic, rate, climb.isStep(rate), isFresh || offeredRates.isEmpty()));
      // Wait after the last rate too, because a rate is not sustained if a replica never catches
      // up.
      LoadedCluster.awaitLevel(topic.cluster(), topic.clients().topic(), "after " + rate + "/s");
    }
  }

  private RateVerdict offer(FollowUp.WarmTopic topic, int rate, boolean isStep, boolean warmsFully)
      throws StartException, TrialException, IOException, InterruptedException {
    String prefix = RateFinding.OfferedRate.raw(rate);
    Cluster cluster = topic.cluster();
    TopicClients clients = topic.clients();
    int group = RateGroups.size(run, rate);
    LoadSpec loadSpec =
        LoadSpec.builder((double) rate / group)
            .warmUp(plan.uncounted())
            .measured(plan.counted())
            .lossRecords(0)
            .build();
    try (LoadTrial trial =
        new LoadTrial(cluster, clients, step.cell(), loadSpec, context.seed(), group)) {
      topic.warmUp().prepare(trial.openLoop(), trial.closedLoop());
      WarmUpCurve curve =
          warmsFully
              ? topic.warmUp().apply(trial.openLoop())
              : topic.warmUp().applyAnotherRate(trial.openLoop());
      if (plan.clusters() >= SliceMarks.TREND_REPETITIONS_MIN) {
        trial.keepParts(PARTS);
      }
      LoadedCluster.awaitLevel(cluster, clients.topic(), "before " + rate + "/s");
      clients.spreadLeaders();
      DirtyPages.writeBack(cluster);
      trial.latencyRound();
      // Wait for late appends, so that both the findings and the raw files record their final
      // outcome.
      boolean ended = BoundedWait.until(trial::hasEnded, END_MAX);
      LoadFinding load =
          trial.finish(
              context.raw(),
              step,
              prefix,
              name -> context.raw().file(step, prefix + "." + name),
              curve);
      offeredRates.add(new RateFinding.OfferedRate(rate, isStep, load));
      if (!ended) {
        throw new TrialException("appends at " + rate + "/s never ended", null);
      }
      return RateVerdict.of(load, plan);
    }
  }
}
