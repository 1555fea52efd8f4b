package io.rvi.bench.internal.experiments.distance.analysis;

import io.rvi.bench.analysis.internal.Floors;
import io.rvi.bench.analysis.internal.Groups;
import io.rvi.bench.analysis.internal.LoadFigures;
import io.rvi.bench.analysis.internal.PairedRatio.Series;
import io.rvi.bench.analysis.internal.PooledPercentile;
import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.raw.RawCheck;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.FloorFinding;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Workload;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.bench.report.internal.Columns;
import io.rvi.bench.report.internal.DescribedFigure;
import io.rvi.bench.report.internal.ExperimentReport;
import io.rvi.bench.report.internal.ExportedLoad;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.Measurement;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.RatioTable;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Section;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.internal.meaning.Basis;
import io.rvi.bench.stats.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports latency at each distance, and the ratios between backends and between baseline rules. */
public final class DistanceReporter implements ExperimentReport {
  static final String AGAINST_MAJORITY = ".p50.against-majority";

  private static final String NAME = Distance.NAME;
  private static final double NS_PER_MS = 1e6;

  private static final String LEGEND =
      "added: the median round trip added between nodes, with lognormal jitter on each way. The proxies add some more. Clients and ZooKeeper are not delayed.";

  /** A baseline under one rule; {@code beside} is a backend that took turns with it. */
  private record Rule(FloorSpec spec, DistanceFigures beside) {
    List<FloorFinding> found() {
      return beside.baseline(spec).stream().filter(one -> one.failure() == null).toList();
    }

    Figure p50() {
      return new LoadFigures(beside.run().plan())
          .median(found(), one -> one.pacedP50Ns() / NS_PER_MS, "ms");
    }

    List<Series> medians() {
      return found().stream().flatMap(one -> Series.of(one.fork(), one.slices())).toList();
    }

    String waitsFor() {
      return spec.acks() == spec.replicas() - 1 ? "all" : "a majority";
    }

    Measurement how(long forks) {
      return DistanceReporter.how(spec.name(), beside, forks).asBaseline();
    }
  }

  private static String prefix(String subject, DistanceFigures row) {
    return NAME + "/" + subject + "/" + row.distance().label();
  }

  private static String added(DistanceFigures row) {
    return Figures.plain(row.distance().millis()) + " ms";
  }

  private static Measurement how(String subject, DistanceFigures row, long forks) {
    return Measurement.ofLoads(NAME, subject, forks)
        .atRate(row.run().plan().shape().ratePerSecond())
        .with(Basis.Trait.OWN_MARKS)
        .part(row.distance().label())
        .without(Measurement.Condition.WORKLOAD, Measurement.Condition.LINK_DELAY)
        .under("links delayed by " + row.distance().linkDelay() + " each way");
  }

  private static Measurement how(DistanceFigures row) {
    return how(row.cell().name(), row, row.loads().size());
  }

  private static Columns<DistanceFigures> backends() {
    Columns<DistanceFigures> c = new Columns<>(row -> prefix(row.cell().name(), row) + ".");
    c.about(row -> added(row) + " added to a round trip");
    c.show("cell", row -> row.cell().name());
    c.show("added", DistanceReporter::added).number();
    c.show("p50", DistanceFigures::p50).cite("p50").means("Median append latency.");
    c.show("p99", DistanceFigures::p99)
        .cite("p99")
        .means("The p99 of append latency.")
        .measured((row, how) -> how.pooledOver(PooledPercentile.operations(0.99, row.loads())));
    return c;
  }

  private static Columns<Rule> baselines() {
    Columns<Rule> c = new Columns<>(rule -> prefix(rule.spec().name(), rule.beside()) + ".");
    c.about(
        rule ->
            "waiting for "
                + rule.waitsFor()
                + ", "
                + added(rule.beside())
                + " added to a round trip");
    c.show("baseline", rule -> rule.spec().name());
    c.show("waits for", Rule::waitsFor);
    c.show("added", rule -> added(rule.beside())).number();
    c.show("p50", Rule::p50).cite("p50").means("Median latency of the baseline.");
    return c;
  }

