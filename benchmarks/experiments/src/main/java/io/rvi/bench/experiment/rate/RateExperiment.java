package io.rvi.bench.experiment.rate;

import io.rvi.api.Flush;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.RateClimb;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedLoad;
import io.rvi.bench.run.PlannedLoad.Unpaced;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.FollowUp;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/** Raises the offered rate until the cluster no longer sustains it. */
public final class RateExperiment extends RateAnalysis implements Experiment {
  /**
   * The limits of an offered rate. Lower rates give too few samples for a percentile, and higher
   * ones exceed what a single sender can offer.
   */
  private static final int RATE_MIN = 10;

  private static final int RATE_MAX = 100_000;

  public static final Setting<List<Integer>> RATES =
      new Setting<>(
          "rates",
          KeyChecks.listOf(SettingType.INT),
          "100, 200, 500, 1000, 2000, 5000, 10000",
          "The rates that the rate sweep tries, in appends per second and in ascending order. The"
              + " sweep stops at the first rate that a backend misses.",
          RateExperiment::validateRates);

  public static final Setting<Duration> TIME =
      new Setting<>(
          "rateTime",
          SettingType.DURATION,
          "10s",
          "How long the sweep runs at each rate. The first third is not counted. Below "
              + RateGroups.STEP_MIN.toSeconds()
              + "s, sustained rates are marked SHORT STEPS.",
          value ->
              value.toMillis() < 1_000 || value.toMillis() > 600_000 ? "must be 1s to 10min" : "");

  public static final Setting<Duration> LATENCY_MAX =
      new Setting<>(
          "rateLatencyMax",
          SettingType.DURATION,
          "50ms",
          "The highest p99 latency at which a rate counts as sustained.",
          value -> value.isZero() || value.toMillis() > 60_000 ? "must be 1us to 60s" : "");

