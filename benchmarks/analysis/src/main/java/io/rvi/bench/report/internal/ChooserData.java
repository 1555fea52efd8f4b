package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.Headlines.Role;
import io.rvi.bench.report.internal.document.Block.Chooser;
import io.rvi.bench.report.internal.document.Block.Group;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import io.rvi.bench.report.internal.document.Section;
import io.rvi.bench.report.internal.document.Table;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Every configuration of a run, with the facts by which the page's chooser judges it. */
record ChooserData(ReportData data, Headlines headlines, Designs designs) {

  /** A row of the chooser: a cell, and where its ZooKeeper runs. */
  private record Choice(Row row, boolean isColocated) {}

  Section section() {
    List<Choice> choices = new ArrayList<>();
    List<Row> rows =
        data.table().rows().stream().sorted(Comparator.comparingInt(Row::replicas)).toList();
    for (Row row : rows) {
      choices.add(new Choice(row, false));
      headlines.colocated(row).figure().ifPresent(unused -> choices.add(new Choice(row, true)));
    }

    Map<String, Function<Choice, Table.Cell>> columns = new LinkedHashMap<>();
    columns.put(
        "Design", one -> designs.name(one.row(), one.isColocated() ? "ZooKeeper co-located" : ""));
    columns.put(
        "Machines",
        one ->
            one.isColocated()
                ? Table.Cell.of(Integer.toString(one.row().replicas()))
                : designs.machines(one.row()));
    columns.put(
        "Crashes survived",
        one -> one.isColocated() ? colocated(one) : designs.crashCell(one.row()));
    columns.put("Disk losses survived", one -> designs.diskCell(one.row()));
    columns.put("Serves again", one -> designs.losses().afterDiskLosses(one.row()));
    columns.put("One power loss", one -> designs.losses().onePowerLoss(one.row()));
    columns.put("Power loss", one -> designs.powerCell(one.row()));
    columns.put("Follower crash stall", one -> designs.stallCell(one.row(), Role.FOLLOWER_STALL));
    columns.put("p99 latency", one -> designs.latencyCell(one.row(), Role.P99));
    Chooser chooser =
        new Chooser(
            Designs.table(choices, Choice::row, one -> "", columns),
            choices.stream().map(this::facts).toList());

    String note =
        "Crashes and disk losses are separate requirements; disk losses are judged by the worst case."
            + (data.services().isEmpty()
                ? ""
                : " To survive f failures, there must be 2f + 1 servers for "
                    + data.services()
                    + ".")
            + designs.losses().legend(rows)
            + designs.markLegend(rows, Role.FOLLOWER_STALL, Role.P99);
    return new Section(
        "pick",
        "Which should I pick?",
        new Group("options", List.of(chooser)),
        new Paragraph(Style.SOFT, note));
  }

  private Optional<Designs.Count> crashes(Choice choice) {
    Colocated colocated = headlines.colocated(choice.row());
    return choice.isColocated()
        ? colocated.figure().map(one -> new Designs.Count(one, colocated.isMeasured()))
        : designs.crashes(choice.row());
  }

  private Table.Cell colocated(Choice choice) {
    Designs.Count count = crashes(choice).orElseThrow();
    return new Table.Cell(
        count.text(),
        List.of(count.figure().id()),
        headlines
            .colocated(choice.row())
            .contradicted()
            .map(one -> "theory: " + one.bareText())
            .orElse(""));
  }

  private Map<String, String> facts(Choice choice) {
    Row row = choice.row();
    Caveats caveats = new Caveats(data);
    Map<String, String> facts = new HashMap<>();
    facts.put("replicas", Integer.toString(row.replicas()));
    if (!choice.isColocated() && !data.service(row.backend()).isEmpty()) {
      facts.put("service", data.service(row.backend()));
    }
    facts.put(
        "failed",
        ConditionsText.join(
            caveats.isUnsafe(row) ? "violated a safety guarantee" : "",
            caveats.isInvalid() ? "invalid run" : "",
            designs.isSaturated(row) ? "missed the offered rate" : ""));

    crashes(choice).ifPresent(count -> addCount(facts, "crashes", count));
    designs.diskLosses(row).ifPresent(count -> addCount(facts, "losses", count));
    facts.put("power", designs.survivesPowerLoss(row) ? "1" : "0");
    facts.put("power-measured", Boolean.toString(designs.powerLosses(row).isPresent()));

    headlines
        .measured(Role.FOLLOWER_STALL, row)
        .ifPresent(stall -> addTime(facts, "stall", row, stall));
    headlines.measured(Role.P99, row).ifPresent(p99 -> addTime(facts, "budget", row, p99));
    return facts;
  }

  private static void addCount(Map<String, String> facts, String key, Designs.Count count) {
    facts.put(key, Integer.toString(count.value()));
    facts.put(key + "-measured", Boolean.toString(count.isMeasured()));
  }

  private void addTime(Map<String, String> facts, String key, Row row, CitedFigure time) {
    List<String> doubts = new ArrayList<>(new Caveats(data).of(List.of(time)));
    time.marks().forEach(mark -> doubts.add(mark.label()));
    facts.put(key + "-doubt", String.join(", ", doubts));
    facts.put(
        key + "-remark",
        ConditionsText.join(
            Figures.hasInterval(time) ? "" : "has no interval",
            time.id().cell().equals(row.cell()) ? "" : "measured at min ISR 1"));
    facts.put(key + "-low", Figures.plain(Figures.low(time)));
    facts.put(key + "-high", time.atLeast() ? "Infinity" : Figures.plain(Figures.high(time)));
  }
}
