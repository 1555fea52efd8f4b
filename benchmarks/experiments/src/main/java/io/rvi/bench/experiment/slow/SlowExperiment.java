package io.rvi.bench.experiment.slow;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowLevels;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Task;
import io.rvi.bench.run.Trial;
import io.rvi.bench.trial.Baselines;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.MatchedWindows;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Delays, pauses or partitions followers under load while no node dies. */
public final class SlowExperiment extends SlowAnalysis implements Experiment {
  public static final Setting<List<Duration>> DELAYS =
      new Setting<>(
          "slowDelays",
          KeyChecks.listOf(SettingType.DURATION),
          "1ms, 5ms, 20ms, 100ms",
          "The one-way delays that the slow experiment adds to a follower's links, one delay at a"
              + " time.",
          SlowExperiment::validateDelays);

  public static final Setting<List<Integer>> FOLLOWERS =
      KeyChecks.counts(
          "slowFollowers",
          "1",
          "How many followers are slow at the same time. A number that is too large for a cluster"
              + " is skipped.");

  public static final Setting<Duration> PAUSE =
      new Setting<>(
          "slowPause",
          SettingType.DURATION,
          "300ms",
          "How long the slow experiment pauses a follower in every second. 0ms skips the pauses.",
          value -> value.toMillis() > 900 ? "must be 0ms to 900ms" : "");

  public static final Setting<Duration> TIME =
      new Setting<>(
          "slowTime",
          SettingType.DURATION,
          "10s",
          "How long each slowdown lasts.",
          value -> value.toMillis() < 1_000 || value.toSeconds() > 300 ? "must be 1s to 5min" : "");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("slowReplicas", "3", "Replica counts for the slow experiment.");

  public static final Setting<Duration> LINK_CUT =
      new Setting<>(
          "linkCut",
          SettingType.DURATION,
          "0ms",
          "How long the slow experiment cuts the link between the leader and one follower. 0ms"
              + " skips the cut.",
          value -> value.toSeconds() > 600 ? "must be 0ms to 10min" : "");

  public static final Setting<Boolean> MATCHED =
      Setting.of(
          "slowMatchedWindows",
          SettingType.BOOLEAN,
          "true",
          "Whether the slow experiment repeats its delays with matched windows, which let all"
              + " backends keep equally many messages in flight. This adds one cluster per cell"
              + " and repetition.");

  @Override
  public String summary() {
    return "slow followers";
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(DELAYS, FOLLOWERS, PAUSE, TIME, REPLICAS, LINK_CUT, MATCHED);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of("minInSync");
  }

  @Override
  public Optional<Setting<List<Integer>>> ownReplicas() {
    return Optional.of(REPLICAS);
  }

  @Override
  public Map<String, String> replacedKeys() {
    return Map.of(
        "replicas", REPLICAS.key(), "ratePerSecond", "outageRatePerSecond", "duration", TIME.key());
  }

  private static String validateDelays(List<Duration> delays) {
    return delays.stream().anyMatch(delay -> delay.toMillis() < 1 || delay.toMillis() > 10_000)
        ? "must be 1ms to 10s"
        : KeyChecks.validateList(delays);
  }

