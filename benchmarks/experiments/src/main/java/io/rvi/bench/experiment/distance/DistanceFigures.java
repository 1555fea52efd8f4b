package io.rvi.bench.experiment.distance;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One design at one distance (an added round-trip time), with its load in each repetition. A design
 * is a cell together with its windows, which limit the requests in flight.
 *
 * @param cell the cell, whose settings include any windows that the experiment widened
 * @param flushes see {@link DistanceFinding#flushes}
 */
public record DistanceFigures(
    RunData run,
    Cell cell,
    Windows windows,
    Distance distance,
    List<Flush> flushes,
    SortedMap<Integer, LoadFinding> byFork) {
  private record All(List<DistanceFigures> rows) {}

  /**
   * Returns the rows of a run, ordered by design and then by distance. The list is empty if the run
   * did not include this experiment.
   */
  public static List<DistanceFigures> of(RunData run) {
    return run.derived(All.class, (plan, findings) -> new All(read(run))).rows();
  }

  private static List<DistanceFigures> read(RunData run) {
    Map<List<Object>, DistanceFigures> rows = new HashMap<>();
    for (DistanceFinding found : DistanceFinding.of(run)) {
      Cell cell = cell(run.plan(), found);
      for (DistanceFinding.Load load : found.loads()) {
        rows.computeIfAbsent(
                List.of(found.cell(), found.windows(), load.distance()),
                absent ->
                    new DistanceFigures(
                        run,
                        cell,
                        found.windows(),
                        load.distance(),
                        found.flushes(),
                        new TreeMap<>()))
            .byFork()
            .put(found.fork(), load.found());
      }
    }
    return rows.values().stream()
        .sorted(
            Comparator.comparing(DistanceFigures::design, WindowedDesign.ORDER)
                .thenComparing(DistanceFigures::distance, Distance.ORDER))
        .toList();
  }

  private static Cell cell(Plan plan, DistanceFinding found) {
    Cell planned =
        plan.extras().stream()
            .filter(trial -> trial.experiment().equals(Distance.NAME))
            .map(Plan.Extra::cell)
            .filter(one -> one.name().equals(found.cell()))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException("no distances were planned for " + found.cell()));
    Map<String, String> settings = new HashMap<>(planned.settings());
    settings.putAll(found.matched());
    return new Cell(
        planned.backend(),
        planned.replicas(),
        planned.flush(),
        planned.recordBytes(),
        planned.topology(),
        settings,
        planned.crashes(),
        planned.declaration());
  }

  public WindowedDesign design() {
    return WindowedDesign.of(cell, windows);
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

  /** The median latency of each slice (short measurement period), by repetition. */
  List<Series> medians() {
    return byFork.entrySet().stream()
        .flatMap(one -> Series.of(one.getKey(), one.getValue().slices()))
        .toList();
  }

  /** Returns the repetitions of a baseline at this row's distance, including failed ones. */
  public List<BaselineFinding> baseline(BaselineSpec rule) {
    return run.findings().baselines().stream()
        .filter(found -> found.baseline().equals(distance.baseline(rule)))
        .toList();
  }

  /**
   * Whether {@code other} is a different design that was measured in the same trials and at the
   * same distance.
   */
  boolean isCounterpart(DistanceFigures other) {
    return distance.equals(other.distance)
        && !design().equals(other.design())
        && cell.replicas() == other.cell.replicas()
        && cell.recordBytes() == other.cell.recordBytes()
        && (cell.flush() == other.cell.flush() || flushes.contains(other.cell.flush()));
  }

  /**
   * Whether {@code other} is a counterpart that, in some repetition, did not run at the same time
   * as this design.
   */
  public boolean wasApartFrom(DistanceFigures other) {
    return isCounterpart(other) && PairedRatio.wereApart(medians(), other.medians());
  }
}