  /**
   * The one or two rules of each replica count, flush class and distance, waiting for all first.
   */
  private static List<List<Rule>> rules(RunData run) {
    return Groups.by(
            DistanceFigures.of(run), row -> List.of(Floors.rules(row.cell()), row.distance()))
        .stream()
        .map(rows -> rows.get(0))
        .map(row -> Floors.rules(row.cell()).stream().map(spec -> new Rule(spec, row)).toList())
        .toList();
  }

  private static List<Rule> eachRule(RunData run) {
    return rules(run).stream().flatMap(List::stream).toList();
  }

  private static RatioTable ratios(RunData run) {
    RatioTable table = new RatioTable();
    for (List<Rule> both : rules(run)) {
      Rule all = both.get(0);
      if (both.size() > 1) {
        table.add(
            new RatioTable.Terms(
                prefix(all.spec().name(), all.beside()) + AGAINST_MAJORITY,
                all.spec().name() + ", " + added(all.beside()),
                "a majority",
                "Median latency of the baseline when it waits for all followers, over that for a majority.",
                List.of()),
            all.medians(),
            both.get(1).medians(),
            all::how);
      }
    }
    List<DistanceFigures> rows =
        DistanceFigures.of(run).stream().filter(row -> row.p50().value() != null).toList();
    for (DistanceFigures row : rows) {
      rows.stream()
          .takeWhile(other -> !other.cell().equals(row.cell()))
          .filter(row::isCounterpart)
          .forEach(other -> addBackends(table, row, other));
    }
    return table;
  }

  private static void addBackends(RatioTable table, DistanceFigures row, DistanceFigures other) {
    table.add(
        new RatioTable.Terms(
            prefix(row.cell().name(), row) + ".p50.against-" + other.cell().backend(),
            row.cell().name() + ", " + added(row),
            other.cell().name(),
            "Median append latency over another backend's, in slices that took turns.",
            Mark.union(row.p50().marks(), other.p50().marks())),
        row.medians(),
        other.medians(),
        forks -> how(row.cell().name(), row, forks).comparing(List.of(other.cell().name())));
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return Stream.of(
            backends().described(DistanceFigures.of(run), DistanceReporter::how),
            baselines().described(eachRule(run), rule -> rule.how(rule.found().size())),
            ratios(run).figures())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<DistanceFinding> found = run.stored(NAME, DistanceFinding.class);
    if (found.isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    found.forEach(
        one -> notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure())));
    notes.add(LEGEND);
    List<Section> sections = new ArrayList<>();
    sections.add(
        backends().section("Network distance", "Append latency", DistanceFigures.of(run), notes));
    sections.add(
        baselines()
            .section(
                "Baselines by distance",
                "The same processes under both acknowledgement rules",
                eachRule(run),
                List.of()));
    sections.addAll(
        ratios(run).sections("Distances in pairs", "Median latency, one over the other"));
    return sections;
  }

  @Override
  public void describe(ReportData data, Outline outline) {
    new DistanceAnswer(data, outline).add();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    long warmUpNs = run.plan().shape().warmUp().toNanos();
    for (DistanceFinding found : run.stored(NAME, DistanceFinding.class)) {
      for (DistanceFinding.Load load : found.loads()) {
        String name = RawCheck.directory(found.cell(), found.fork()) + load.distance().file();
        check.load(name, load.found(), warmUpNs);
      }
    }
  }

  @Override
  public List<String> sources(FigureId id) {
    return id.experiment().equals(NAME)
        ? List.of(RawCheck.files(id.cell(), NAME + "-.*"))
        : List.of();
  }

  @Override
  public Optional<ExportedLoad> exportedLoad(Plan plan, String name) {
    return name.matches(NAME + "-\\d+us")
        ? Optional.of(
            new ExportedLoad(plan.shape().warmUp(), Duration.ZERO, Workload.Layout.SINGLE, false))
        : Optional.empty();
  }
}
