package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.internal.engine.PlannedLoad;
import io.rvi.bench.internal.engine.PlannedLoad.Phase;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.SharedClusters;
import io.rvi.bench.internal.stored.plan.Layouts;
import io.rvi.bench.internal.stored.plan.LoadLevel;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.trial.BaselineTarget;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.internal.trial.FollowUp;
import io.rvi.bench.internal.trial.LoadTarget;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.internal.trial.PairedGroup;
import io.rvi.bench.internal.trial.SlicedBaseline;
import io.rvi.bench.internal.trial.Slicing;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One repetition: fresh clusters and baselines that are alive together, and take short slices in
 * random order. A high rate follows the base rate, and bursts come last, because the write-back of
 * a heavier load's data would disturb the latencies of a lighter one.
 */
record LatencyRun(Plan plan, Step.LoadStep step) {
  /** Several heartbeats of every topic. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(2);

  /** Measures, adds the findings to the context's, and returns the follow-ups' progress lines. */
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

  /** The work of other experiments that follows in this repetition's JVMs. */
  List<FollowUp> followUps() {
    return Experiments.collect(experiment -> experiment.followUps(plan, step));
  }

  /** The cells of each set of JVMs, the widest first. The sets take turns at being warmed first. */
  List<List<Cell>> clusters() {
    SharedClusters sharing = new SharedClusters(plan);
    List<List<Cell>> clusters = new ArrayList<>(Groups.by(step.cells(), sharing::clusterOf));
    clusters.sort(Comparator.comparing(cells -> cells.get(0).name()));
    Collections.rotate(clusters, Math.floorMod(plan.seed() + step.fork(), clusters.size()));
    return clusters;
  }

  /** None for several partitions or clients: the baseline replicates one log for one sender. */
  private List<SlicedBaseline> baselines(long seed) {
    List<SlicedBaseline> baselines =
        Pairing.applies(plan) && Layouts.isSingle(plan.shape())
            ? BaselineTarget.under(step.cells(), baselineShape(), seed)
            : List.of();
    if (Pairing.hasOnlyMedians(plan)) {
      baselines.forEach(SlicedBaseline::setUpBriefly);
    }
    return baselines;
  }

  /** A preview reports only the medians of its baselines, which need far fewer appends. */
  private Shape baselineShape() {
    return Pairing.isShortened(plan) ? Slicing.forMedians(plan.shape()) : plan.shape();
  }

  /** The memory of each set that {@link #run} would like to keep alive together. */
  List<List<MemoryBudget.Need>> needs(Function<Cell, ClusterSpec> specs) {
    List<List<MemoryBudget.Need>> sets = new ArrayList<>();
    for (List<List<Cell>> together :
        wanted(
            clusters(),
            cells -> cells.get(0).recordBytes(),
            cells -> List.of(cells.get(0).replicas(), cells.get(0).flush()))) {
      List<MemoryBudget.Need> set = new ArrayList<>();
      for (List<Cell> cells : together) {
        Cell widest = cells.get(0);
        set.add(ClusterTarget.need(ClusterTarget.spec(plan, widest, specs.apply(widest)), cells));
      }
      // There are baselines only with one partition, and thus with one set for each record size.
      baselines(plan.seed()).stream()
          .filter(one -> one.widest().recordBytes() == together.get(0).get(0).recordBytes())
          .forEach(one -> set.add(MemoryBudget.Need.ofBaseline(one.widest().replicas())));
      sets.add(set);
    }
    return sets;
  }

  /**
   * Record sizes follow each other, because each has its own clusters and no ratio compares them.
   * Idle partitions take CPU time, so with several only backends are paired.
   */
  private <T> List<List<T>> wanted(
      List<T> all, Function<T, ?> recordBytes, Function<T, ?> replicasAndFlush) {
    return Layouts.of(plan.shape()).partitions() > 1
        ? Groups.by(all, one -> List.of(recordBytes.apply(one), replicasAndFlush.apply(one)))
        : Groups.by(all, recordBytes);
  }

