package io.rvi.bench.experiment.distance;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.ExportedLoad;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.MissedLoads;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.report.Subject;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges and reports latency at each distance (a round-trip time that is added between nodes). It
 * also reports the ratios between designs, and between baselines that wait for all followers or for
 * a majority. A design is a cell together with its limits on the requests in flight.
 */
public abstract class DistanceAnalysis implements Analysis {
  static final String AGAINST_MAJORITY = ".p50.against-majority";

  static final String JITTER = BaselineSpecs.CHOSEN_JITTER + " (sigma " + Distance.SIGMA + ")";

  private static final String NAME = Distance.NAME;
  private static final double NS_PER_MS = 1e6;

  private static final String LEGEND =
      "added: the median round trip added between nodes, with lognormal jitter on each way. %s Clients and ZooKeeper are not delayed.";

  private static final String FOLLOWER_LEGEND =
      "to one follower: only the links of one follower are delayed, without jitter.";

  private static final String RAISED = "raised limits on requests in flight";
  private static final String SHARE_LEGEND =
      "A lead is the difference between two medians within a round. It is listed only if it was at least 10 % overall and in every repetition. Above 100 %, the design with matched windows is the faster one.";

  @Override
  public String name() {
    return Distance.NAME;
  }

  @Override
  public Optional<Subject> subject() {
    return Optional.of(Subject.ROUND_TRIPS);
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (DistanceFinding found : DistanceFinding.of(run)) {
      CellVerdict cell = verdict.cell(name(), found.cell(), name() + ", " + found.name());
      cell.addTrial(found.failure(), null);
      cell.addAudits(found.loads().stream().map(DistanceFinding.Load::found).toList(), "loads");
    }
    List<DistanceFigures> rows = DistanceFigures.of(run);
    for (DistanceFigures row : rows) {
      verdict.addIfPreview(name(), run.plan());
      String where = name() + ", " + row.design().name() + ", " + row.distance().label();
      CellVerdict cell =
          verdict.cell(name(), row.cell().name(), where).part(row.design().part(row.distance()));
      cell.addMarks(row.p50().marks());
      cell.addIfApart(
          rows.stream()
              .anyMatch(other -> row.wasApartFrom(other) && needsPairing(row, other, rows)));
      BaselineSpecs.rules(row.cell()).stream()
          .flatMap(rule -> row.baseline(rule).stream())
          .forEach(
              found ->
                  cell.addIf(
                      found.failure() != null, Severity.DEGRADED, "no baseline", found.failure()));
    }
  }

  /**
   * Whether two rows should have been measured together. This is always true for rows with the same
   * flush setting. For rows with different flush settings, it is true only if the backend of {@code
   * other} was not run with the flush setting of {@code row}.
   */
  private static boolean needsPairing(
      DistanceFigures row, DistanceFigures other, List<DistanceFigures> rows) {
    return other.cell().flush() == row.cell().flush()
        || rows.stream()
            .noneMatch(
                one ->
                    one.cell().backend().equals(other.cell().backend())
                        && one.cell().flush() == row.cell().flush());
  }

  /**
   * A baseline under one acknowledgement rule. {@code beside} is the row of a backend that was
   * measured together with the baseline.
   */
  private record Rule(BaselineSpec spec, DistanceFigures beside) {
    List<BaselineFinding> found() {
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
      return DistanceAnalysis.how(spec.name(), beside, forks).asBaseline();
    }
  }

  private static String prefix(String subject, DistanceFigures row) {
    return NAME + "/" + subject + "/" + row.distance().label();
  }

  private static Measurement how(String subject, DistanceFigures row, long forks) {
    Distance distance = row.distance();
    return Measurement.ofLoads(NAME, subject, forks)
        .atRate(row.run().plan().loadSpec().ratePerSecond())
        .with(Basis.Trait.OWN_MARKS)
        .part(distance.label())
        .atLevel(level(distance))
        .without(Measurement.Condition.WORKLOAD, Measurement.Condition.LINK_DELAY)
        .under(
            (distance.delaysAll() ? "links" : "one follower's links")
                + " delayed by "
                + distance.linkDelay()
                + " each way");
  }

  private static String level(Distance distance) {
    return "added round trip " + distance.label();
  }

  private static Measurement how(DistanceFigures row, long forks) {
    return how(row.cell().name(), row, forks)
        .part(row.design().part(row.distance()))
        .on(row.cell());
  }

