package io.rvi.bench.experiment.latency;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.report.RatioTable.Terms;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Computes ratios between the loads of a repetition. They compare backends, acknowledgement rules,
 * replica counts, flush classes, and designs that differ in both backend and flush class.
 */
final class LatencyRatios {
  /** The first segment of each ratio's figure id. */
  static final String RATIO = "ratio";

  static final String P50_AGAINST = "p50.against-";
  static final String AGAINST_MAJORITY = P50_AGAINST + "majority";

  /**
   * The replica count with which the others are compared. If it was not run, the smallest is used.
   */
  private static final int USUAL_REPLICAS = 3;

  private static final String MEDIANS = "The ratio of median append latencies, measured in turns.";

  private final RunData run;
  private final RatioTable backends = new RatioTable();
  private final RatioTable designs = new RatioTable();
  private final RatioTable rules = new RatioTable();
  private final RatioTable others = new RatioTable();
  private final FsyncCosts fsync;

  /** A cell's load at one rate, for which a median latency is available. */
  private record Load(Cell cell, DecisionTable.Row row, LoadLevel level, Figure p50) {}

  LatencyRatios(RunData run) {
    this.run = run;
    this.fsync = new FsyncCosts(run);
    for (LoadLevel level : LoadLevel.of(run.plan())) {
      List<Load> loads = loads(level);
      for (Load load : loads) {
        addBackends(load, loads);
        addDesigns(load, loads);
        addSiblings(load, loads);
        if (level == LoadLevel.BASE) {
          addBaseline(load.cell(), load.p50());
        }
      }
    }
    run.plan().cells().stream()
        .map(BaselineSpecs::rules)
        .distinct()
        .filter(specs -> specs.size() > 1)
        .forEach(specs -> addRules(specs.get(0), specs.get(1)));
  }

  private List<Load> loads(LoadLevel level) {
    List<Load> loads = new ArrayList<>();
    for (DecisionTable.Row row : run.table().rows()) {
      Figure p50 =
          level == LoadLevel.BASE
              ? row.load().p50()
              : new LoadFigures(run.plan())
                  .percentile(run.findings().loads(row.cell(), level), LoadFinding::p50);
      run.plan().cells().stream()
          .filter(cell -> cell.name().equals(row.cell()) && p50.value() != null && !p50.atLeast())
          .forEach(cell -> loads.add(new Load(cell, row, level, p50)));
    }
    return loads;
  }

  /**
   * Compares a load with each alphabetically earlier backend, using that backend's first cell with
   * the same replica count, flush class and record size.
   */
  private void addBackends(Load load, List<Load> all) {
    Set<String> seen = new HashSet<>();
    for (Load other : all) {
      String backend = other.cell().backend();
      if (Pairing.areCounterparts(load.cell(), other.cell())
          && backend.compareTo(load.cell().backend()) < 0
          && seen.add(backend)) {
        addMedians(backends, load, other);
        if (load.level() == LoadLevel.BASE) {
          addBursts(load, other);
        }
      }
    }
  }

  private void addBursts(Load load, Load other) {
    others.add(
        new Terms(
            id(load.cell().name(), "burst.against-" + other.cell().backend()),
            load.cell().name() + " burst throughput",
            other.cell().name(),
            "The ratio of burst throughputs, in the same repetition.",
            Mark.union(
                load.row().load().throughput().marks(), other.row().load().throughput().marks())),
        bursts(load.cell()),
        bursts(other.cell()),
        forks -> how(load.cell(), other.cell(), forks).load(LatencyAnalysis::fullSpeed));
  }

  /**
   * Compares a load with each other backend in each flush class that syncs less often, using the
   * first such cell with the same replica count and record size.
   */
  private void addDesigns(Load load, List<Load> all) {
    Set<List<Object>> seen = new HashSet<>();
    for (Load other : all) {
      Cell cell = other.cell();
      if (!cell.backend().equals(load.cell().backend())
          && cell.flush().compareTo(load.cell().flush()) < 0
          && cell.replicas() == load.cell().replicas()
          && cell.recordBytes() == load.cell().recordBytes()
          && seen.add(List.of(cell.backend(), cell.flush()))) {
        addMedians(designs, load, other);
      }
    }
  }

  private void addSiblings(Load load, List<Load> all) {
    Cell cell = load.cell();
    List<Load> siblings =
        all.stream()
            .filter(
                one ->
                    one.cell().backend().equals(cell.backend())
                        && one.cell().settings().equals(cell.settings())
                        && one.cell().recordBytes() == cell.recordBytes())
            .toList();
    siblings.stream()
        .filter(one -> one.cell().flush() == cell.flush())
        .min(
            Comparator.comparing((Load one) -> one.cell().replicas() != USUAL_REPLICAS)
                .thenComparing(one -> one.cell().replicas()))
        .filter(one -> !one.equals(load))
        .ifPresent(one -> addMedians(others, load, one));
    siblings.stream()
        .filter(one -> one.cell().replicas() == cell.replicas())
        .min(Comparator.comparing(one -> one.cell().flush()))
        .filter(one -> !one.equals(load))
        .ifPresent(one -> addFlushClasses(load, one));
  }