  /**
   * Splits the targets into sets that fit into memory. Backends are separated only as a last
   * resort.
   */
  private List<List<LoadTarget>> sets(List<LoadTarget> all, MemoryBudget memory) {
    return wanted(all, LoadTarget::recordBytes, one -> List.of(one.replicas(), one.flush()))
        .stream()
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

  private void measure(PairedGroup<LoadTarget> set, int number, Consumer<String> phases)
      throws InterruptedException {
    Shape shape = plan.shape();
    LoadTarget.measureLatency(set, number, Loads.rounds(shape), phases);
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
      set.inRounds(Loads.rounds(shape), LoadTarget::highRateSlices);
    }
    phases.accept(shape.saturation().isZero() ? "reading back" : "warming up for bursts");
    set.each(LoadTarget::endLatency);
    if (!shape.saturation().isZero()) {
      phases.accept("measuring bursts");
      set.each(LoadTarget::level);
      set.inRounds(Loads.throughputRounds(shape), LoadTarget::bursts);
    }
    set.each(LoadTarget::finish);
  }

  private boolean hasHighRate() {
    return LoadLevel.of(plan).contains(LoadLevel.HIGH);
  }

  /** Such as {@code 2000/s}. */
  String rate(LoadLevel level) {
    return Math.round(level.shape(plan).ratePerSecond()) + "/s";
  }

  /** How long the nodes' idle CPU time is measured; not at all where they have no processes. */
  private Duration idle() {
    return !Pairing.applies(plan) || isEmbedded()
        ? Duration.ZERO
        : Collections.min(List.of(IDLE_MAX, plan.shape().measured()));
  }

  private boolean isEmbedded() {
    return Pairing.isInOneJvm(plan) || step.cell().topology() == Topology.EMBEDDED;
  }

  /** What each set of JVMs is sent at both rates; nothing without a high rate. */
  List<PlannedLoad> loadsWithHighRate() {
    return hasHighRate() ? clusters().stream().map(this::atBothRates).toList() : List.of();
  }

  /** The topics of shared JVMs take turns during the warm-ups. */
  private PlannedLoad atBothRates(List<Cell> cells) {
    Shape high = LoadLevel.HIGH.shape(plan);
    double measured = Estimates.seconds(high.warmUp().plus(high.measured()));
    return new PlannedLoad(
        cells,
        List.of(
            new Phase(
                plan.shape().ratePerSecond(),
                measured + warmUpSeconds(cells.get(0)) / cells.size()),
            new Phase(
                high.ratePerSecond(), measured + Estimates.furtherWarmUp(high) / cells.size())),
        isEmbedded(),
        "highRatePerSecond, duration or warmup");
  }

  /** What {@code rvi plan} says of it. */
  String size() {
    Stream<String> rates =
        hasHighRate()
            ? Stream.of("at " + rate(LoadLevel.BASE) + " and " + rate(LoadLevel.HIGH))
            : Stream.empty();
    return Stream.concat(rates, followUps().stream().map(one -> "then " + one.name()))
        .collect(Collectors.joining(", "));
  }

  /** The expected duration. */
  double seconds() {
    Shape shape = plan.shape();
    double seconds =
        Estimates.seconds(idle())
            + followUps().stream().mapToDouble(FollowUp::seconds).sum()
            + baselines(0).stream().mapToDouble(SlicedBaseline::seconds).sum();
    for (List<Cell> cells : clusters()) {
      seconds +=
          Estimates.start(cells.get(0), 1)
              + warmUpSeconds(cells.get(0))
              + (hasHighRate() ? Estimates.furtherWarmUp(shape) : 0)
              + (shape.saturation().isZero() ? 0 : Estimates.furtherWarmUp(shape));
    }
    for (Cell cell : step.cells()) {
      double perLevel =
          Estimates.READ_BACK_S
              + Estimates.SLICE_S * Loads.rounds(shape)
              + Estimates.seconds(shape.warmUp().plus(shape.measured()));
      seconds += LoadLevel.of(plan).size() * perLevel + Estimates.seconds(shape.saturation());
      seconds +=
          Loads.delay(shape, cell).isPresent()
              ? Estimates.seconds(shape.warmUp().plus(Loads.ownTime(shape)))
              : 0;
    }
    return seconds;
  }

  /** The part of {@link #seconds} that lower JIT thresholds shorten. */
  double scalableSeconds() {
    return step.fork() == 0 || isEmbedded()
        ? 0
        : clusters().stream()
            .mapToDouble(cells -> Estimates.scalableWarmUp(plan.shape(), cells.get(0)))
            .sum();
  }

  private double warmUpSeconds(Cell cell) {
    // For medians, the backends warm up together, and only until a count of operations.
    return isEmbedded()
        ? Estimates.warmUpInOneJvm(plan.shape(), cell) / (Pairing.hasOnlyMedians(plan) ? 3 : 1)
        : Estimates.warmUp(plan.shape(), cell);
  }
}
