package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.LossFinding.Revival;
import io.rvi.bench.finding.LossFinding.Stage;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.LossVariant;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Planner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** Made-up findings of power losses and disk losses at three replicas, and their report. */
final class SampleLosses {
  static final Cell RAFT = cell("raft", Flush.NONE);
  static final Cell RAFT_FSYNC = cell("raft", Flush.GROUP);
  static final Cell ISR = cell("isr", Flush.NONE);
  static final Cell ISR_FSYNC = cell("isr", Flush.GROUP);
  static final Cell KAFKA = cell("kafka", Flush.NONE);

  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final long ACKED = 500;

  private final List<Cell> powered = new ArrayList<>();
  private final List<DurabilityFinding> powerLosses = new ArrayList<>();
  private final List<Cell> wiped = new ArrayList<>();
  private final List<CellFinding> diskLosses = new ArrayList<>();

  private static Cell cell(String backend, Flush flush) {
    Map<String, String> settings =
        backend.equals("raft") ? Map.of() : Map.of(Cell.MIN_IN_SYNC, "2");
    return new Cell(backend, 3, flush, 64, Topology.PROCESSES, settings, true);
  }

  /**
   * Adds a trial in which a follower loses power and the leader then crashes. The followers restart
   * first. If {@code waits} is true, writes do not resume until the leader has restarted too. In
   * either case, they resume 2 s after the restart that they depend on.
   */
  SampleLosses onePowerLoss(Cell cell, long erased, long lost, boolean waits) {
    return powerLoss(cell, DurabilityEvent.ACKER_WITH_LAGGARDS, erased, lost, waits);
  }

  SampleLosses powerLoss(Cell cell, DurabilityEvent event, long erased, long lost, boolean waits) {
    AckAudit audit =
        new AckAudit(ACKED, lost, 0, 0, 0, lost > 0 ? Map.of("LOST", lost) : Map.of(), List.of());
    DurabilityFinding.Trial trial =
        new DurabilityFinding.Trial(
            NODES.subList(0, 2),
            NODES.subList(1, 2),
            List.of(),
            ACKED,
            Map.of("n2", ACKED - erased),
            event == DurabilityEvent.ACKER_WITH_LAGGARDS ? (Boolean) !waits : null,
            true,
            waits ? 12_000L : 2_100L,
            audit,
            lost,
            null,
            null,
            List.of(),
            0.0,
            Map.of("n2", ACKED),
            2_000L);
    powered.add(cell);
    powerLosses.add(new DurabilityFinding(cell.name(), event, 0, 7, trial, null));
    return this;
  }

  /**
   * Adds a repetition whose loss counts match theory, with the given outcome when only one disk is
   * left.
   */
  SampleLosses diskLosses(Cell cell, boolean served, long lost) {
    LossFinding loss =
        new LossFinding(
            7,
            LossVariant.AT_ONCE_LEADER_FIRST,
            NODES.subList(0, 2),
            NODES.subList(2, 3),
            NODES,
            50,
            50,
            List.of(
                new Stage(0, NODES, 0, 0),
                new Stage(1, NODES.subList(1, 3), 0, 0),
                new Stage(2, NODES.subList(2, 3), 0, 50)),
            List.of(),
            null,
            new Revival(NODES.subList(1, 3), 1, true, 0, ""),
            new Revival(NODES.subList(0, 2), 2, served, lost, ""));
    wiped.add(cell);
    diskLosses.add(new CellFinding(cell.name(), 0, null, null, loss, null));
    return this;
  }

  RunData run() {
    DurabilityPlan durability =
        new DurabilityPlan(
            powered.stream().distinct().toList(),
            powerLosses.stream().map(DurabilityFinding::event).distinct().toList(),
            1,
            100,
            null);
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(50).build();
    return new RunData(
        Planner.plan(Plan.builder("test").loadSpec(loadSpec).cells(wiped).durability(durability)),
        new Findings(diskLosses, List.of(), List.of(), powerLosses, List.of(), List.of(), true),
        null);
  }

  double value(String experiment, Cell cell, String metric) throws IOException {
    Derived derived = new RunReport(run()).derive();
    return Stream.concat(derived.figures().stream(), derived.curves().stream())
        .filter(one -> one.id().equals(new FigureId(experiment, cell.name(), metric)))
        .map(one -> Objects.requireNonNull(one.value()))
        .findFirst()
        .orElseThrow();
  }

  Element page() throws IOException {
    RunData run = run();
    Conditions.Standing standing =
        new Conditions.Standing("id", "0123456789abcdef", Validity.VALID, List.of());
    Conditions conditions = Samples.conditions(standing);
    Derived derived = new RunReport(run).derive();
    List<CitedFigure> figures =
        Stream.concat(derived.figures().stream(), derived.curves().stream()).toList();
    String plan = RunFiles.write(run.plan());
    return Samples.page(
        ReportData.of(
            derived,
            Samples.meanings(plan, figures, conditions),
            Samples.qualifiers(derived.table(), figures, conditions),
            conditions,
            plan,
            List.of()));
  }

  /** Returns the cells of the summary's row, under the headings of their columns. */
  Map<String, String> row(String name) throws IOException {
    Element table = page().expectFirst(".summary");
    List<Element> headings = table.select("thead th");
    Map<String, String> cells = new HashMap<>();
    for (Element cell : table.expectFirst("tbody tr:contains(" + name + ")").children()) {
      cells.put(headings.get(cell.elementSiblingIndex()).text(), cell.text());
    }
    return cells;
  }

  List<String> findings() throws IOException {
    return page().select(".findings li").eachText();
  }
}
