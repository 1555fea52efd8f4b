package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.latency.LatencyExperiment;
import io.rvi.bench.jmh.AppendLatency;
import io.rvi.bench.jmh.AppendThroughput;
import io.rvi.bench.jmh.Failover;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.InterleavedPlan;
import io.rvi.bench.jmh.JmhWarmUp;
import io.rvi.bench.jmh.OpenLoopLatency;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.LogHeap;
import io.rvi.bench.run.PlannedClusters;
import io.rvi.bench.run.PlannedLoad;
import io.rvi.bench.run.PlannedLoad.Unpaced;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.TimeRange;
import io.rvi.bench.run.Trial;
import io.rvi.bench.trial.Estimates;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Plans the forks of one combination, with the estimates that a run uses. A benchmark that runs an
 * experiment's trials is estimated from the plan that its fork builds, and any other one from
 * {@link #loadSpec}.
 */
final class CombinationPlanner {

  /** The time to start and stop a fork's JVM. */
  private static final double FORK_S = 2;

  /**
   * The time for one failover event, in seconds. It includes waiting for the cluster to settle, a
   * trial without a fault, the event itself, and the restart of the affected node.
   */
  private static final double EVENT_S = 7;

  /** A baseline comparison measures the baseline, then the cluster, then the baseline again. */
  private static final int LOADS_AROUND_BASELINE = 3;

  /** The share of a fork's warm-ups that the lower JIT thresholds of a paired benchmark leave. */
  private static final double LOWERED_WARM_UP_SHARE = 0.7;

  private static final String LENGTH_KEYS = "seconds or warmUpSeconds";
  private static final String OPEN_LOOP_KEYS = "ratePerSecond, " + LENGTH_KEYS;

  /**
   * A warm-up that ends before its cluster is steady.
   *
   * @param parameter the parameter that limits it
   */
  record ColdWarmUp(BenchmarkListEntry entry, String parameter, double seconds) {}

  private final JmhOptions options;
  private final BenchmarkListEntry entry;
  private final Combination combination;

  /** The first cell, which is the only one unless the benchmark is paired. */
  private final Cell cell;

  CombinationPlanner(JmhOptions options, BenchmarkListEntry entry, Combination combination) {
    this.options = options;
    this.entry = entry;
    this.combination = combination;
    this.cell = combination.cells().get(0);
  }

  /** Plans the forks of all benchmark modes, including warm-up forks. */
  Agenda.Item<Combination> plan() {
    if (!Selection.isTrial(entry)) {
      return timedByJmh();
    }
    if (is(Failover.class)) {
      return planned(
          TimeRange.ofStarts(Estimates.start(cell, 1) + iterations() * EVENT_S), List.of());
    }
    if (is(FailuresTolerated.class)) {
      return planned(Trial.range(Trial.of(crashes()), 1).times(iterations()), List.of());
    }
    return combination.isPaired() ? paired() : withBaselines();
  }

  private Agenda.Item<Combination> timedByJmh() {
    double warmUp = warmUpSeconds(cell, warmUpLimits());
    TimeValue each =
        options
            .getMeasurementTime()
            .orElse(entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME));
    double measured =
        options.isTimed(entry) ? options.measuredIterations(entry) * seconds(each) : 0;
    double rest = Estimates.start(cell, 1) + jmhWarmUpSeconds() + measured + Estimates.READ_BACK_S;
    boolean appends = is(AppendLatency.class) || is(AppendThroughput.class);
    return planned(
        TimeRange.ofLoads(warmUp + rest, warmUp, List.of(cell)),
        appends ? List.of(closedLoop(rest, "-i, -r, -wi or -w")) : List.of());
  }

  private Plan crashes() {
    FailuresTolerated.Faults faults = new FailuresTolerated.Faults();
    faults.ratePerSecond = number("ratePerSecond");
    faults.resumeMaxMs = number("resumeMaxMs");
    faults.lossRecords = number("lossRecords");
    List<Cell> cells = List.of(Repetitions.withCrashes(cell, true));
    return Planner.plan(Plan.builder(combination.name()).loadSpec(faults.loadSpec()).cells(cells));
  }

  private Agenda.Item<Combination> paired() {
    List<Cell> cells = combination.cells();
    Workload appends =
        InterleavedPlan.appends(
            combination.params().getOrDefault("arrivals", ""),
            new Workload.Layout(number("partitions"), number("producers"), number("consumers")));
    InterleavedPlan.Load load =
        new InterleavedPlan.Load(
            number("ratePerSecond"),
            number("seconds"),
            appends,
            options.linkDelay(),
            InterleavedPlan.untilDecided(options.p99Limit(), number(ShortestLoads.EXTRA)),
            Boolean.parseBoolean(combination.params().get(LatencyExperiment.BASELINE.key())),
            /* checksRate= */ false);
    Plan plan = InterleavedPlan.of(cells, load, number("warmUpSeconds"), 1);
    List<Trial> trials = Trial.of(plan);
    double extraS =
        load.untilDecided().map(one -> Estimates.seconds(one.extraTime())).orElse(0.0)
            * (1 + Estimates.SHARED_SLICE_S * Loads.rounds(plan.loadSpec()) / load.seconds());
    return planned(
        Trial.range(trials, LOWERED_WARM_UP_SHARE).plus(TimeRange.upTo(extraS)).times(iterations()),
        trials.stream()
            .filter(trial -> trial.step() instanceof Step.LoadStep)
            .flatMap(
                trial -> PlannedClusters.pairedLoads(plan, trial.cells(), OPEN_LOOP_KEYS).stream())
            .toList());
  }

  /** Plans a trial that measures one cluster between two runs of its baseline. */
  private Agenda.Item<Combination> withBaselines() {
    WarmUpLimits limits = warmUpLimits();
    double warmUp = warmUpSeconds(cell, limits);
    double fixed = Estimates.seconds(limits.min());
    int seconds = number("seconds");
    boolean isOpenLoop = is(OpenLoopLatency.class);
    double loads =
        isOpenLoop
            ? fixed + seconds + 2.0 * number("floorSeconds")
            : LOADS_AROUND_BASELINE * (double) seconds;
    double all = Estimates.start(cell, 1) + warmUp + loads + Estimates.READ_BACK_S;
    TimeRange time = TimeRange.ofLoads(all, warmUp - fixed, List.of(cell)).times(iterations());
    if ("read".equals(combination.params().get("operation"))) {
      return planned(time, List.of());
    }
    PlannedLoad load =
        isOpenLoop
            ? PlannedLoad.ofOpenLoop(loadSpec(limits), List.of(cell), isEmbedded(), OPEN_LOOP_KEYS)
            : closedLoop(seconds, LENGTH_KEYS);
    return planned(time, List.of(load));
  }

  private PlannedLoad closedLoop(double seconds, String keys) {
    WarmUpLimits limits = warmUpLimits();
    Unpaced appends = Unpaced.ofWarmUp(limits, warmUpSeconds(cell, limits), 1).plus(seconds);
    return new PlannedLoad(List.of(cell), List.of(), appends, isEmbedded(), keys);
  }

  private Agenda.Item<Combination> planned(TimeRange time, List<PlannedLoad> loads) {
    Collection<Mode> modes = options.getBenchModes();
    int runs = modes.contains(Mode.All) ? Mode.values().length - 1 : Math.max(1, modes.size());
    Path directory =
        Path.of(combination.params().getOrDefault("dataDir", dataDir())).toAbsolutePath();
    TimeRange each = TimeRange.ofStarts(FORK_S).plus(time);
    return new Agenda.Item<>(
        combination,
        runs * (combination.forks() + options.getWarmupForkCount().orElse(0)),
        each,
        each.middle(),
        List.of(
            new PlannedClusters(
                loads.stream().map(this::log).toList(),
                cell.topology().isRemote() ? Optional.empty() : Optional.of(directory))));
  }

  /** A combination lists its directory only if the command compares several. */
  private String dataDir() {
    return Selection.values(options, entry, "dataDir").iterator().next();
  }

  private LogHeap log(PlannedLoad load) {
    return new LogHeap(
        load,
        new Workload.Layout(Math.max(1, number("partitions")), Math.max(1, number("producers")), 0),
        Settings.resolve(Lab.backend(load.backend()).settings(), load.cells().get(0).settings()));
  }

  /** Returns the warm-up, if it is too short for one of the clusters. */
  Optional<ColdWarmUp> coldWarmUp() {
    String parameter = warmUpParameter();
    if (!combination.params().containsKey(parameter) || number(parameter) == JmhWarmUp.AUTOMATIC) {
      return Optional.empty();
    }
    double seconds = number(parameter) + jmhWarmUpSeconds();
    WarmUpLimits automatic = JmhWarmUp.limits(JmhWarmUp.AUTOMATIC);
    return combination.cells().stream().allMatch(one -> seconds >= warmUpSeconds(one, automatic))
        ? Optional.empty()
        : Optional.of(new ColdWarmUp(entry, parameter, seconds));
  }

  private String warmUpParameter() {
    return Selection.isTrial(entry) ? "warmUpSeconds" : "warmUpMaxSeconds";
  }

  private WarmUpLimits warmUpLimits() {
    int seconds = number(warmUpParameter());
    return Selection.isTrial(entry)
        ? JmhWarmUp.limits(seconds)
        : new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(seconds));
  }

  private double warmUpSeconds(Cell one, WarmUpLimits limits) {
    return isEmbedded()
        ? Estimates.warmUpInOneJvm(loadSpec(limits), one)
        : Estimates.warmUp(loadSpec(limits), one);
  }

  /** The combination's load in the terms of a run. A closed loop has no rate, and gets 1. */
  private LoadSpec loadSpec(WarmUpLimits limits) {
    return LoadSpec.builder(Math.max(1, number("ratePerSecond")))
        .warmUp(limits.min())
        .warmUpMax(limits.max())
        .measured(Duration.ofSeconds(number("seconds")))
        .build();
  }

  /** The length of JMH's warm-up iterations, or 0 if they have no fixed length. */
  private double jmhWarmUpSeconds() {
    TimeValue each =
        options.getWarmupTime().orElse(entry.getWarmupTime().orElse(Defaults.WARMUP_TIME));
    return options.isTimed(entry) ? warmUpIterations() * seconds(each) : 0;
  }

  private int warmUpIterations() {
    return options.getWarmupIterations().orElse(entry.getWarmupIterations().orElse(0));
  }

  private int iterations() {
    return warmUpIterations() + options.measuredIterations(entry);
  }

  private boolean isEmbedded() {
    return cell.topology() == Topology.EMBEDDED;
  }

  private boolean is(Class<?> benchmark) {
    return Selection.is(entry, benchmark);
  }

  private int number(String parameter) {
    return combination.number(parameter);
  }

  private static double seconds(TimeValue time) {
    return time.convertTo(TimeUnit.MILLISECONDS) / 1e3;
  }
}
