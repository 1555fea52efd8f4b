package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.link.Delay;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedLoad;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Task;
import io.rvi.bench.run.Trial;
import io.rvi.bench.trial.Baselines;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.Slicing;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Measures each cell's open-loop latency and burst throughput, interleaved with the baseline. */
public final class LatencyExperiment extends LatencyAnalysis implements Experiment {
  /** The value that selects every replica count of the run. */
  public static final String EVERY = "every";

  public static final Setting<List<String>> REPLICAS =
      new Setting<>(
          "latencyReplicas",
          KeyChecks.listOf(SettingType.NAME),
          EVERY,
          "The replica counts at which latency is measured. With every, these are all counts in"
              + " replicas.",
          LatencyExperiment::validateReplicas);

  public static final Setting<Integer> ROUNDS =
      KeyChecks.range(
          "latencyRounds",
          3,
          3,
          30,
          "The number of slices into which duration is split. The loads of a repetition take"
              + " turns, one slice at a time. rvi lowers a preset's number for short loads and"
              + " slow links.");

  public static final Setting<Boolean> BASELINE =
      Setting.of(
          "latencyBaseline",
          SettingType.BOOLEAN,
          "true",
          "Whether the latency experiment also measures the baselines, which show what the protocol"
              + " alone costs. Without them, a load on one backend ends up to five times sooner.");

  public static final Setting<Integer> HIGH_RATE =
      KeyChecks.range(
          "highRatePerSecond",
          0,
          0,
          20_000,
          "A second, higher append rate at which the latency experiment measures the same"
              + " clusters, for the same duration. 0 skips it.");

  /**
   * The failure detection time must be at least this many times the mean round-trip time that
   * {@code roundTrip} adds.
   */
  private static final int TRIPS_A_DETECTION = 4;

  @Override
  public String summary() {
    return "with burst throughput";
  }

  @Override
  public boolean delaysLinks() {
    return true;
  }

  @Override
  public Set<String> benchmarks() {
    return Set.of(
        "AgainstFloor",
        "AppendLatency",
        "AppendThroughput",
        "LatencyByReplicas",
        "OpenLoopLatency",
        "ReadLatency",
        "ReadThroughput",
        "SaturationAgainstFloor");
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(
        CellKeys.SATURATION,
        CellKeys.ROUND_TRIP,
        REPLICAS,
        CellKeys.LATENCY_REPETITIONS,
        ROUNDS,
        BASELINE,
        HIGH_RATE,
        OneJvm.KEY,
        CellKeys.ARRIVALS);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of(FlushChoices.KEY.key());
  }

  private static String validateReplicas(List<String> values) {
    boolean areKnown =
        values.equals(List.of(EVERY))
            || values.stream().allMatch(text -> text.strip().matches("[1-9]"));
    return areKnown ? KeyChecks.validateList(values) : "must be numbers from 1 to 9, or every";
  }

  /** The run's replica counts that {@link #REPLICAS} names. An empty list means every count. */
  private static List<Integer> counts(RunConfig config) {
    return config.value(REPLICAS).stream()
        .filter(text -> !text.equals(EVERY))
        .map(text -> Integer.parseInt(text.strip()))
        .filter(config.grid().replicas()::contains)
        .toList();
  }

