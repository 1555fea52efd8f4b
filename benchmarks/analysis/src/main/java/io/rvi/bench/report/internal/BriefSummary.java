package io.rvi.bench.report.internal;

import io.rvi.bench.analysis.internal.Groups;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.Headlines.Role;
import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Items;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Table;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The short end of a run: one table with a row for each replica count, and the conclusions. */
record BriefSummary(Designs designs, Outline outline) {
  /** Empty unless every replica count has exactly one cell of each backend. */
  Optional<List<Block>> blocks() {
    ReportData data = designs.data();
    List<List<Row>> rows =
        Groups.by(
            data.table().rows().stream()
                .sorted(Comparator.comparingInt(Row::replicas).thenComparing(Row::backend))
                .toList(),
            Row::replicas);
    if (rows.isEmpty() || rows.stream().anyMatch(row -> !backends(row).equals(data.backends()))) {
      return Optional.empty();
    }
    List<Block> blocks = new ArrayList<>(List.of(table(rows)));
    if (data.lacksHigherMinIsr()) {
      blocks.add(
          new Paragraph("At min ISR 1, the last replica accepts writes that have no other copy."));
    }
    String marks =
        designs.markLegend(data.table().rows(), Role.P50, Role.FOLLOWER_STALL, Role.FAILOVER);
    blocks.add(new Paragraph(marks.strip()));
    blocks.add(new Items(outline.claims()));
    return Optional.of(blocks);
  }

  private static List<String> backends(List<Row> cells) {
    return cells.stream().map(Row::backend).toList();
  }

  private Table table(List<List<Row>> rows) {
    List<String> backends = designs.data().backends();
    Map<String, Function<List<Row>, Table.Cell>> columns = new LinkedHashMap<>();
    columns.put("Replicas", cells -> Table.Cell.of(Integer.toString(cells.get(0).replicas())));
    columns.put("Crashes survived", each(designs::crashCell));
    columns.put("Median latency, ms", each(cell -> bare(cell, Role.P50)));
    if (backends.size() > 1) {
      columns.put(
          "Paired ratio to " + backends.get(0),
          cells -> each(this::ratio).apply(cells.subList(1, cells.size())));
    }
    columns.put("Follower crash stall, ms", each(cell -> stall(cell, Role.FOLLOWER_STALL)));
    columns.put("Leader crash stall, ms", each(cell -> stall(cell, Role.FAILOVER)));
    Table table = Designs.table(rows, cells -> cells.get(0), cells -> "", columns);
    return new Table(caption(), table.headings(), table.rows());
  }

  private String caption() {
    ReportData data = designs.data();
    Row first = data.table().rows().get(0);
    ConditionsText conditions = new ConditionsText(data);
    String load = conditions.latencyLoad();
    return String.join(" / ", data.backends())
        + "; "
        + ConditionsText.join(
            ConditionsText.flush(first),
            load.isEmpty() ? "" : "latency at " + load,
            conditions.detection())
        + ":";
  }

  /** The backends' values side by side. */
  private static Function<List<Row>, Table.Cell> each(Function<Row, Table.Cell> value) {
    return cells -> {
      List<Table.Cell> all = cells.stream().map(value).toList();
      return all.stream().allMatch(Designs.MISSING::equals)
          ? Designs.MISSING
          : Table.Cell.of(all.stream().map(Table.Cell::text).collect(Collectors.joining(" / ")));
    };
  }

  private Table.Cell stall(Row cell, Role role) {
    if (cell.replicas() == 1) {
      return Designs.MISSING;
    }
    return Objects.equals(cell.faults().writesResume().measured(), 0)
        ? Table.Cell.of("stops")
        : bare(cell, role);
  }

  private Table.Cell ratio(Row cell) {
    return designs
        .headlines()
        .measured(Role.P50_RATIO, cell)
        .map(ratio -> Table.Cell.of(twoDigits(ratio) + "x"))
        .orElse(Designs.MISSING);
  }

  private Table.Cell bare(Row cell, Role role) {
    return designs
        .headlines()
        .measured(role, cell)
        .map(
            one ->
                Table.Cell.of(
                    (one.atLeast() ? ">=" : "") + twoDigits(one) + Mark.letters(one.marks())))
        .orElse(Designs.MISSING);
  }

  /** A single trial supports no more. */
  private static String twoDigits(CitedFigure figure) {
    return new BigDecimal(Figures.value(figure)).round(new MathContext(2)).toPlainString();
  }
}
