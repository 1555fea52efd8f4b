package io.rvi.bench.review;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.Upgrade;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Builds a source for a review from made-up numbers. */
final class MadeUpRun {
  static final Cell ISR = cell("isr", 3, 2, Flush.NONE);
  static final Cell RAFT = cell("raft", 3, 0, Flush.GROUP);

  private final String digest;
  private final Set<Cell> cells = new LinkedHashSet<>();
  private final List<CitedFigure> figures = new ArrayList<>();
  private final Map<String, Long> pooled = new HashMap<>();
  private final Map<FigureId, Basis> bases = new HashMap<>();
  private final List<RecordedSettings.Value> settings = new ArrayList<>();
  private final ObjectNode environment = Json.object();
  private final List<Problem> problems = new ArrayList<>();

  private int rules = Plan.RULES;

  /** Creates a run whose digest consists of one repeated hex digit. */
  MadeUpRun(char digit) {
    digest = String.valueOf(digit).repeat(16);
  }

  /** Creates a cell. A min ISR of 0 stands for a majority protocol. */
  static Cell cell(String backend, int replicas, int minInSync, Flush flush) {
    return new Cell(
        backend,
        replicas,
        flush,
        1_024,
        Topology.PROCESSES,
        minInSync == 0 ? Map.of() : Map.of(Cell.MIN_IN_SYNC, Integer.toString(minInSync)),
        false,
        new Cell.Declaration(
            minInSync == 0 ? ReplicationProtocol.MAJORITY : ReplicationProtocol.IN_SYNC_SET,
            false));
  }

  MadeUpRun rules(int version) {
    rules = version;
    return this;
  }

  MadeUpRun planning(Cell cell) {
    cells.add(cell);
    return this;
  }

  MadeUpRun setting(String key, String value) {
    settings.add(new RecordedSettings.Value(key, value, "default"));
    return this;
  }

  MadeUpRun roundTrip(String median) {
    return calibrated("loopback", median);
  }

  MadeUpRun fsync(String median) {
    return calibrated("fsync", median);
  }

  private MadeUpRun calibrated(String part, String median) {
    ObjectNode sample = environment.withObjectProperty("calibration").putObject(part);
    sample.putArray("shares").add(0.5);
    sample.putArray("quantilesUs").add(Source.parseMs(median) * 1e3);
    return this;
  }

  MadeUpRun linkOverhead(String median) {
    environment.putObject("linkOverhead").put("medianUs", Source.parseMs(median) * 1e3);
    return this;
  }

  MadeUpRun compensatedLinks(double askedUs, double achievedUs, double shortestUs) {
    environment
        .putObject("linkOverhead")
        .put("version", 2)
        .put("askedUs", askedUs)
        .put("achievedUs", achievedUs)
        .put("shortestUs", shortestUs);
    return this;
  }

  MadeUpRun withDataInMemory() {
    environment.putObject("disk").put("inMemory", true);
    return this;
  }

  MadeUpRun sharingAKernel(String host) {
    environment.putObject("hosts").putArray("sharedKernels").addArray().add(host);
    return this;
  }

  /** Adds a median of five repetitions, with an interval of 10% on either side. */
  MadeUpRun time(Cell cell, String experiment, String metric, double ms, Mark... marks) {
    FigureId id = new FigureId(experiment, cell.name(), metric);
    figures.add(
        new CitedFigure(
            id, new Figure(ms, "ms", ms * 0.9, ms * 1.1, false, 5, "", List.of(marks))));
    return planning(cell);
  }

  /** Adds a count, minimum or maximum over five trials. */
  MadeUpRun total(Cell cell, String experiment, String metric, double value, String unit) {
    FigureId id = new FigureId(experiment, cell.name(), metric);
    figures.add(new CitedFigure(id, Figure.of(value, unit, 5)));
    return planning(cell);
  }

  /** Adds a count that has a mark. */
  MadeUpRun marked(Cell cell, String experiment, String metric, double value, Mark mark) {
    FigureId id = new FigureId(experiment, cell.name(), metric);
    figures.add(new CitedFigure(id, Figure.of(value, "crashes", 5).withMarks(List.of(mark))));
    return planning(cell);
  }

