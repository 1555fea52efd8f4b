package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.Headlines.Role;
import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Group;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.document.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The decision table, which the terminal, the report and the decision record share. */
record Decision(Designs designs) {

  /** The table and its legend; nothing for a run without cells. */
  List<Block> blocks() {
    List<Row> rows = designs.main();
    return rows.isEmpty()
        ? List.of()
        : List.of(
            new Group("options decision", List.of(table(rows))),
            new Paragraph(Style.SOFT, legend(rows)));
  }

  private Table table(List<Row> rows) {
    Map<String, Function<Row, Table.Cell>> columns = new LinkedHashMap<>();
    columns.put("Design", designs::name);
    columns.put("Machines", designs::machines);
    columns.put("Crashes survived", designs::crashCell);
    columns.put("Disk losses survived", designs::diskCell);
    columns.put("Serves again", designs.losses()::afterDiskLosses);
    columns.put("One power loss", designs.losses()::onePowerLoss);
    columns.put("Power loss", designs::powerCell);
    columns.put("Follower crash stall", row -> designs.stallCell(row, Role.FOLLOWER_STALL));
    columns.put("Leader crash stall", row -> designs.stallCell(row, Role.FAILOVER));
    columns.put("Median latency", row -> designs.latencyCell(row, Role.P50));
    return Designs.table(rows, Function.identity(), row -> group(rows, row), columns);
  }

  private String group(List<Row> rows, Row row) {
    int crashes = designs.survived(row);
    int before = rows.indexOf(row) - 1;
    return crashes < 0 || (before >= 0 && designs.survived(rows.get(before)) == crashes)
        ? ""
        : "To survive " + Figures.count(crashes, "crash", "crashes");
  }

  private boolean lostZone(Row row) {
    return designs.headlines().measured(Role.ZONE_LOSS_STALL, row).isPresent();
  }

  /** Whether zones are the run's only experiment, which starts three controllers. */
  private boolean hasOnlyZones(List<Row> rows) {
    return rows.stream().anyMatch(this::lostZone)
        && !designs.data().conditions().value("experiment").orElse("").contains(",");
  }

  private String services(List<Row> rows) {
    ReportData data = designs.data();
    if (data.services().isEmpty()) {
      return "";
    }
    boolean pausesZooKeeper =
        rows.stream().anyMatch(row -> lostZone(row) && data.needsZooKeeper(row.backend()));
    return " Machines include three for "
        + data.services().replace(" and ", " or ")
        + (pausesZooKeeper
            ? ". Crashes spare them, but a zone loss pauses any ZooKeeper server in that zone."
            : ", assumed to stay up.");
  }

  private String legend(List<Row> rows) {
    ReportData data = designs.data();
    String stores =
        Sentence.names(
            data.backends().stream().filter(name -> data.has(name, Cell.Trait.KEY_VALUE_STORE)));
    String noticing =
        Sentence.names(
            data.backends().stream().filter(name -> data.has(name, Cell.Trait.NOTICES_KILLS)));
    String fixed =
        Sentence.names(
            data.backends().stream().filter(name -> data.has(name, Cell.Trait.FIXED_DETECTION)));
    return "Disk losses: with all replicas in sync / worst case. Power loss: of all replicas at once."
        + designs.losses().legend(rows)
        + " Parentheses: theory. -: not measured."
        + services(rows)
        + (rows.stream().anyMatch(designs::borrowsLatency)
            ? " Latency was measured at min ISR 1; appends wait for the whole ISR either way."
            : "")
        + (data.hasControllers() && !hasOnlyZones(rows)
            ? " Crash and latency trials ran one controller."
            : "")
        + (stores.isEmpty() ? "" : " Key-value stores used as a log: " + stores + ".")
        + (noticing.isEmpty()
            ? ""
            : " A kill closes connections, which " + noticing + " notices without its timer.")
        + (fixed.isEmpty()
            ? ""
            : " The stalls of " + fixed + " follow from a fixed timer; do not compare them.")
        + designs.markLegend(rows, Role.FOLLOWER_STALL, Role.FAILOVER, Role.P50);
  }
}