  @Override
  public void check(RunConfig config) {
    int levels =
        config.value(DELAYS).size() * config.value(FOLLOWERS).size()
            + (config.value(PAUSE).isZero() ? 0 : 1);
    // Each slowdown, including the link cut, is preceded by an undisturbed period of half of
    // slowTime.
    double seconds =
        (1.5 * levels + 0.5) * Estimates.seconds(config.value(TIME))
            + Estimates.seconds(config.value(LINK_CUT));
    if (config.value(Experiments.KEY).contains(name())
        && config.value(CellKeys.OUTAGE_RATE) * seconds > KeyChecks.APPENDS_MAX) {
      throw config.refusal(
          TIME,
          "at this outageRatePerSecond more than "
              + KeyChecks.APPENDS_MAX
              + " appends a cluster; lower one of them, or the number of levels");
    }
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    List<SlowLevel> levels = new ArrayList<>();
    for (int followers : config.value(FOLLOWERS)) {
      for (Duration delay : config.value(DELAYS)) {
        levels.add(new SlowLevel(SlowLevel.Kind.DELAY, delay.toMillis(), followers));
      }
    }
    addLevel(SlowLevel.Kind.PAUSES, config.value(PAUSE), levels);
    addLevel(SlowLevel.Kind.LINK_CUT, config.value(LINK_CUT), levels);
    List<Cell> planned =
        new ArrayList<>(draft.designs(config.value(REPLICAS), config.grid().mainFlush()));
    planned.removeIf(
        cell ->
            draft.skips(cell.backend(), "delayed and cut links to a follower", Feature.LINK_FAULTS)
                && config.value(PAUSE).isZero());
    SlowPlan own =
        new SlowPlan(
            planned,
            levels,
            config.value(TIME),
            config.repetitions(),
            config.value(CellKeys.OUTAGE_RATE));
    draft.trials(builder -> builder.slow(own));
    if (config.value(MATCHED)) {
      LoadSpec loadSpec = draft.loadSpec();
      List<Cell> cells = matchedCells(draft, own);
      for (int fork = 0; fork < own.clusters() && !cells.isEmpty(); fork++) {
        draft.trial(cells, fork, extras -> matchedTask(loadSpec, own, extras));
      }
    }
  }

  /**
   * Returns the link delays that apply to the cell. These slowdowns are repeated with matched
   * windows, which means that all backends get the same large limits on messages in flight.
   */
  private static List<SlowLevel> matchedLevels(SlowPlan plan, Cell cell) {
    return plan.levels().stream()
        .filter(level -> level.kind() == SlowLevel.Kind.DELAY && SlowLevels.appliesTo(level, cell))
        .toList();
  }

  /**
   * Returns the plan's cells with their replication windows matched. Backends that do not declare a
   * window are skipped.
   */
  private static List<Cell> matchedCells(PlanDraft draft, SlowPlan plan) {
    long roundTripMs =
        plan.levels().stream().mapToLong(SlowLevels::addedRoundTripMs).max().orElse(0);
    int inFlight =
        MatchedWindows.inFlight(plan.cells(), plan.ratePerSecond(), (double) roundTripMs);
    List<Cell> cells = new ArrayList<>();
    for (Cell cell : plan.cells()) {
      if (matchedLevels(plan, cell).isEmpty()) {
        continue;
      }
      if (MatchedWindows.statesWindow(cell)) {
        cells.add(MatchedWindows.of(cell, inFlight));
      } else {
        draft.note(MatchedWindows.skipped(cell));
      }
    }
    return cells;
  }

  private static Task matchedTask(LoadSpec loadSpec, SlowPlan slow, List<Plan.Extra> extras) {
    List<SlowLevel> levels =
        extras.stream()
            .flatMap(extra -> matchedLevels(slow, extra.cell()).stream())
            .distinct()
            .toList();
    return new Task(
        levels.size() + " levels with matched windows",
        extras.stream()
            .mapToDouble(
                extra -> seconds(loadSpec, slow, extra.cell(), matchedLevels(slow, extra.cell())))
            .sum(),
        extras.stream().mapToDouble(one -> Estimates.scalableWarmUp(loadSpec, one.cell())).sum(),
        trial -> {
          Random random = new Random(trial.seed());
          List<SlowLevel> order = new ArrayList<>(levels);
          Collections.shuffle(order, random);
          List<SlowRun> runs =
              extras.stream()
                  .map(
                      extra ->
                          new SlowRun(
                              trial,
                              SlowSteps.step(extra.cell(), extra.fork(), order),
                              new Step.CellStep(extra.cell(), extra.fork()),
                              slow,
                              loadSpec.warmUpLimits()))
                  .toList();
          List<SlowFinding> found = SlowRun.run(runs, trial.memory(), random);
          for (int i = 0; i < extras.size(); i++) {
            trial.store(extras.get(i), found.get(i));
          }
          return "matched windows, " + progress(found);
        });
  }