  private static String words(DistanceFigures row) {
    return ConditionsText.join(
        row.distance().words(), row.windows() == Windows.MATCHED ? RAISED : "");
  }

  private static Columns<DistanceFigures> backends() {
    Columns<DistanceFigures> c =
        new Columns<>(
            row -> NAME + "/" + row.cell().name() + "/" + row.design().part(row.distance()) + ".");
    c.about(DistanceAnalysis::words);
    c.show("cell", row -> row.design().name());
    c.show("added", row -> row.distance().added()).number();
    c.show("p50", DistanceFigures::p50).cite("p50").means("Median append latency.");
    c.show("p99", DistanceFigures::p99)
        .cite("p99")
        .means("The p99 of append latency.")
        .measured((row, how) -> how.pooledOver(PooledPercentile.operations(0.99, row.loads())));
    return c;
  }

  private static Columns<Rule> baselines() {
    Columns<Rule> c = new Columns<>(rule -> prefix(rule.spec().name(), rule.beside()) + ".");
    c.about(rule -> "waiting for " + rule.waitsFor() + ", " + rule.beside().distance().words());
    c.show("baseline", rule -> rule.spec().name());
    c.show("waits for", Rule::waitsFor);
    c.show("added", rule -> rule.beside().distance().added()).number();
    c.show("p50", Rule::p50).cite("p50").means("Median latency of the baseline.");
    return c;
  }

  /**
   * Returns the baselines for each replica count, flush class and distance. Each list has one or
   * two acknowledgement rules, and the rule that waits for all followers comes first.
   */
  private static List<List<Rule>> rules(RunData run) {
    return Groups.by(
            DistanceFigures.of(run),
            row -> List.of(BaselineSpecs.rules(row.cell()), row.distance()))
        .stream()
        .map(rows -> rows.get(0))
        .filter(row -> row.distance().delaysAll())
        .map(
            row ->
                BaselineSpecs.rules(row.cell()).stream().map(spec -> new Rule(spec, row)).toList())
        .toList();
  }

  private static List<Rule> eachRule(RunData run) {
    return rules(run).stream().flatMap(List::stream).toList();
  }

  private static RatioTable ruleRatios(RunData run) {
    RatioTable table = new RatioTable();
    for (List<Rule> both : rules(run)) {
      Rule all = both.get(0);
      if (both.size() > 1) {
        table.add(
            new RatioTable.Terms(
                prefix(all.spec().name(), all.beside()) + AGAINST_MAJORITY,
                all.spec().name() + ", " + all.beside().distance().added(),
                "a majority",
                "Median latency of the baseline when it waits for all followers, over that for a majority; "
                    + BaselineSpecs.CHOSEN_JITTER
                    + ".",
                List.of()),
            all.medians(),
            both.get(1).medians(),
            all::how);
      }
    }
    return table;
  }

  private static RatioTable designRatios(RunData run) {
    RatioTable table = new RatioTable();
    List<DistanceFigures> rows =
        DistanceFigures.of(run).stream().filter(row -> row.p50().value() != null).toList();
    for (DistanceFigures row : rows) {
      rows.stream()
          .takeWhile(other -> !other.design().equals(row.design()))
          .filter(row::isCounterpart)
          .forEach(other -> addDesigns(table, row, other));
    }
    return table;
  }

  private static void addDesigns(RatioTable table, DistanceFigures row, DistanceFigures other) {
    boolean isUneven = row.windows() == Windows.MATCHED && other.windows() != Windows.MATCHED;
    String level =
        level(row.distance()) + (isUneven ? ", only the first design with raised limits" : "");
    table.add(
        new RatioTable.Terms(
            row.design().ratio(row.distance(), other.design()).toString(),
            row.design().name() + ", " + row.distance().label(),
            other.design().name(),
            "The ratio of median append latencies ("
                + words(row)
                + "), measured in turns."
                + (other.windows() == Windows.MATCHED
                    ? " The second design had " + RAISED + "."
                    : ""),
            Mark.union(row.p50().marks(), other.p50().marks())),
        row.medians(),
        other.medians(),
        forks -> how(row, forks).comparing(other.cell().name()).atLevel(level));
  }

  private static CitedFigure cited(WindowShare share) {
    DistanceFigures behind = share.behind();
    FigureId id = behind.design().windowShare(behind.distance(), share.ahead().design());
    return Figures.cite(id.toString(), share.figure());
  }

