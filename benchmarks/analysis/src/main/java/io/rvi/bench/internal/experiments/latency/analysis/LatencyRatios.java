package io.rvi.bench.internal.experiments.latency.analysis;

import io.rvi.bench.analysis.internal.CellFilter;
import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.analysis.internal.PairedRatio.Series;
import io.rvi.bench.analysis.internal.Pairing;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.report.internal.DescribedFigure;
import io.rvi.bench.report.internal.Measurement;
import io.rvi.bench.report.internal.RatioTable;
import io.rvi.bench.report.internal.RatioTable.Terms;
import io.rvi.bench.report.internal.document.Section;
import io.rvi.bench.result.internal.meaning.Basis;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ratios between the loads of a repetition: backends, acknowledgement rules, replica counts and
 * flush classes.
 */
final class LatencyRatios {
  /** The first part of their ids. */
  static final String RATIO = "ratio";

  static final String P50_AGAINST = "p50.against-";
  static final String AGAINST_MAJORITY = P50_AGAINST + "majority";

  /** Other replica counts are compared with this one, or else with the smallest. */
  private static final int USUAL_REPLICAS = 3;

  private final RunData run;
  private final Map<Cell, DecisionTable.Load> loads = new LinkedHashMap<>();
  private final RatioTable backends = new RatioTable();
  private final RatioTable rules = new RatioTable();
  private final RatioTable others = new RatioTable();

  LatencyRatios(RunData run) {
    this.run = run;
    for (DecisionTable.Row row : run.table().rows()) {
      Figure p50 = row.load().p50();
      run.plan().cells().stream()
          .filter(cell -> cell.name().equals(row.cell()) && p50.value() != null && !p50.atLeast())
          .forEach(cell -> loads.put(cell, row.load()));
    }
    for (Cell cell : loads.keySet()) {
      addBackends(cell);
      addSiblings(cell);
      addBaseline(cell);
    }
    run.plan().cells().stream()
        .map(Floors::rules)
        .distinct()
        .filter(specs -> specs.size() > 1)
        .forEach(specs -> addRules(specs.get(0), specs.get(1)));
  }

  private DecisionTable.Load load(Cell cell) {
    return Objects.requireNonNull(loads.get(cell));
  }

  /** Against the first cell of each backend that is earlier in the alphabet. */
  private void addBackends(Cell cell) {
    Set<String> seen = new HashSet<>();
    for (Cell other : loads.keySet()) {
      if (Pairing.areCounterparts(cell, other)
          && other.backend().compareTo(cell.backend()) < 0
          && seen.add(other.backend())) {
        addMedians(backends, cell, other, other.backend(), "another backend's");
        others.add(
            new Terms(
                id(cell.name(), "burst.against-" + other.backend()),
                cell.name() + " burst throughput",
                other.name(),
                "Burst throughput over another backend's, in the same repetition.",
                Mark.union(load(cell).throughput().marks(), load(other).throughput().marks())),
            bursts(cell),
            bursts(other),
            forks -> how(cell, other, forks).load(LatencyReporter::fullSpeed));
      }
    }
  }

  private void addSiblings(Cell cell) {
    List<Cell> siblings =
        loads.keySet().stream()
            .filter(
                one ->
                    one.backend().equals(cell.backend())
                        && one.settings().equals(cell.settings())
                        && one.recordBytes() == cell.recordBytes())
            .toList();
    siblings.stream()
        .filter(one -> one.flush() == cell.flush())
        .min(
            Comparator.comparing((Cell one) -> one.replicas() != USUAL_REPLICAS)
                .thenComparing(Cell::replicas))
        .filter(one -> !one.equals(cell))
        .ifPresent(
            one ->
                addMedians(
                    others, cell, one, "n" + one.replicas(), "that with another replica count"));
    siblings.stream()
        .filter(one -> one.replicas() == cell.replicas())
        .min(Comparator.comparing(Cell::flush))
        .filter(one -> !one.equals(cell))
        .ifPresent(
            one ->
                addMedians(
                    others,
                    cell,
                    one,
                    "flush-" + one.flush().name().toLowerCase(Locale.ROOT),
                    "that of another flush class"));
  }

