package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlannedLoad;
import io.rvi.bench.run.PlannedLoad.Phase;
import io.rvi.bench.run.PlannedLoad.Unpaced;
import io.rvi.bench.trial.BaselineTarget;
import io.rvi.bench.trial.CarriedRate;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.FollowUp;
import io.rvi.bench.trial.LoadTarget;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.OverloadException;
import io.rvi.bench.trial.PairedGroup;
import io.rvi.bench.trial.SlicedBaseline;
import io.rvi.bench.trial.Slicing;
import io.rvi.bench.trial.StepWork;
import io.rvi.bench.trial.TrialContext;
import io.rvi.bench.trial.TrialProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Runs one repetition. Fresh clusters and baselines are up at the same time, and are measured in
 * short slices in random order. The base rate comes first, then the high rate, and the bursts last,
 * because writing back a heavier load's data would disturb the latencies of a lighter one.
 */
record LatencyRun(Plan plan, Step.LoadStep step) {
  /** The longest idle period that is measured. It covers several heartbeats of every topic. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(2);

  /**
   * Runs the repetition, adds its findings to the context, and returns the follow-ups' progress
   * lines.
   */
  List<String> run(TrialContext context, MemoryBudget memory) throws InterruptedException {
    List<LoadTarget> all = new ArrayList<>();
    clusters().forEach(cells -> all.add(new ClusterTarget(context, plan, cells, step.fork())));
    baselines(context.seed())
        .forEach(baseline -> all.add(new BaselineTarget(baseline, context, step.fork())));
    Random order = new Random(context.seed());
    FollowUpRunner followUps = new FollowUpRunner(context, plan, followUps());
    int number = 0;
    for (List<LoadTarget> set : sets(all, memory)) {
      int own = number++;
      Map<LoadTarget, String> failures =
          PairedGroup.run(
              set,
              order,
              together -> {
                measure(together, own, context.phases());
                together.shuffled(followUps::runAfter);
              });
      set.forEach(one -> one.record(context.found(), failures.get(one)));
    }
    return followUps.finish();
  }

  /** Returns the work of other experiments that runs afterwards in this repetition's JVMs. */
  List<FollowUp> followUps() {
    return Experiments.collect(experiment -> experiment.followUps(plan, step));
  }

  /**
   * Groups the cells by the JVMs that they share, each group starting with the cell that has the
   * most replicas. The order rotates between repetitions, so that the same group is not always
   * warmed up first.
   */
  List<List<Cell>> clusters() {
    SharedClusters sharing = new SharedClusters(plan);
    List<List<Cell>> clusters = new ArrayList<>(Groups.by(step.cells(), sharing::clusterOf));
    clusters.sort(Comparator.comparing(cells -> cells.get(0).name()));
    Collections.rotate(clusters, Math.floorMod(plan.seed() + step.fork(), clusters.size()));
    return clusters;
  }

  /**
   * Returns the baselines to measure. There are none if the load has several partitions or clients,
   * because a baseline replicates one log for one sender. Nor are there any at rates that only a
   * batching client can send.
   */
  private List<SlicedBaseline> baselines(long seed) {
    boolean addsJitter = plan.loadSpec().linkDelay() == null && !isOnlyLatency(plan);
    List<SlicedBaseline> baselines =
        Pairing.applies(plan) && BaselineSpecs.whyNone(plan).isEmpty()
            ? BaselineTarget.under(step.cells(), baselineLoad(), addsJitter, seed)
            : List.of();
    if (Pairing.hasOnlyMedians(plan)) {
      baselines.forEach(SlicedBaseline::setUpBriefly);
    }
    return baselines;
  }

  /**
   * Returns the baselines' load spec, whose time is capped. A preview reports only their medians,
   * so it needs far fewer appends, and JMH reports nothing beyond their p99.
   */
  private LoadSpec baselineLoad() {
    LoadSpec capped = Loads.forBaseline(plan.loadSpec());
    if (Pairing.isShortened(plan)) {
      return Slicing.forMedians(capped);
    }
    return isOnlyLatency(plan) ? Loads.forP99(capped) : capped;
  }

  /**
   * Returns the memory needs of each set of clusters and baselines that {@link #run} tries to keep
   * running at the same time.
   */
  List<List<MemoryBudget.Need>> needs(Function<Cell, ClusterSpec> specs) {
    List<List<MemoryBudget.Need>> sets = new ArrayList<>();
    for (List<List<Cell>> together : Groups.by(clusters(), cells -> cells.get(0).recordBytes())) {
      List<MemoryBudget.Need> set = new ArrayList<>();
      for (List<Cell> cells : together) {
        Cell widest = cells.get(0);
        set.add(
            ClusterTarget.need(plan, ClusterTarget.spec(plan, widest, specs.apply(widest)), cells));
      }
      baselines(plan.seed()).stream()
          .filter(one -> one.widest().recordBytes() == together.get(0).get(0).recordBytes())
          .forEach(one -> set.add(MemoryBudget.Need.ofBaseline(one.widest().replicas())));
      sets.add(set);
    }
    return sets;
  }