  /** Adds a figure that is a lower bound. */
  MadeUpRun atLeast(Cell cell, String experiment, String metric, double value, String unit) {
    FigureId id = new FigureId(experiment, cell.name(), metric);
    figures.add(new CitedFigure(id, Figure.atLeast(value, unit, 5)));
    return planning(cell);
  }

  /** Adds a p99 latency, and a median of half that value. */
  MadeUpRun latency(Cell cell, double p99Ms, Mark... marks) {
    return time(cell, "latency", "append.response.p50", p99Ms / 2)
        .time(cell, "latency", "append.response.p99", p99Ms, marks);
  }

  /**
   * Adds the median stalls after a follower and a leader are killed. Each maximum is 1.5 times its
   * median.
   */
  MadeUpRun stalls(Cell cell, double followerMs, double leaderMs) {
    return time(cell, "outage", "follower-kill.p50", followerMs)
        .total(cell, "outage", "follower-kill.max", followerMs * 1.5, "ms")
        .time(cell, "outage", "leader-kill.p50", leaderMs)
        .total(cell, "outage", "leader-kill.max", leaderMs * 1.5, "ms");
  }

  /** Marks the most recently added figure as pooled. */
  MadeUpRun pooled() {
    pooled.put(figures.get(figures.size() - 1).id().toString(), 3_000L);
    return this;
  }

  /** Sets the load of the most recently added figure, such as {@code 100 appends/s}. */
  MadeUpRun under(String load) {
    FigureId id = figures.get(figures.size() - 1).id();
    Basis.Subject subject = new Basis.Subject(id.experiment(), List.of(id.cell()), "", List.of());
    FigureContext context =
        new FigureContext(FigureContext.Role.CLUSTER, List.of(), "", "", "", null);
    bases.put(id, new Basis("", "", null, id.cell(), load, List.of(), List.of(), subject, context));
    return this;
  }

  MadeUpRun problem(Severity severity, Cell cell) {
    return problem(severity, "faults", cell);
  }

  MadeUpRun problem(Severity severity, String experiment, Cell cell) {
    Problem.Scope scope = new Problem.Scope(experiment, cell.name(), "", false);
    problems.add(new Problem(severity, scope, null, "a problem", "a problem"));
    return this;
  }

  Source own() {
    return source(false);
  }

  Source published() {
    return source(true);
  }

  private Source source(boolean isPublished) {
    Validity validity = problems.isEmpty() ? Validity.VALID : Validity.DEGRADED;

    ReportData data =
        new ReportData(
            new DecisionTable("made up", List.of(), cells.stream().map(MadeUpRun::row).toList()),
            new FigureIndex(figures, pooled),
            Upgrade.meanings(bases, problems),
            new Qualifiers(Qualifiers.VERSION, false, false, 0, Map.of(), pooled),
            "",
            new Conditions(
                new Conditions.Standing("id", digest, validity, List.of()),
                new RecordedSettings(settings),
                new RecordedEnvironment(environment.deepCopy()),
                new RecordedParity(Json.object()),
                ""),
            false,
            Map.of(),
            List.of(),
            List.of(),
            new Rules(rules),
            Map.of(),
            List.copyOf(cells),
            List.of(),
            List.of(),
            List.of());
    String name = data.conditions().settings().text("preset").orElse("made-up");
    return new Source(
        name,
        data,
        Analyses.bySubject(),
        isPublished,
        new Source.Details() {
          @Override
          public CitedFigure shown(CitedFigure stored) {
            return stored;
          }

          @Override
          public String citation(CitedFigure shown) {
            return name + " " + shown.id();
          }
        });
  }

  private static DecisionTable.Row row(Cell cell) {
    Figure none = Figure.missing("ms", "not measured");
    DecisionTable.Tolerance unknown = DecisionTable.Tolerance.notMeasured(0, "not measured");
    return new DecisionTable.Row(
        cell.name(),
        cell.backend(),
        cell.replicas(),
        cell.flush() == Flush.NONE ? "none" : "group",
        cell.recordBytes(),
        "processes",
        new DecisionTable.Load(100, none, none, none, none, none, none),
        new DecisionTable.Faults(unknown, unknown, 0, 0, 0, 1, 0.95, none, null),
        List.of());
  }
}