  private void addMedians(RatioTable table, Cell cell, Cell other, String name, String whose) {
    table.add(
        new Terms(
            id(cell.name(), P50_AGAINST + name),
            cell.name() + " p50",
            other.name(),
            "Median append latency over " + whose + ", in slices that took turns.",
            Mark.union(load(cell).p50().marks(), load(other).p50().marks())),
        Pairing.medians(run.findings(), cell),
        Pairing.medians(run.findings(), other),
        forks -> how(cell, other, forks));
  }

  private void addBaseline(Cell cell) {
    if (cell.declaresProtocol()) {
      others.add(
          new Terms(
              id(cell.name(), P50_AGAINST + "baseline"),
              cell.name() + " p50",
              "its baseline",
              "Median append latency over its baseline's, in slices that took turns.",
              load(cell).p50().marks()),
          Pairing.medians(run.findings(), cell),
          baseline(Floors.name(Floors.under(cell), run.plan().shape())),
          forks -> how(cell, cell, forks));
    }
  }

  private void addRules(FloorSpec all, FloorSpec majority) {
    Shape shape = run.plan().shape();
    String direct = CellFilter.isOnHosts(run.plan()) ? "the hosts' network" : "loopback";
    addRules(
        all,
        Floors.name(all, shape),
        Floors.name(majority, shape),
        shape.linkDelay() == null ? direct : "links of " + shape.linkDelay());
    addRules(all, Floors.jitterName(all), Floors.jitterName(majority), "links of " + Floors.JITTER);
  }

  private void addRules(FloorSpec spec, String all, String majority, String links) {
    String what =
        "all of "
            + spec.replicas()
            + ", flush "
            + spec.flush().name().toLowerCase(Locale.ROOT)
            + ", "
            + links;
    rules.add(
        new Terms(
            id(all, AGAINST_MAJORITY),
            what,
            "a majority",
            "Median latency of the baseline when it waits for all followers, over that for a majority ("
                + what
                + ").",
            List.of()),
        baseline(all),
        baseline(majority),
        forks ->
            Measurement.ofLoads(LatencyReporter.NAME, all, forks)
                .with(Basis.Trait.OWN_MARKS)
                .asBaseline());
  }

  private static String id(String cell, String metric) {
    return RATIO + "/" + cell + "/" + metric;
  }

  private static Measurement how(Cell cell, Cell other, int forks) {
    return LatencyReporter.loads(cell.name(), forks).comparing(List.of(other.name()));
  }

  private List<Series> baseline(String name) {
    return run.findings().floors().stream()
        .filter(found -> found.floor().equals(name))
        .flatMap(found -> Series.of(found.fork(), found.slices()))
        .toList();
  }

  private List<Series> bursts(Cell cell) {
    List<Series> series = new ArrayList<>();
    for (CellFinding found : CellFilter.found(run.findings(), cell)) {
      LoadFinding load = found.load();
      if (load != null && load.slices() != null) {
        series.add(
            new Series(found.fork(), load.slices().set(), List.of(load.throughputPerSecond())));
      }
    }
    return series;
  }

  List<DescribedFigure> figures() {
    return Stream.of(backends, rules, others).flatMap(table -> table.figures().stream()).toList();
  }

  List<Section> mainSections() {
    return Stream.concat(
            backends
                .sections("Backends in pairs", "Median append latency, one backend over the other")
                .stream(),
            rules
                .sections(
                    "All against majority",
                    "The baseline (bare sockets and files) under both acknowledgement rules")
                .stream())
        .toList();
  }

  List<Section> otherSections() {
    return others.sections(
        "Other paired ratios", "Replica counts, flush classes, baselines and burst throughput");
  }
}
