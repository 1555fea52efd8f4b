package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.analysis.internal.LoadFigures;
import io.rvi.bench.analysis.internal.PairedRatio;
import io.rvi.bench.analysis.internal.PairedRatio.Series;
import io.rvi.bench.analysis.internal.Pairing;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.FloorFinding;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.load.floor.FloorSpec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** One cell at one distance, with its load in each repetition. */
public record DistanceFigures(
    RunData run, Cell cell, Distance distance, SortedMap<Integer, LoadFinding> byFork) {
  private record All(List<DistanceFigures> rows) {}

  /** The rows of a run, by cell and then distance; none if it lacks the experiment. */
  public static List<DistanceFigures> of(RunData run) {
    return run.derived(All.class, (plan, findings) -> new All(read(run))).rows();
  }

  private static List<DistanceFigures> read(RunData run) {
    Map<List<Object>, DistanceFigures> rows = new HashMap<>();
    for (DistanceFinding found : run.stored(Distance.NAME, DistanceFinding.class)) {
      Cell cell =
          run.plan().extras().stream()
              .filter(trial -> trial.experiment().equals(Distance.NAME))
              .map(Plan.Extra::cell)
              .filter(one -> one.name().equals(found.cell()))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "no distances were planned for " + found.cell()));
      for (DistanceFinding.Load load : found.loads()) {
        rows.computeIfAbsent(
                List.of(cell, load.distance()),
                absent -> new DistanceFigures(run, cell, load.distance(), new TreeMap<>()))
            .byFork()
            .put(found.fork(), load.found());
      }
    }
    return rows.values().stream()
        .sorted(
            Comparator.comparing((DistanceFigures row) -> row.cell().name())
                .thenComparingDouble(row -> row.distance().millis()))
        .toList();
  }

  List<LoadFinding> loads() {
    return List.copyOf(byFork.values());
  }

  /** The median append latency. */
  public Figure p50() {
    return new LoadFigures(run.plan()).percentile(loads(), LoadFinding::p50);
  }

  Figure p99() {
    return new LoadFigures(run.plan()).p99(loads());
  }

  /** The medians of its slices, by repetition. */
  List<Series> medians() {
    return byFork.entrySet().stream()
        .flatMap(one -> Series.of(one.getKey(), one.getValue().slices()))
        .toList();
  }

  /** The repetitions of a baseline at its distance, failed ones included. */
  public List<FloorFinding> baseline(FloorSpec rule) {
    return run.findings().floors().stream()
        .filter(found -> found.floor().equals(distance.baseline(rule)))
        .toList();
  }

  /** Whether it is another backend under the same conditions. */
  boolean isCounterpart(DistanceFigures other) {
    return distance.equals(other.distance) && Pairing.areCounterparts(cell, other.cell);
  }

  /** Whether a counterpart was not alive together with it. */
  public boolean wasApartFrom(DistanceFigures other) {
    return isCounterpart(other) && PairedRatio.wereApart(medians(), other.medians());
  }
}
