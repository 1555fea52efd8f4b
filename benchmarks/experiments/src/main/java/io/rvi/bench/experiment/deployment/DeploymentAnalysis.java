package io.rvi.bench.experiment.deployment;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.experiment.deployment.DeploymentFinding.CrossZoneBytes;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Disturbance;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Victim;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.EndToEnd;
import io.rvi.bench.report.Metrics;
import io.rvi.bench.report.MissedLoads;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.CommonSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Judges and reports latency, cross-zone traffic and stalls for each deployed configuration. */
public abstract class DeploymentAnalysis implements Analysis {
  private static final String NAME = DeploymentPlan.NAME;

  @Override
  public String name() {
    return DeploymentPlan.NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.ZONES);
  }

  @Override
  public boolean usesWorkloadKeys() {
    return true;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (DeploymentFinding found : run.stored(name(), DeploymentFinding.class)) {
      CellVerdict cell = verdict.cell(name(), found.cell(), name() + ", " + found.cell());
      cell.addTrial(found.failure(), null);
      cell.addConsumers(found.load());
      cell.addAudits(Stream.ofNullable(found.load()).toList(), "loads");
      found.allAudits().forEach(audit -> cell.addTrial(null, audit));
    }
    for (DeploymentFigures row : DeploymentFigures.of(run)) {
      verdict.addIfPreview(name(), run.plan());
      String cell = row.cell().name();
      verdict
          .cell(name(), cell, name() + ", " + cell)
          .addMarks(row.latency(LoadFinding::p50).marks());
      verdict
          .cell(name(), cell, name() + ", " + cell)
          .addIfApart(DeploymentFigures.of(run).stream().anyMatch(row::wasApartFrom));
    }
  }

  private static Columns<DeploymentFigures> steady() {
    Columns<DeploymentFigures> c = new Columns<>(row -> prefix(row));
    c.show("cell", row -> row.cell().name());
    c.show("acknowledged when", DeploymentFigures::durability);
    c.show("p50", row -> row.latency(LoadFinding::p50))
        .cite("append.p50")
        .means("Median append latency without a disturbance.");
    c.show("p99", DeploymentFigures::p99)
        .measured((row, how) -> how.pooledOver(PooledPercentile.operations(0.99, row.loads())))
        .cite("append.p99")
        .means("The p99 of append latency without a disturbance.");
    c.show("paused p99", row -> row.pausedP99(Victim::followed))
        .measured(
            (row, how) ->
                how.pooledOver(row.pooledPauses(Victim::followed))
                    .storedWithout(row.unstoredMarks(Victim::followed)))
        .cite("pauses.followed.p99")
        .means(
            "The p99 of append latency while a node pauses again and again, only on the partitions that it follows.");
    c.show("paused p99, all", row -> row.pausedP99(Victim::partitions))
        .measured(
            (row, how) ->
                how.pooledOver(row.pooledPauses(Victim::partitions))
                    .storedWithout(row.unstoredMarks(Victim::partitions)))
        .cite("pauses.all.p99")
        .means(
            "The p99 of append latency while a node pauses again and again, on all of its partitions.");
    c.show("servers", row -> row.traffic(CrossZoneBytes::servers))
        .cite("cross-zone.servers")
        .means("Bytes between servers in different zones per byte of payload.")
        .measured((row, how) -> how.without(Basis.Trait.SPEED));
    c.show("clients", row -> row.traffic(CrossZoneBytes::clients))
        .cite("cross-zone.clients")
        .means("Bytes between clients and other zones per byte of payload.")
        .measured((row, how) -> how.without(Basis.Trait.SPEED));
    return c;
  }

  private static Columns<FailureStalls> failures() {
    Columns<FailureStalls> c =
        new Columns<>(row -> prefix(row.deployed()) + row.event().label() + ".");
    c.about(row -> row.event().label().replace('-', ' '));
    c.show("cell", row -> row.deployed().cell().name());
    c.show("event", row -> row.event().label());
    c.show("trials", FailureStalls::trials).number();
    c.show("led", row -> row.stall(Victim::led))
        .cite("led")
        .means("Median of the longest stall among partitions that lost their leader.");
    c.show("followed", row -> row.stall(Victim::followed))
        .cite("followed")
        .means("Median of the longest stall among partitions that lost a follower.");
    c.show("any", row -> row.stall(Victim::partitions))
        .cite("any")
        .means("Median of the longest stall among partitions that lost a replica.")
        .wide();
    c.show("worst", FailureStalls::worst)
        .cite("worst")
        .means("The longest stall of any partition in any trial.");
    c.show("stalled", FailureStalls::share)
        .cite("stalled")
        .means("Median share of partitions that stalled.")
        .wide();
    return c;
  }

  private static Columns<DeploymentFigures> losses() {
    Columns<DeploymentFigures> c = new Columns<>(row -> prefix(row) + "records.");
    c.show("cell", row -> row.cell().name());
    c.show("acknowledged before the last failure", row -> sum(row, AckAudit::atRisk))
        .cite("at-risk")
        .means("Records acknowledged before the last failure.");
    c.show("lost", row -> sum(row, AckAudit::lost))
        .cite("lost")
        .outOf("at-risk")
        .means("Acknowledged records lost in node and zone failures.");
    return c;
  }

  private static Figure sum(DeploymentFigures row, ToLongFunction<AckAudit> count) {
    List<DeploymentFinding> audited =
        row.found().stream().filter(one -> !one.audits().isEmpty()).toList();
    long total = audited.stream().flatMap(one -> one.audits().stream()).mapToLong(count).sum();
    return audited.isEmpty()
        ? Figure.missing("records", "no repetition succeeded")
        : Figure.of((double) total, "records", audited.size());
  }

  private static String prefix(DeploymentFigures row) {
    return NAME + "/" + row.cell().name() + "/";
  }

  private static List<FailureStalls> failures(RunData run) {
    return DeploymentFigures.of(run).stream().flatMap(row -> row.failures().stream()).toList();
  }

  private static List<DeploymentFigures> failed(RunData run) {
    return DeploymentFigures.of(run).stream().filter(row -> row.plan().trials() > 0).toList();
  }

  private static Measurement loads(DeploymentFigures row) {
    return Measurement.ofLoads(NAME, row.cell().name(), row.loads().size())
        .with(Basis.Trait.OWN_MARKS)
        .under(Measurement.Condition.ZONES);
  }

  private static Measurement trials(FailureStalls row) {
    Measurement how = Measurement.ofTrials(NAME, row.deployed().cell().name(), row.trials());
    if (row.deployed().failsWithoutC2()) {
      how.under("nodes without C2");
    }
    if (balancesItself(row.deployed())) {
      how.under("leader balancing every second");
    }
    return how.onClusters(row.clusters().stream().filter(trials -> !trials.isEmpty()).count())
        .atPlannedRate()
        .with(Basis.Trait.OWN_MARKS)
        .under(
            Measurement.Condition.WORKLOAD,
            Measurement.Condition.LINK_DELAY,
            Measurement.Condition.ZONES,
            Measurement.Condition.FAILURE_DETECTION);
  }

  /**
   * Whether the backend was configured to rebalance leaders by itself. This is needed for
   * third-party products, whose leaders the harness cannot move back between failures.
   */
  private static boolean balancesItself(DeploymentFigures row) {
    return row.failsOwnClusters()
        && row.cell().has(Cell.Trait.EXTERNAL)
        && !row.cell().settings().containsKey(CommonSettings.LEADER_BALANCE.key());
  }

  private static EndToEnd endToEnd(RunData run) {
    EndToEnd table = new EndToEnd(run.plan());
    DeploymentFigures.of(run)
        .forEach(row -> table.add(prefix(row), row.cell().name(), row.loads(), () -> loads(row)));
    return table;
  }

  /**
   * Returns the ratios of median latency between deployments with the same replica count and record
   * size. Each deployment's median is divided by the median of each such deployment that is listed
   * before it.
   */
  private static RatioTable ratios(RunData run) {
    RatioTable table = new RatioTable();
    List<DeploymentFigures> rows =
        DeploymentFigures.of(run).stream()
            .filter(row -> row.latency(LoadFinding::p50).value() != null)
            .toList();
    for (DeploymentFigures row : rows) {
      for (DeploymentFigures other : rows.subList(0, rows.indexOf(row))) {
        String name = other.cell().name();
        if (row.isComparableTo(other)) {
          table.add(
              new RatioTable.Terms(
                  prefix(row) + "append.p50.against-" + name,
                  row.cell().name() + " p50",
                  name,
                  "The ratio of median append latencies, measured in turns.",
                  Mark.union(
                      row.latency(LoadFinding::p50).marks(),
                      other.latency(LoadFinding::p50).marks())),
              row.medians(),
              other.medians(),
              forks -> loads(row).comparing(name));
        }
      }
    }
    return table;
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return Stream.of(
            steady().described(DeploymentFigures.of(run), DeploymentAnalysis::loads),
            ratios(run).figures(),
            endToEnd(run).figures(),
            failures().described(failures(run), DeploymentAnalysis::trials),
            losses()
                .described(
                    failed(run),
                    row ->
                        loads(row)
                            .without(Basis.Trait.UNDER_LOAD)
                            .under(Measurement.Condition.FAILURE_DETECTION)))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<DeploymentFigures> rows = DeploymentFigures.of(run);
    if (rows.isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    rows.stream()
        .flatMap(row -> row.found().stream())
        .forEach(
            one -> notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure())));
    for (DeploymentFigures row : rows) {
      long lost =
          row.found().stream()
              .flatMap(one -> one.pauseAudits().stream())
              .mapToLong(AckAudit::lost)
              .sum();
      if (lost > 0) {
        notes.add(row.cell().name() + " lost " + lost + " acknowledged records during the pauses.");
      }
    }
    notes.add(
        "paused: partitions with a follower that is paused for "
            + rows.get(0).plan().pauseMs()
            + " ms in every second; all: also those that it leads. servers, clients: cross-zone"
            + " bytes per payload byte. n/a: too few appends, or not measured.");
    MissedLoads missed =
        new MissedLoads(rows.stream().map(DeploymentFigures::cell).toList(), false);
    rows.forEach(row -> missed.add(row.cell(), row.loads()));
    List<Section> sections = new ArrayList<>(missed.sections("Missed rates across zones"));
    sections.add(steady().section("Deployments", "Append latency and traffic", rows, notes));
    sections.addAll(
        ratios(run)
            .sections(
                "Deployments in pairs", "Median append latency, one deployment over the other"));
    sections.addAll(endToEnd(run).sections("End-to-end latency of deployments"));
    List<FailureStalls> failures = failures(run);
    if (!failures.isEmpty()) {
      String legend =
          "Medians over trials. led, followed: the longest stall among the partitions for which"
              + " the lost node had that role. stalled: partitions with a wait above a quarter of"
              + " failureDetection. "
              + compilers(rows.get(0));
      String lost = lost(rows);
      sections.add(
          failures()
              .section(
                  "Node and zone failures", lost, failures, List.of(Metrics.ZONE_STALLS, legend)));
    }
    return sections;
  }

  private static String compilers(DeploymentFigures row) {
    if (!row.failsOwnClusters()) {
      return "Failures hit the warm clusters, so stalls can include the nodes' recompilation.";
    }
    return "Failures hit clusters of their own"
        + (row.failsWithoutC2() ? ", whose nodes ran without C2." : ".");
  }

  private static String lost(List<DeploymentFigures> rows) {
    List<DeploymentFinding> found = rows.stream().flatMap(row -> row.found().stream()).toList();
    if (found.stream().anyMatch(one -> one.audits().isEmpty())) {
      return "Not every cluster was checked for lost records";
    }
    List<AckAudit> audits = found.stream().flatMap(one -> one.audits().stream()).toList();
    long unavailable = audits.stream().mapToLong(AckAudit::unavailable).sum();
    return audits.stream().mapToLong(AckAudit::lost).sum()
        + " of "
        + audits.stream().mapToLong(AckAudit::atRisk).sum()
        + " acknowledged records were lost"
        + (unavailable == 0 ? "" : ", and " + unavailable + " could not be read");
  }

  @Override
  public List<String> sources(FigureId id) {
    return id.experiment().equals(NAME)
        ? List.of(RawCheck.files(id.cell(), NAME + "-.*"))
        : List.of();
  }

  @Override
  public void check(RunData run, RawCheck check) {
    long warmUpNs = run.plan().loadSpec().warmUp().toNanos();
    for (DeploymentFinding found : run.stored(NAME, DeploymentFinding.class)) {
      String raw = RawCheck.directory(found.cell(), found.fork());
      String steady = raw + DeploymentFinding.STEADY;
      LoadFinding load = found.load();
      if (load != null) {
        check.load(steady, load, warmUpNs);
        check.endToEnd(steady, load, warmUpNs);
      }
      for (int i = 0; i < found.audits().size(); i++) {
        check.audit(raw + Disturbance.FAILURES.history(i), found.audits().get(i));
      }
      for (int i = 0; i < found.pauseAudits().size(); i++) {
        check.audit(raw + Disturbance.PAUSES.history(i), found.pauseAudits().get(i));
      }
    }
  }

  @Override
  public Optional<ExportedLoad> exportedLoad(Plan plan, String name) {
    Workload.Layout layout = Layouts.of(plan.loadSpec());
    if (name.equals(DeploymentFinding.STEADY)) {
      return Optional.of(new ExportedLoad(plan.loadSpec().warmUp(), Duration.ZERO, layout, false));
    }
    return Stream.of(Disturbance.values()).anyMatch(kind -> kind.load().equals(name))
        ? Optional.of(ExportedLoad.whole(layout))
        : Optional.empty();
  }
}