  @Override
  public void check(RunConfig config) {
    List<Integer> counts =
        config.value(REPLICAS).stream()
            .filter(text -> !text.equals(EVERY))
            .map(Integer::valueOf)
            .toList();
    KeyChecks.requireAmongReplicas(config, REPLICAS, counts);
    boolean selected = config.value(Experiments.KEY).contains(name());
    boolean delayed =
        Experiments.all().stream()
            .anyMatch(
                one -> one.delaysLinks() && config.value(Experiments.KEY).contains(one.name()));
    if (CellKeys.linkDelay(config).isPresent() && !delayed) {
      throw config.refusal(
          CellKeys.ROUND_TRIP,
          "only cells of experiment latency or deployment have delayed links; add one or drop the key");
    }
    if (!config.value(CellKeys.ARRIVALS).equals("constant") && !selected) {
      throw config.refusal(
          CellKeys.ARRIVALS,
          "only the experiment latency supports arrivals other than constant; add it, or remove the key");
    }
    config.grid().backends().forEach(name -> checkDelay(config, name));
    if (selected) {
      checkHighRate(config);
    }
    if (config.value(OneJvm.KEY)
        && config.origin(OneJvm.KEY).isUsers()
        && (config.topology().isRemote()
            || config.grid().backends().stream()
                .anyMatch(name -> BackendSupport.of(name).lacks(Topology.EMBEDDED).isPresent()))) {
      throw config.refusal(
          OneJvm.KEY, "these hosts or backends need processes of their own; drop the key");
    }
  }

  private static void checkHighRate(RunConfig config) {
    int rate = config.value(HIGH_RATE);
    if (rate > 0 && !hasHighRate(config) && config.origin(HIGH_RATE).isUsers()) {
      throw config.refusal(
          HIGH_RATE,
          "must exceed ratePerSecond, "
              + config.value(RunKeys.RATE_PER_SECOND)
              + "; raise it or set it to 0");
    }
  }

  private static boolean hasHighRate(RunConfig config) {
    return config.value(HIGH_RATE) > config.value(RunKeys.RATE_PER_SECOND);
  }

  private static void checkDelay(RunConfig config, String name) {
    Duration detection = config.settingsOf(name).get(CommonSettings.FAILURE_DETECTION);
    Optional<String> why =
        CellKeys.linkDelay(config).flatMap(delay -> tooDistant(delay, name, detection));
    if (why.isPresent()) {
      throw config.refusal(CellKeys.ROUND_TRIP, why.get());
    }
  }