  private static void addLevel(SlowLevel.Kind kind, Duration time, List<SlowLevel> levels) {
    if (!time.isZero()) {
      levels.add(new SlowLevel(kind, time.toMillis(), 1));
    }
  }

  @Override
  public List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    List<Cell> cells =
        trial.step() instanceof Step.SlowStep own
            ? SlowSteps.together(plan, own).stream().map(Step.SlowStep::cell).toList()
            : trial.cells();
    return List.of(
        cells.stream().map(cell -> MemoryBudget.Need.of(specs.apply(cell), cell)).toList());
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    SlowPlan own = plan.slow();
    return own == null ? List.of() : SlowSteps.paired(own, order);
  }

  /**
   * Returns the task for a step. If the clusters of several steps are measured together, the first
   * step's task runs them all, and the other steps have no task.
   */
  @Override
  public Optional<Task> task(Plan plan, Step step) {
    if (!(step instanceof Step.SlowStep own)) {
      return Optional.empty();
    }
    List<Step.SlowStep> together = SlowSteps.together(plan, own);
    if (!together.get(0).equals(own)) {
      return Optional.empty();
    }
    SlowPlan slow = Objects.requireNonNull(plan.slow());
    double seconds =
        together.stream()
            .mapToDouble(
                one ->
                    seconds(plan.loadSpec(), slow, one.cell(), one.levels())
                        + Baselines.seconds(one, slow))
            .sum();
    String others =
        together.stream()
            .skip(1)
            .map(one -> ", in turn with " + one.cell().name())
            .collect(Collectors.joining());
    return Optional.of(
        new Task(
            own.levels().size() + " levels" + others,
            seconds,
            together.stream()
                .mapToDouble(one -> Estimates.scalableWarmUp(plan.loadSpec(), one.cell()))
                .sum(),
            trial -> run(trial, plan, together)));
  }

  private static double seconds(
      LoadSpec loadSpec, SlowPlan slow, Cell cell, List<SlowLevel> levels) {
    double seconds =
        Estimates.start(cell, 1)
            + Estimates.READ_BACK_S
            + Estimates.warmUp(loadSpec, cell)
            + Estimates.seconds(loadSpec.warmUp());
    for (SlowLevel level : levels) {
      seconds +=
          Estimates.seconds(SlowLevels.before(slow).plus(SlowLevels.length(slow, level)))
              + Estimates.HEAL_S;
    }
    return seconds;
  }

  private static String run(TrialContext trial, Plan plan, List<Step.SlowStep> steps)
      throws InterruptedException {
    SlowPlan slow = Objects.requireNonNull(plan.slow());
    List<SlowFinding> found =
        SlowRun.run(
            steps.stream()
                .map(step -> new SlowRun(trial, step, slow, plan.loadSpec().warmUpLimits()))
                .toList(),
            trial.memory(),
            new Random(trial.seed()));
    trial.found().slow.addAll(found);
    for (List<Step.SlowStep> alike : Groups.by(steps, one -> BaselineSpecs.under(one.cell()))) {
      // These cells have the same acknowledgement rule and share one baseline. Use the step with
      // the most slowdowns, because the baseline must cover all of them.
      Step.SlowStep step =
          Collections.max(
              alike,
              Comparator.comparingInt(
                  one -> one.cell().declaresProtocol() ? one.levels().size() : 0));
      trial
          .found()
          .baselines
          .addAll(
              new Baselines(trial.lab().testbed(), trial.work()).measure(step, slow, trial.seed()));
    }
    return progress(found);
  }

  private static String progress(List<SlowFinding> found) {
    return found.stream()
        .map(one -> (found.size() > 1 ? one.cell() + ": " : "") + progress(one))
        .collect(Collectors.joining("; "));
  }

  private static String progress(SlowFinding found) {
    long voids = found.levels().stream().filter(level -> level.voidBecause() != null).count();
    return LoadedCluster.progress(
        found.levels().size() + " levels", voids, found.audit(), found.failure());
  }
}
