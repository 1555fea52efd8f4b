package io.rvi.bench.experiment.outage;

import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.OutageFinding.Gap;
import io.rvi.bench.finding.OutageFinding.Setup;
import io.rvi.bench.finding.OutageFinding.Trial;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Splits each mean outage into the failure detection timer, which is a setting, and the remaining
 * overhead. Means are used because a detector fires after a random time, so the two parts add up
 * only on average.
 *
 * @param rows ordered by cell, then by event
 */
public record OutageOverheads(List<Row> rows) {

  private static final double NS_PER_MS = 1e6;

  /**
   * One event in one cell.
   *
   * @param timerName the timer's name, or several names if the timer depended on the victim's role
   * @param timer the mean duration of the timers that writes waited for in the trials
   * @param overhead the mean outage minus {@code timer}
   */
  public record Row(
      String cell,
      OutageEvent event,
      Figure mean,
      String timerName,
      Figure timer,
      Figure overhead) {}

  /**
   * Returns the overheads of a run. There are no rows for an older run whose trials did not record
   * their timers.
   */
  public static OutageOverheads of(Plan plan, Findings findings) {
    List<Row> rows = new ArrayList<>();
    List<OutageFinding> all = Rules.of(plan).recordsTimers() ? findings.outages() : List.of();
    for (String cell : all.stream().map(OutageFinding::cell).distinct().sorted().toList()) {
      List<List<Trial>> clusters =
          all.stream().filter(one -> one.cell().equals(cell)).map(OutageFinding::trials).toList();
      for (OutageEvent event : OutageEvent.values()) {
        if (clusters.stream().flatMap(List::stream).anyMatch(trial -> trial.event() == event)) {
          rows.add(row(cell, event, clusters, TrialMeans.of(plan)));
        }
      }
    }
    return new OutageOverheads(rows);
  }

  /** Computes an event's row, given all trials of each cluster. */
  public static Row row(String cell, OutageEvent event, List<List<Trial>> all, TrialMeans means) {
    List<List<Trial>> clusters =
        all.stream()
            .map(own -> own.stream().filter(t -> t.event() == event && t.gap() != null).toList())
            .filter(own -> !own.isEmpty())
            .toList();
    List<Trial> trials = clusters.stream().flatMap(List::stream).toList();
    Figure mean = mean(clusters, OutageOverheads::outageMs, means);
    List<Setup> setups = trials.stream().map(Trial::setup).filter(Objects::nonNull).toList();
    String name =
        setups.stream().map(Setup::timer).distinct().sorted().collect(Collectors.joining(" or "));
    if (setups.isEmpty() || setups.stream().anyMatch(setup -> setup.timerMs() == null)) {
      Figure unknown = Figure.missing("ms", "the timer is unknown");
      return new Row(cell, event, mean, name, unknown, unknown);
    }
    double timerMs = trials.stream().mapToDouble(OutageOverheads::timerMs).average().orElseThrow();
    return new Row(
        cell,
        event,
        mean,
        name,
        Figure.of(timerMs, "ms", 0).withRemark("timer: " + name + "; computed from the settings"),
        trials.stream().noneMatch(trial -> gap(trial).ended())
            ? Figure.missing("ms", "writes did not resume")
            : mean(clusters, trial -> outageMs(trial) - timerMs(trial), means));
  }

  /**
   * Returns the mean over the trials, in milliseconds. It is a lower bound if any outage outlasted
   * its trial.
   */
  private static Figure mean(
      List<List<Trial>> clusters, ToDoubleFunction<Trial> ms, TrialMeans means) {
    double[][] values =
        clusters.stream()
            .map(own -> own.stream().mapToDouble(ms).toArray())
            .toArray(double[][]::new);
    if (values.length == 0) {
      return Figure.missing("ms", "no trial counts");
    }
    Figure mean = means.mean(values);
    return clusters.stream().flatMap(List::stream).allMatch(trial -> gap(trial).ended())
        ? mean
        : Figure.atLeast(Objects.requireNonNull(mean.value()), "ms", mean.forks());
  }

  private static Gap gap(Trial trial) {
    return Objects.requireNonNull(trial.gap());
  }

  private static double outageMs(Trial trial) {
    return gap(trial).lengthNs() / NS_PER_MS;
  }

  private static double timerMs(Trial trial) {
    return Objects.requireNonNull(Objects.requireNonNull(trial.setup()).timerMs());
  }
}