  /**
   * Complains of a link delay close to a backend's failure detection time, because it would shrink
   * the ISR and trigger elections.
   */
  public static Optional<String> tooDistant(String linkDelay, String backend, Duration detection) {
    Duration most = detection.dividedBy(TRIPS_A_DETECTION);
    double meanNs = 2 * Delay.parse(linkDelay).meanNs();
    return meanNs <= most.toNanos()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "the mean round trip of %.1f ms exceeds a quarter of failureDetection of %s, %d ms;"
                    + " lower this or raise that",
                meanNs / 1e6,
                backend,
                most.toMillis()));
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    if (!WorkloadKeys.layout(config).equals(Workload.Layout.SINGLE)) {
      draft.note("latency gets no baseline, prediction or claim: each " + Layouts.SINGLE_ONLY);
    }
    if (config.value(RunKeys.RATE_PER_SECOND) > Loads.RECORDED_RATE_MAX) {
      draft.note(
          "latency gets no baseline, which sends single appends, above a ratePerSecond of "
              + Loads.RECORDED_RATE_MAX);
    }
    if (config.value(HIGH_RATE) > 0 && !hasHighRate(config)) {
      draft.note(
          "latency skips the preset's highRatePerSecond, which does not exceed ratePerSecond");
    }
    for (Grid.Point point : draft.points()) {
      if (CellKeys.linkDelay(config).isEmpty()
          || !draft.skips(point.backend(), "latency with roundTrip", Feature.LINK_FAULTS)) {
        draft.grid(point, draft.swept(point));
      }
    }
    List<String> backends = draft.grid().stream().map(Cell::backend).toList();
    List<String> plain = draft.grid().stream().map(Cell::name).toList();
    int own = config.value(CellKeys.LATENCY_REPETITIONS);
    int forks = own == 0 ? config.repetitions() : own;
    List<Integer> counts = counts(config);
    boolean isOfAll = counts.isEmpty() && own == 0;
    draft.load(
        rounds(config),
        cells -> {
          // If only some replica counts are selected, omit the additional cells that differ only in
          // min.insync.replicas. That setting does not change which replicas an append waits for.
          List<String> names =
              cells.stream()
                  .filter(
                      cell ->
                          backends.contains(cell.backend())
                              && (counts.isEmpty() || counts.contains(cell.replicas())))
                  .map(Cell::name)
                  .filter(name -> isOfAll || plain.contains(name))
                  .toList();
          LoadScope scope = withOptions(LoadScope.builder(names, forks), config);
          boolean isUsual =
              isOfAll
                  && names.size() == cells.size()
                  && scope.equals(LoadScope.builder(names, forks).build());
          return isUsual ? Optional.empty() : Optional.of(scope);
        });
  }

  private static LoadScope withOptions(LoadScope.Builder scope, RunConfig config) {
    if (config.value(OneJvm.KEY)) {
      scope.oneJvm(true);
      if (config.preset() == Preset.BRIEF) {
        scope.haltsNodes();
      }
    }
    if (hasHighRate(config)) {
      scope.highRatePerSecond(config.value(HIGH_RATE));
    }
    if (!config.value(BASELINE)) {
      scope.skipsBaselines();
    }
    return scope.build();
  }

  private static int rounds(RunConfig config) {
    if (config.origin(ROUNDS).isUsers()) {
      return config.value(ROUNDS);
    }
    double appends =
        config.value(RunKeys.RATE_PER_SECOND) * Estimates.seconds(config.value(RunKeys.DURATION));
    return Slicing.rounds(
        config.value(ROUNDS),
        appends,
        config.value(RunKeys.WARMUP),
        CellKeys.linkDelay(config).map(Delay::parse));
  }

  @Override
  public Optional<Task> task(Plan plan, Step step) {
    LoadSpec loadSpec = plan.loadSpec();
    // If the plan measures its loads in alternating slices, a baseline step gets no task, because
    // the baseline's slices run within the load steps.
    if (step instanceof Step.BaselineStep own && !Pairing.applies(plan)) {
      return Optional.of(
          new Task("", Baselines.seconds(own, loadSpec), trial -> baseline(trial, loadSpec, own)));
    }
    if (step instanceof Step.CellStep own && Loads.hasLoad(Repetitions.of(plan).loadSpec(own))) {
      return task(plan, StepOrder.loadStep(List.of(own.cell()), own.fork()));
    }
    if (!(step instanceof Step.LoadStep own)) {
      return Optional.empty();
    }
    LatencyRun run = new LatencyRun(plan, own);
    return Optional.of(
        new Task(run.size(), run.seconds(), run.warmUpSeconds(), trial -> repetition(trial, run)));
  }

  private static String repetition(TrialContext trial, LatencyRun run) throws InterruptedException {
    int baselinesBefore = trial.found().baselines.size();
    List<String> followUps = run.run(trial, trial.memory());
    return LatencyProgress.describe(trial, run, baselinesBefore, followUps);
  }

  @Override
  public List<PlannedLoad> loadsAtOwnRates(Plan plan) {
    return plan.steps().stream()
        .filter(Step.LoadStep.class::isInstance)
        .limit(1)
        .flatMap(step -> new LatencyRun(plan, (Step.LoadStep) step).loadsWithHighRate().stream())
        .toList();
  }

  @Override
  public List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    return trial.step() instanceof Step.LoadStep own
        ? new LatencyRun(plan, own).needs(specs)
        : List.of();
  }

  private static String baseline(TrialContext trial, LoadSpec loadSpec, Step.BaselineStep step)
      throws InterruptedException {
    BaselineFinding finding =
        new Baselines(trial.lab().testbed(), trial.work()).measure(step, loadSpec, trial.seed());
    trial.found().baselines.add(finding);
    return finding.failure() != null
        ? "FAILED: " + finding.failure()
        : String.format(
            Locale.ROOT,
            "p50 %.3f ms back to back, %.3f ms at the rate",
            finding.closedP50Ns() / 1e6,
            finding.pacedP50Ns() / 1e6);
  }
}
