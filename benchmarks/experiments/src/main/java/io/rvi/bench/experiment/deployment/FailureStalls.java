package io.rvi.bench.experiment.deployment;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Trial;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Victim;
import io.rvi.bench.experiment.deployment.DeploymentPlan.Event;
import io.rvi.bench.figure.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The stalls that one kind of failure caused in one configuration, by cluster and trial. */
record FailureStalls(
    DeploymentFigures deployed, Event event, List<List<Stalls>> clusters, long seed) {
  private static final double NS_PER_MS = 1e6;

  /** The stall of each partition in one trial. */
  record Stalls(Victim victim, List<Stall> partitions) {
    private Optional<Stall> longest(Function<Victim, List<Integer>> which) {
      return which.apply(victim).stream().map(partitions::get).reduce(Stall::or);
    }
  }

  static FailureStalls of(
      DeploymentFigures deployed,
      Event event,
      List<DeploymentFigures.Recorded> recorded,
      long thresholdNs,
      long seed) {
    List<List<Stalls>> clusters = new ArrayList<>();
    for (DeploymentFigures.Recorded cluster : recorded) {
      List<Stalls> trials = new ArrayList<>();
      for (Trial trial : cluster.found().trials()) {
        if (trial.event() == event) {
          trials.add(
              new Stalls(
                  trial.victim(),
                  cluster.appends().stream()
                      .map(own -> Stall.of(own, trial, thresholdNs))
                      .toList()));
        }
      }
      clusters.add(trials);
    }
    return new FailureStalls(deployed, event, clusters, seed);
  }

  int trials() {
    return clusters.stream().mapToInt(List::size).sum();
  }

  /** The median share of partitions that stalled. */
  Figure share() {
    return median(
        trial ->
            Optional.of(
                100.0
                    * trial.partitions().stream().filter(Stall::stalled).count()
                    / trial.partitions().size()),
        "%");
  }

  /**
   * Takes the longest stall among the selected partitions of the failed node in each trial, and
   * returns the median over the trials.
   */
  Figure stall(Function<Victim, List<Integer>> which) {
    Figure median = median(trial -> trial.longest(which).map(FailureStalls::ms), "ms");
    List<Stall> all = all(which);
    long open = all.stream().filter(stall -> !stall.ended()).count();
    if (open == 0) {
      return median;
    }
    double value = Objects.requireNonNull(median.value());
    return (2 * open >= all.size() ? Figure.atLeast(value, "ms", all.size()) : median)
        .withRemark("writes resumed in " + (all.size() - open) + " of " + all.size());
  }

  /** The longest stall of any partition in any trial. */
  Figure worst() {
    List<Stall> all = all(Victim::partitions);
    double longest = ms(all.stream().reduce(Stall.NONE, Stall::or));
    return all.stream().allMatch(Stall::ended)
        ? Figure.of(longest, "ms", all.size())
        : Figure.atLeast(longest, "ms", all.size());
  }

  private List<Stall> all(Function<Victim, List<Integer>> which) {
    return clusters.stream()
        .flatMap(List::stream)
        .flatMap(one -> one.longest(which).stream())
        .toList();
  }

  private static double ms(Stall stall) {
    return stall.lengthNs() / NS_PER_MS;
  }

  private Figure median(Function<Stalls, Optional<Double>> value, String unit) {
    return LoadFigures.medianOfTrials(
        clusters.stream()
            .map(
                own ->
                    own.stream()
                        .flatMap(one -> value.apply(one).stream())
                        .mapToDouble(Double::doubleValue)
                        .toArray())
            .filter(values -> values.length > 0)
            .toArray(double[][]::new),
        seed,
        unit);
  }
}
