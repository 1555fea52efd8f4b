package io.rvi.bench.experiment.distance;

import io.rvi.api.Flush;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.trial.BaselineTarget;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.LoadTarget;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.PairedGroup;
import io.rvi.bench.trial.SlicedBaseline;
import io.rvi.bench.trial.TrialContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Runs one repetition of the designs that have the same replica count. Their fresh clusters and the
 * baselines are up at the same time. They are measured in short slices at every distance (a
 * round-trip time that is added between nodes), in random order.
 *
 * @param loadSpecs the load at each distance; all loads have the same number of rounds
 */
record DistanceRun(List<Contender> contenders, Map<Distance, LoadSpec> loadSpecs) {
  /**
   * The estimated number of round trips at the end of a slice, until its last append is
   * acknowledged and has reached every follower.
   */
  private static final int ROUND_TRIPS_AFTER_SLICE = 2;

  /**
   * Returns one baseline for each combination of a flush class and a distance that delays all
   * links.
   */
  List<SlicedBaseline> baselines(long seed) {
    return contenders.stream()
        .map(one -> BaselineSpecs.rules(one.cell()))
        .distinct()
        .flatMap(
            rules ->
                loadSpecs.entrySet().stream()
                    .filter(one -> one.getKey().delaysAll())
                    .map(
                        one ->
                            new SlicedBaseline(rules, one.getValue(), false, seed)
                                .named(one.getKey()::baseline)))
        .toList();
  }

  /** Runs the repetition, and returns a progress line. */
  String run(TrialContext context, MemoryBudget memory) throws InterruptedException {
    List<Flush> flushes =
        contenders.stream().map(one -> one.cell().flush()).distinct().sorted().toList();
    List<DistanceCluster> clusters =
        contenders.stream()
            .map(one -> new DistanceCluster(context, one, loadSpecs, flushes))
            .toList();
    List<LoadTarget> all = new ArrayList<>(clusters);
    int fork = contenders.get(0).place().fork();
    baselines(context.seed()).forEach(one -> all.add(new BaselineTarget(one, context, fork)));
    Map<LoadTarget, String> failures =
        PairedGroup.runInTurn(
            memory.split(all, LoadTarget::need, List.of(LoadTarget::getClass, LoadTarget::flush)),
            new Random(context.seed()),
            number ->
                together -> {
                  LoadTarget.warmUp(together, number, context.phases());
                  LoadTarget.measureLatency(together, Loads.rounds(loadSpec()), context.phases());
                  together.each(LoadTarget::finish);
                });
    all.forEach(one -> one.record(context.found(), failures.get(one)));
    return clusters.stream()
        .map(one -> one.progress(failures.get(one)))
        .collect(Collectors.joining("; "));
  }

  private LoadSpec loadSpec() {
    return loadSpecs.values().iterator().next();
  }

  /** Returns the expected duration of the repetition in seconds. */
  double seconds() {
    LoadSpec loadSpec = loadSpec();
    double loads = loadSpecs.keySet().stream().mapToDouble(this::loadSeconds).sum();
    return baselines(0).stream().mapToDouble(SlicedBaseline::seconds).sum()
        + contenders.stream()
            .map(Contender::cell)
            .mapToDouble(
                cell -> Estimates.start(cell, 1) + Estimates.warmUp(loadSpec, cell) + loads)
            .sum();
  }

  private double loadSeconds(Distance distance) {
    LoadSpec loadSpec = loadSpec();
    double aroundSlice = Estimates.SLICE_S + ROUND_TRIPS_AFTER_SLICE * distance.millis() / 1e3;
    return Estimates.READ_BACK_S
        + aroundSlice * Loads.rounds(loadSpec)
        + Estimates.seconds(loadSpec.warmUp().plus(loadSpec.measured()));
  }

  /** Returns the part of {@link #seconds} in which cold JVMs wait for a steady state. */
  double warmUpSeconds() {
    return contenders.stream()
        .mapToDouble(one -> Estimates.scalableWarmUp(loadSpec(), one.cell()))
        .sum();
  }
}