  public static final Setting<Integer> STEPS =
      KeyChecks.range(
          "rateSteps",
          2,
          0,
          10,
          "How often the rate sweep bisects the gap between the highest sustained rate and the"
              + " next rate that it tried.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("rateReplicas", "3", "Replica counts for the rate sweep.");

  @Override
  public String summary() {
    return "rate sweep";
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(RATES, TIME, LATENCY_MAX, STEPS, REPLICAS);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of("minInSync", "latencyRepetitions", FlushChoices.KEY.key());
  }

  @Override
  public Optional<Setting<List<Integer>>> ownReplicas() {
    return Optional.of(REPLICAS);
  }

  @Override
  public Map<String, String> replacedKeys() {
    return Map.of("replicas", REPLICAS.key(), "ratePerSecond", RATES.key(), "duration", TIME.key());
  }

  private static String validateRates(List<Integer> rates) {
    for (int i = 0; i < rates.size(); i++) {
      if (rates.get(i) < RATE_MIN || rates.get(i) > RATE_MAX) {
        return "must be " + RATE_MIN + " to " + RATE_MAX + " appends a second";
      }
      if (i > 0 && rates.get(i) <= rates.get(i - 1)) {
        return "must ascend, and " + rates.get(i) + " comes after " + rates.get(i - 1);
      }
    }
    return "";
  }

  @Override
  public void check(RunConfig config) {
    if (config.value(Experiments.KEY).contains(name())
        && Collections.max(config.value(RATES)) * Estimates.seconds(config.value(TIME))
            > KeyChecks.APPENDS_MAX) {
      throw config.refusal(
          TIME,
          "at the highest of rates more than "
              + KeyChecks.APPENDS_MAX
              + " appends; lower one of them");
    }
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    RatePlan plan =
        new RatePlan(
            cells(draft, config.value(REPLICAS)),
            config.value(RATES),
            config.value(TIME),
            config.value(RunKeys.WARMUP),
            config.value(LATENCY_MAX),
            config.value(STEPS),
            Math.max(config.repetitions(), config.value(CellKeys.LATENCY_REPETITIONS)));
    if (plan.ladder().stream().noneMatch(plan::carries)) {
      throw new ConfigException(
          "rateTime: at none of rates are there the "
              + RatePlan.appendsMin()
              + " appends that a p99 takes in two thirds of it; raise it, or add a higher rate");
    }
    draft.trials(builder -> builder.rate(plan));
  }

  /**
   * Returns the cells to sweep. Each backend runs in the flush classes (fsync modes) that the
   * {@code deployments} setting gives it, or else in the run's first flush class.
   */
  private static List<Cell> cells(PlanDraft draft, List<Integer> counts) {
    RunConfig config = draft.config();
    List<Cell> cells = new ArrayList<>();
    for (Flush flush : config.grid().flushes()) {
      List<String> backends =
          config.grid().backends().stream()
              .filter(backend -> FlushChoices.orFirst(config, backend).contains(flush))
              .toList();
      cells.addAll(draft.designs(backends, counts, flush));
    }
    return cells;
  }

  /**
   * Returns the heaviest load that each sweep can send. The load is heaviest if the cluster
   * sustains every rate but the last, so that the sweep then bisects just below the last rate.
   */
  @Override
  public List<PlannedLoad> loadsAtOwnRates(Plan plan) {
    RatePlan own = plan.rate();
    if (own == null) {
      return List.of();
    }
    double seconds = Estimates.seconds(own.warmUp().plus(own.length()));
    List<PlannedLoad.Phase> phases = new ArrayList<>();
    own.ladder().forEach(rate -> phases.add(phase(plan, rate, seconds)));
    phases.add(phase(plan, Collections.max(own.ladder()), own.steps() * seconds));
    String keys = "rates, rateTime or rateSteps";
    WarmUpLimits limits = plan.loadSpec().warmUpLimits(own.warmUp());
    return own.cells().stream()
        .map(
            cell ->
                new PlannedLoad(
                    List.of(cell),
                    phases,
                    Unpaced.ofWarmUp(limits, Estimates.warmUp(plan.loadSpec(), cell), 1),
                    cell.topology() == Topology.EMBEDDED,
                    keys))
        .toList();
  }

  private static PlannedLoad.Phase phase(Plan plan, int rate, double seconds) {
    return new PlannedLoad.Phase(rate, RateGroups.size(plan, rate), seconds);
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    RatePlan own = plan.rate();
    return own == null
        ? List.of()
        : order.repeated(
            own.clusters(), own.cells(), (cell, fork) -> List.of(new Step.RateStep(cell, fork)));
  }

  @Override
  public Optional<Task> task(Plan plan, Step step) {
    if (!(step instanceof Step.RateStep own)) {
      return Optional.empty();
    }
    RateFollowUp sweep = new RateFollowUp(plan, own);
    if (plan.steps().stream().anyMatch(sweep::follows)) {
      return Optional.empty();
    }
    return Optional.of(
        new Task(
            "at most " + sweep.loads() + " rates",
            sweep.secondsAlone(),
            Estimates.scalableWarmUp(plan.loadSpec(), own.cell()),
            trial -> sweep.run(trial, null).progress()));
  }

  @Override
  public List<FollowUp> followUps(Plan plan, Step.LoadStep step) {
    return plan.steps().stream()
        .filter(Step.RateStep.class::isInstance)
        .map(one -> new RateFollowUp(plan, (Step.RateStep) one))
        .filter(sweep -> sweep.follows(step))
        .map(FollowUp.class::cast)
        .toList();
  }

  static String progress(RateFinding finding, RatePlan plan) {
    NavigableMap<Integer, RateVerdict> verdicts = RateClimb.verdicts(finding, plan);
    Integer held = RateClimb.highestHeld(verdicts);
    return String.format(
        Locale.ROOT,
        "%d rates up to %d/s; %s a p99 of at most %s%s",
        verdicts.size(),
        verdicts.isEmpty() ? 0 : verdicts.lastKey(),
        held == null ? "none held" : held + "/s held",
        Figure.of(plan.latencyMax().toNanos() / 1e6, "ms", 1).text(),
        finding.failure() == null ? "" : "; FAILED: " + finding.failure());
  }
}
