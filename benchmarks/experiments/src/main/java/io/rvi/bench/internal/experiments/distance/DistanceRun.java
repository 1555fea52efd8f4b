package io.rvi.bench.internal.experiments.distance;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.stored.plan.BaselineSpecs;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.trial.BaselineTarget;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.internal.trial.LoadTarget;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.internal.trial.PairedGroup;
import io.rvi.bench.internal.trial.SlicedBaseline;
import io.rvi.bench.internal.trial.TrialContext;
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
 * @param shapes the load at each distance; all loads have the same number of rounds
 */
record DistanceRun(List<Contender> contenders, Map<Distance, Shape> shapes) {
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
                shapes.entrySet().stream()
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
        contenders.stream().map(one -> new DistanceCluster(context, one, shapes, flushes)).toList();
    List<LoadTarget> all = new ArrayList<>(clusters);
    int fork = contenders.get(0).place().fork();
    baselines(context.seed()).forEach(one -> all.add(new BaselineTarget(one, context, fork)));
    Map<LoadTarget, String> failures =
        PairedGroup.runInTurn(
            memory.split(all, LoadTarget::need, List.of(LoadTarget::getClass, LoadTarget::flush)),
            new Random(context.seed()),
            number ->
                together -> {
                  LoadTarget.measureLatency(
                      together, number, Loads.rounds(shape()), context.phases());
                  together.each(LoadTarget::finish);
                });
    all.forEach(one -> one.record(context.found(), failures.get(one)));
    return clusters.stream()
        .map(one -> one.progress(failures.get(one)))
        .collect(Collectors.joining("; "));
  }

  private Shape shape() {
    return shapes.values().iterator().next();
  }

  /** Returns the expected duration of the repetition in seconds. */
  double seconds() {
    Shape shape = shape();
    double loads = shapes.keySet().stream().mapToDouble(this::loadSeconds).sum();
    return baselines(0).stream().mapToDouble(SlicedBaseline::seconds).sum()
        + contenders.stream()
            .map(Contender::cell)
            .mapToDouble(cell -> Estimates.start(cell, 1) + Estimates.warmUp(shape, cell) + loads)
            .sum();
  }

  private double loadSeconds(Distance distance) {
    Shape shape = shape();
    double aroundSlice = Estimates.SLICE_S + ROUND_TRIPS_AFTER_SLICE * distance.millis() / 1e3;
    return Estimates.READ_BACK_S
        + aroundSlice * Loads.rounds(shape)
        + Estimates.seconds(shape.warmUp().plus(shape.measured()));
  }

  /** Returns the part of {@link #seconds} in which cold JVMs wait for a steady state. */
  double warmUpSeconds() {
    return contenders.stream()
        .mapToDouble(one -> Estimates.scalableWarmUp(shape(), one.cell()))
        .sum();
  }
}
