package io.rvi.bench.internal.experiments.distance;

import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.analysis.internal.Loads;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.experiments.distance.analysis.Distance;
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
 * One repetition of cells with the same replica count and flush class. Their fresh clusters and the
 * baselines are alive together, and take slices at every distance in random order.
 *
 * @param shapes the load at each distance; all have the same rounds
 */
record DistanceRun(List<Plan.Extra> places, Map<Distance, Shape> shapes) {
  private Cell first() {
    return places.get(0).cell();
  }

  private List<SlicedBaseline> baselines(long seed) {
    return shapes.entrySet().stream()
        .map(
            one ->
                new SlicedBaseline(Floors.rules(first()), one.getValue(), false, seed)
                    .named(one.getKey()::baseline))
        .toList();
  }

  /** Measures, and returns a progress line. */
  String run(TrialContext context, MemoryBudget memory) throws InterruptedException {
    List<DistanceCluster> clusters =
        places.stream().map(place -> new DistanceCluster(context, place, shapes)).toList();
    List<LoadTarget> all = new ArrayList<>(clusters);
    baselines(context.seed())
        .forEach(one -> all.add(new BaselineTarget(one, context.work(), places.get(0).fork())));
    Map<LoadTarget, String> failures =
        PairedGroup.runInTurn(
            memory.split(all, LoadTarget::need, List.of(LoadTarget::getClass)),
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

  /** The expected duration. */
  double seconds() {
    Shape shape = shape();
    double load =
        Estimates.READ_BACK_S
            + Estimates.SLICE_S * Loads.rounds(shape)
            + Estimates.seconds(shape.warmUp().plus(shape.measured()));
    return baselines(0).stream().mapToDouble(SlicedBaseline::seconds).sum()
        + places.stream()
            .map(Plan.Extra::cell)
            .mapToDouble(
                cell ->
                    Estimates.start(cell, 1) + Estimates.warmUp(shape, cell) + shapes.size() * load)
            .sum();
  }

  /** The part of {@link #seconds} that lower JIT thresholds shorten. */
  double scalableSeconds() {
    return places.stream()
        .filter(place -> place.fork() > 0)
        .mapToDouble(place -> Estimates.scalableWarmUp(shape(), place.cell()))
        .sum();
  }
}