  /**
   * Splits the targets into sets that fit into memory. Backends are separated only as a last
   * resort. Record sizes run one after another, because no ratio compares them.
   */
  private List<List<LoadTarget>> sets(List<LoadTarget> all, MemoryBudget memory) {
    return Groups.by(all, LoadTarget::recordBytes).stream()
        .flatMap(
            set ->
                memory
                    .split(
                        set,
                        LoadTarget::need,
                        List.of(LoadTarget::flush, LoadTarget::getClass, LoadTarget::replicas))
                    .stream())
        .toList();
  }

  private void measure(PairedGroup<LoadTarget> set, int number, TrialProgress phases)
      throws InterruptedException {
    LoadSpec loadSpec = plan.loadSpec();
    LoadTarget.warmUp(set, number, phases);
    if (number == 0 && plan.load() != null && Objects.equals(plan.load().checksRate(), true)) {
      phases.accept("checking that the CPUs carry " + rate(LoadLevel.BASE));
      requireCarried(set, (int) loadSpec.ratePerSecond());
    }
    // A fork may need all of its extra time or none, and most need much of it.
    Duration extra = untilDecided().map(LoadScope.UntilDecided::extraTime).orElse(Duration.ZERO);
    phases.endsIn(extra.multipliedBy(2).dividedBy(3).plusSeconds(Math.round(measuringSeconds())));
    LoadTarget.measureLatency(set, Loads.rounds(loadSpec), phases);
    if (untilDecided().isPresent()) {
      phases.accept("measuring until each p99 is decided");
      measureUndecided(set, untilDecided().get());
    }
    if (!idle().isZero()) {
      set.each(LoadTarget::beginIdle);
      Thread.sleep(idle().toMillis());
      set.each(LoadTarget::endIdle);
    }
    if (hasHighRate()) {
      phases.accept("warming up for " + rate(LoadLevel.HIGH));
      set.each(LoadTarget::settleAtHighRate);
      set.each(LoadTarget::level);
      phases.accept("measuring latency at " + rate(LoadLevel.HIGH));
      set.inRounds(Loads.rounds(loadSpec), LoadTarget::highRateSlices);
    }
    phases.accept(loadSpec.saturation().isZero() ? "reading back" : "warming up for bursts");
    set.each(LoadTarget::endLatency);
    if (!loadSpec.saturation().isZero()) {
      phases.accept("measuring bursts");
      set.each(LoadTarget::level);
      set.inRounds(Loads.throughputRounds(loadSpec), LoadTarget::bursts);
    }
    set.each(LoadTarget::finish);
  }

  private static void requireCarried(PairedGroup<LoadTarget> set, int asked)
      throws InterruptedException {
    CarriedRate rate = new CarriedRate(asked);
    set.each(one -> one.limit(rate));
    if (rate.lowered().isPresent()) {
      throw new OverloadException(asked, rate.lowered().getAsInt());
    }
  }

  private Optional<LoadScope.UntilDecided> untilDecided() {
    return Optional.ofNullable(plan.load()).map(LoadScope::untilDecided);
  }

  /**
   * Runs further rounds. A load that is decided takes no more turns and so stays decided, which
   * keeps each load's slices aligned with the rounds.
   */
  private void measureUndecided(PairedGroup<LoadTarget> set, LoadScope.UntilDecided wanted)
      throws InterruptedException {
    LoadSpec loadSpec = plan.loadSpec();
    long turnsLeft =
        wanted.extraTime().dividedBy(loadSpec.measured().dividedBy(Loads.rounds(loadSpec)));
    while (true) {
      Map<LoadTarget, List<StepWork>> open = new HashMap<>();
      set.each(one -> open.put(one, one.undecidedSlices(wanted.limit())));
      int turns = open.values().stream().mapToInt(List::size).sum();
      if (turns == 0 || turns > turnsLeft) {
        return;
      }
      turnsLeft -= turns;
      set.inRounds(1, one -> open.getOrDefault(one, List.of()));
    }
  }

  private boolean hasHighRate() {
    return LoadLevel.of(plan).contains(LoadLevel.HIGH);
  }

  /** Formats the base or high rate, for example as {@code 2000/s}. */
  String rate(LoadLevel level) {
    return Math.round(level.loadSpec(plan).ratePerSecond()) + "/s";
  }

  /** Returns how long to measure the nodes' idle CPU time. */
  private Duration idle() {
    return !Pairing.applies(plan) || isEmbedded() || isOnlyLatency(plan)
        ? Duration.ZERO
        : Collections.min(List.of(IDLE_MAX, plan.loadSpec().measured()));
  }

  static boolean isOnlyLatency(Plan plan) {
    return plan.load() != null && Objects.equals(plan.load().onlyLatency(), true);
  }

  private boolean isEmbedded() {
    return Pairing.isInOneJvm(plan) || step.cell().topology() == Topology.EMBEDDED;
  }