  private void addFlushClasses(Load load, Load weakest) {
    addMedians(others, load, weakest);
    if (weakest.cell().flush() == Flush.NONE) {
      fsync.add(load.level(), load.row(), weakest.row(), marks(load, weakest));
    }
  }

  private void addMedians(RatioTable table, Load load, Load other) {
    LoadLevel level = load.level();
    String rate =
        LoadLevel.of(run.plan()).size() == 1
            ? ""
            : " at " + Digits.plain(level.loadSpec(run.plan()).ratePerSecond()) + "/s";
    table.add(
        new Terms(
            new LatencyIds(level).ratio(load.row(), other.row()).toString(),
            load.cell().name() + " p50" + rate,
            other.cell().name(),
            MEDIANS,
            marks(load, other)),
        Pairing.medians(run.findings(), load.cell().name(), level),
        Pairing.medians(run.findings(), other.cell().name(), level),
        forks ->
            LatencyAnalysis.loads(load.cell().name(), forks, level).comparing(other.cell().name()));
  }

  private static List<Mark> marks(Load load, Load other) {
    return Mark.union(load.p50().marks(), other.p50().marks());
  }

  private void addBaseline(Cell cell, Figure p50) {
    if (cell.declaresProtocol()) {
      others.add(
          new Terms(
              id(cell.name(), P50_AGAINST + "baseline"),
              cell.name() + " p50",
              "its baseline",
              MEDIANS,
              p50.marks()),
          Pairing.medians(run.findings(), cell),
          baseline(BaselineSpecs.name(BaselineSpecs.under(cell), run.plan().loadSpec())),
          forks -> LatencyAnalysis.loads(cell.name(), forks).againstBaseline());
    }
  }

  private void addRules(BaselineSpec all, BaselineSpec majority) {
    LoadSpec loadSpec = run.plan().loadSpec();
    String direct = CellFilter.isOnHosts(run.plan()) ? "the hosts' network" : "loopback";
    addRules(
        all,
        BaselineSpecs.name(all, loadSpec),
        BaselineSpecs.name(majority, loadSpec),
        loadSpec.linkDelay() == null ? direct : "links of " + loadSpec.linkDelay(),
        loadSpec.linkDelay() == null ? BaselineSpecs.OWN_JITTER : BaselineSpecs.CHOSEN_JITTER);
    addRules(
        all,
        BaselineSpecs.jitterName(all),
        BaselineSpecs.jitterName(majority),
        "links of " + BaselineSpecs.JITTER,
        BaselineSpecs.CHOSEN_JITTER);
  }

  private void addRules(
      BaselineSpec spec, String all, String majority, String links, String jitter) {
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
                + ("all of " + spec.replicas() + ", " + Figures.flush(spec.flush()) + ", " + links)
                + "); "
                + jitter
                + ".",
            List.of()),
        baseline(all),
        baseline(majority),
        forks ->
            Measurement.ofLoads(LatencyAnalysis.NAME, all, forks)
                .with(Basis.Trait.OWN_MARKS)
                .asBaseline());
  }

  private static String id(String cell, String metric) {
    return RATIO + "/" + cell + "/" + metric;
  }

  private static Measurement how(Cell cell, Cell other, int forks) {
    return LatencyAnalysis.loads(cell.name(), forks).comparing(other.name());
  }

  private List<Series> baseline(String name) {
    return run.findings().baselines().stream()
        .filter(found -> found.baseline().equals(name))
        .flatMap(found -> Series.of(found.fork(), found.slices()))
        .toList();
  }

  private List<Series> bursts(Cell cell) {
    List<Series> series = new ArrayList<>();
    for (CellFinding found : CellFilter.found(run.findings(), cell)) {
      LoadFinding load = found.load();
      if (load != null && load.slices() != null && load.refusal() == null) {
        series.add(
            new Series(found.fork(), load.slices().set(), List.of(load.throughputPerSecond())));
      }
    }
    return series;
  }

  List<DescribedFigure> figures() {
    return Stream.concat(
            Stream.of(backends, rules, others, designs).flatMap(table -> table.figures().stream()),
            fsync.figures().stream())
        .toList();
  }

  List<Section> sections() {
    return Stream.of(
            backends.sections(
                "Backends in pairs", "Median append latency, one backend over the other"),
            rules.sections(
                "All against majority",
                "The baseline (bare sockets and files) under both acknowledgement rules. Each ratio depends on the jitter of the links, and the jitter of a delayed link is a setting"),
            designs.sections(
                "Designs in pairs",
                "Median append latency of designs that differ in both backend and flush class, so that no"
                    + " ratio has a single cause"),
            fsync.sections(),
            others.sections(
                "Other paired ratios",
                "Replica counts, flush classes, baselines and burst throughput"))
        .flatMap(List::stream)
        .toList();
  }
}