  private static DescribedFigure described(WindowShare share) {
    String ahead = share.ahead().cell().name();
    return how(share.behind(), share.figure().forks())
        .comparing(ahead)
        .statistic(
            cited(share),
            "The share of the lead of "
                + ahead
                + " in median append latency that "
                + RAISED
                + " remove ("
                + words(share.behind())
                + ").");
  }

  private static List<Section> shareSections(RunData run) {
    Columns<WindowShare> c = new Columns<>();
    c.show("lead of", share -> share.ahead().cell().name());
    c.show("over", share -> share.behind().cell().name());
    c.show("added", share -> share.behind().distance().added()).number();
    c.show("share", WindowShare::figure).links(share -> List.of(cited(share)));
    c.show("interval", share -> cited(share).shortInterval());
    List<WindowShare> shares = WindowShare.of(DistanceFigures.of(run));
    String finding = "The share of a lead in median latency that matched windows remove";
    return shares.isEmpty()
        ? List.of()
        : List.of(c.section("Leads and windows", finding, shares, List.of(SHARE_LEGEND)));
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    List<DistanceFigures> rows = DistanceFigures.of(run);
    return Stream.of(
            backends().described(rows, row -> how(row, row.loads().size())),
            baselines().described(eachRule(run), rule -> rule.how(rule.found().size())),
            ruleRatios(run).figures(),
            designRatios(run).figures(),
            WindowShare.of(rows).stream().map(DistanceAnalysis::described).toList())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<DistanceFinding> found = DistanceFinding.of(run);
    if (found.isEmpty()) {
      return List.of();
    }
    List<DistanceFigures> rows = DistanceFigures.of(run);
    MissedLoads missed = new MissedLoads(rows.stream().map(DistanceFigures::cell).toList(), false);
    rows.forEach(row -> missed.add(row.cell(), words(row), List.copyOf(row.byFork().values())));
    List<Section> sections = new ArrayList<>(missed.sections("Missed rates at a distance"));
    sections.add(
        backends().section("Network distance", "Append latency", rows, notes(run, found, rows)));
    sections.addAll(
        designRatios(run).sections("Distances in pairs", "Median latency, one over the other"));
    sections.addAll(shareSections(run));
    sections.add(
        baselines()
            .section(
                "Baselines by distance",
                "The same processes under both acknowledgement rules",
                eachRule(run),
                List.of()));
    sections.addAll(
        ruleRatios(run)
            .sections(
                "All against majority by distance",
                "The baseline's median latency under one rule over the other; " + JITTER));
    return sections;
  }

  private static List<String> notes(
      RunData run, List<DistanceFinding> found, List<DistanceFigures> rows) {
    boolean isCompensated =
        new RecordedEnvironment(run.json(RecordedEnvironment.PATH)).compensatedLinks().isPresent();
    List<String> notes = new ArrayList<>();
    found.forEach(
        one -> notes.addAll(Figures.note(one.name(), one.fork(), "FAILED", one.failure())));
    notes.add(
        LEGEND.formatted(
            isCompensated ? "It includes the proxies' own delay." : "The proxies add some more."));
    if (!rows.stream().allMatch(row -> row.distance().delaysAll())) {
      notes.add(FOLLOWER_LEGEND);
    }
    found.stream()
        .filter(one -> one.windows() == Windows.MATCHED)
        .map(
            one ->
                one.matched().entrySet().stream()
                    .map(setting -> setting.getKey() + "=" + setting.getValue())
                    .collect(Collectors.joining(" and ", one.name() + ": ", ".")))
        .distinct()
        .forEach(notes::add);
    return notes;
  }

  @Override
  public void check(RunData run, RawCheck check) {
    long warmUpNs = run.plan().loadSpec().warmUp().toNanos();
    for (DistanceFinding found : DistanceFinding.of(run)) {
      for (DistanceFinding.Load load : found.loads()) {
        String name =
            RawCheck.directory(found.cell(), found.fork()) + load.distance().file(found.windows());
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
    return name.matches(NAME + "-(follower-)?\\d+us(-matched)?")
        ? Optional.of(
            new ExportedLoad(
                plan.loadSpec().warmUp(), Duration.ZERO, Workload.Layout.SINGLE, false))
        : Optional.empty();
  }
}