  /**
   * Returns the load that each set of JVMs receives at both rates, or an empty list if no high rate
   * is planned.
   */
  List<PlannedLoad> loadsWithHighRate() {
    return hasHighRate() ? clusters().stream().map(this::atBothRates).toList() : List.of();
  }

  /**
   * Returns the planned load of cells that share JVMs. The warm-ups alternate between their topics,
   * so each topic receives only a share of the warm-up load.
   */
  private PlannedLoad atBothRates(List<Cell> cells) {
    LoadSpec high = LoadLevel.HIGH.loadSpec(plan);
    double measured = Estimates.seconds(high.warmUp().plus(high.measured()));
    return new PlannedLoad(
        cells,
        List.of(
            Phase.of(plan.loadSpec(), measured + warmUpSeconds(cells.get(0)) / cells.size()),
            Phase.of(high, measured + Estimates.furtherWarmUp(high) / cells.size())),
        Unpaced.ofWarmUp(plan.loadSpec().warmUpLimits(), warmUpSeconds(cells.get(0)), cells.size())
            .plus(Estimates.seconds(plan.loadSpec().saturation())),
        isEmbedded(),
        "highRatePerSecond, duration or warmup");
  }

  /** Describes this repetition's rates and follow-ups for {@code rvi plan}. */
  String size() {
    Stream<String> rates =
        hasHighRate()
            ? Stream.of("at " + rate(LoadLevel.BASE) + " and " + rate(LoadLevel.HIGH))
            : Stream.empty();
    return Stream.concat(rates, followUps().stream().map(one -> "then " + one.name()))
        .collect(Collectors.joining(", "));
  }

  /** Returns the expected duration of the repetition in seconds. */
  double seconds() {
    double seconds = measuringSeconds();
    for (List<Cell> cells : clusters()) {
      List<List<Cell>> started =
          hasOneServerJvm(cells.get(0)) ? ClusterTarget.byCluster(plan, cells) : List.of(cells);
      seconds += started.stream().mapToDouble(own -> Estimates.start(own.get(0), 1)).sum();
      seconds += warmUps(cells.get(0)).sum();
    }
    return seconds;
  }

  /** The part of {@link #seconds} beside the clusters' starts and warm-ups. */
  private double measuringSeconds() {
    LoadSpec loadSpec = plan.loadSpec();
    double seconds =
        Estimates.seconds(idle())
            + followUps().stream().mapToDouble(FollowUp::seconds).sum()
            + baselines(0).stream().mapToDouble(SlicedBaseline::seconds).sum();
    for (Cell cell : step.cells()) {
      double perLevel =
          Estimates.READ_BACK_S
              + (hasOneServerJvm(cell) ? Estimates.SHARED_SLICE_S : Estimates.SLICE_S)
                  * Loads.rounds(loadSpec)
              + Estimates.seconds(loadSpec.warmUp().plus(loadSpec.measured()));
      for (LoadLevel level : LoadLevel.of(plan)) {
        seconds += level.isLong(plan) ? Estimates.readBack(level.loadSpec(plan), cell) : 0;
      }
      seconds += LoadLevel.of(plan).size() * perLevel + Estimates.seconds(loadSpec.saturation());
      seconds +=
          Loads.delay(loadSpec, cell).isPresent() && !isOnlyLatency(plan)
              ? Estimates.seconds(loadSpec.warmUp().plus(Loads.ownTime(loadSpec)))
              : 0;
    }
    return seconds;
  }

  /** Returns the part of {@link #seconds} that waits for a steady state. */
  double warmUpSeconds() {
    double fixed = Estimates.seconds(plan.loadSpec().warmUpLimits().min());
    return clusters().stream()
        .flatMapToDouble(cells -> warmUps(cells.get(0)))
        .map(seconds -> Math.max(0, seconds - fixed))
        .sum();
  }

  /** Returns the seconds of a cluster's warm-ups for the base rate, the high rate and bursts. */
  private DoubleStream warmUps(Cell cell) {
    double further = Estimates.furtherWarmUp(plan.loadSpec());
    return DoubleStream.of(
        warmUpSeconds(cell),
        hasHighRate() ? further : 0,
        plan.loadSpec().saturation().isZero() ? 0 : further);
  }

  private boolean hasOneServerJvm(Cell cell) {
    return new SharedClusters(plan).hasOneServerJvm(cell);
  }

  private double warmUpSeconds(Cell cell) {
    if (hasOneServerJvm(cell)) {
      return Estimates.warmUpInServerJvm(plan.loadSpec(), cell);
    }
    // If only medians are measured, the backends warm up together, and only until they reach a
    // fixed number of operations.
    return isEmbedded()
        ? Estimates.warmUpInOneJvm(plan.loadSpec(), cell) / (Pairing.hasOnlyMedians(plan) ? 3 : 1)
        : Estimates.warmUp(plan.loadSpec(), cell);
  }
}
