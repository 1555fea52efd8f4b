package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.internal.analysis.CrashCounts;
import io.rvi.bench.internal.document.Block.Chooser;
import io.rvi.bench.internal.document.Table;
import io.rvi.bench.internal.report.Headlines.Role;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The configurations that a reader can choose between, as a short list and as the chooser. */
record Options(ReportData data, Headlines headlines) {

  /** The main options: backends take turns, each with its preferred cells that have a latency. */
  List<Row> main(int most) {
    Map<Row, Integer> turns = new LinkedHashMap<>();
    for (String backend : data.backends()) {
      List<Row> own =
          data.table().rows().stream()
              .filter(row -> row.backend().equals(backend))
              .sorted(ReportData.PREFERRED)
              .toList();
      List<Row> timed =
          own.stream().filter(row -> headlines.measured(Role.P50, row).isPresent()).toList();
      List<Row> offered = timed.isEmpty() ? own : timed;
      offered.forEach(row -> turns.put(row, offered.indexOf(row)));
    }
    List<Row> chosen =
        turns.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .limit(most)
            .map(Map.Entry::getKey)
            .toList();
    return data.table().rows().stream().filter(chosen::contains).toList();
  }

  private Table.Cell configuration(Row row, String deployment) {
    String name =
        Setup.join(
            row.backend(),
            Figures.count(row.replicas(), "replica", "replicas"),
            data.minIsr(row),
            ReportData.differences(row, data.table().rows()),
            deployment);
    Caveats caveats = new Caveats(data);
    Set<String> notes = new LinkedHashSet<>(caveats.marks(row));
    notes.addAll(
        caveats.of(
            Stream.of(Role.P50, Role.P99)
                .flatMap(one -> headlines.measured(one, row).stream())
                .toList()));
    return new Table.Cell(name, List.of(), String.join(", ", notes));
  }

  /** The table of the given options, without the columns that none of them has. */
  Table table(List<Row> rows) {
    Map<String, Function<Row, Table.Cell>> columns = new LinkedHashMap<>();
    columns.put("Configuration", row -> configuration(row, ""));
    columns.put("Machines", this::machines);
    columns.put("Crashes tolerated", this::crashes);
    if (rows.stream().anyMatch(row -> headlines.colocated(row).figure().isPresent())) {
      columns.put(
          "Crashes, ZooKeeper co-located",
          row -> colocated(row, Figures.count(row.replicas(), "machine", "machines")));
    }
    columns.put("Disk losses tolerated", this::diskLosses);
    columns.put("Median latency", row -> latencyCell(row, Role.P50));
    columns.put("p99 latency", row -> latencyCell(row, Role.P99));
    columns.put("Leader failover", this::failover);
    return build(rows, Function.identity(), columns);
  }

  /** A row of the chooser: a cell, and where its ZooKeeper runs. */
  private record Choice(Row row, boolean isColocated) {}

  Chooser chooser() {
    List<Choice> choices = new ArrayList<>();
    for (Row row :
        data.table().rows().stream().sorted(Comparator.comparingInt(Row::replicas)).toList()) {
      choices.add(new Choice(row, false));
      headlines.colocated(row).figure().ifPresent(unused -> choices.add(new Choice(row, true)));
    }
    Map<String, Function<Choice, Table.Cell>> columns = new LinkedHashMap<>();
    columns.put(
        "Configuration",
        one -> configuration(one.row(), one.isColocated() ? "ZooKeeper co-located" : ""));
    columns.put(
        "Machines",
        one ->
            one.isColocated()
                ? Table.Cell.of(Integer.toString(one.row().replicas()))
                : machines(one.row()));
    columns.put(
        "Crashes tolerated",
        one -> one.isColocated() ? colocated(one.row(), "") : crashes(one.row()));
    columns.put("Disk losses tolerated", one -> diskLosses(one.row()));
    columns.put("p99 latency", one -> latencyCell(one.row(), Role.P99));
    return new Chooser(
        build(choices, Choice::row, columns), choices.stream().map(this::facts).toList());
  }

  private Table.Cell crashes(Row row) {
    return tolerated(row, Role.CRASHES, Role.CRASHES_IN_THEORY, row.faults().writesResume());
  }

  private Table.Cell diskLosses(Row row) {
    return tolerated(
        row, Role.DISK_LOSSES, Role.DISK_LOSSES_IN_THEORY, row.faults().permanentLoss());
  }

  private Table.Cell colocated(Row row, String machines) {
    if (headlines.colocated(row).isUndecided()) {
      return Table.Cell.of(CrashCounts.UNDECIDED);
    }
    String theory =
        headlines.colocated(row).contradicted().map(one -> "theory: " + one.bareText()).orElse("");
    return headlines
        .colocated(row)
        .figure()
        .map(
            one ->
                new Table.Cell(
                    one.bareText(),
                    List.of(one.id()),
                    Setup.join(
                        machines, headlines.colocated(row).isMeasured() ? theory : "theory only")))
        .orElse(data.service(row.backend()).isEmpty() ? Table.Cell.of(noService(row)) : missing());
  }

  /** For the backend of that name, "no ZooKeeper" would read as nonsense. */
  private String noService(Row row) {
    return data.has(row.backend(), Cell.Trait.EXTERNAL) ? "not applicable" : "no ZooKeeper";
  }

  private static <T> Table build(
      List<T> rows, Function<T, Row> cell, Map<String, Function<T, Table.Cell>> columns) {
    columns.values().removeIf(column -> rows.stream().map(column).allMatch(missing()::equals));
    List<Table.Heading> headings = new ArrayList<>();
    columns
        .keySet()
        .forEach(title -> headings.add(new Table.Heading(title, !headings.isEmpty(), 0)));
    List<Table.Row> lines = new ArrayList<>();
    for (T row : rows) {
      lines.add(
          new Table.Row(
              cell.apply(row).backend(),
              "",
              columns.values().stream().map(one -> one.apply(row)).toList()));
    }
    return new Table("", headings, lines);
  }

  private static Table.Cell missing() {
    return Table.Cell.of("not measured");
  }

  private Table.Cell machines(Row row) {
    String service = data.service(row.backend());
    if (service.isEmpty()) {
      return Table.Cell.of(Integer.toString(row.replicas()));
    }

    return new Table.Cell(
        Integer.toString(row.replicas() + Deployments.ZOOKEEPER_MACHINES),
        List.of(),
        row.replicas() + " + " + Deployments.ZOOKEEPER_MACHINES + " " + service);
  }

  private Table.Cell tolerated(Row row, Role measured, Role theory, Tolerance of) {
    if (of.undecided()) {
      return Table.Cell.of(CrashCounts.UNDECIDED);
    }
    String detail =
        of.measured() == null ? "theory only" : of.contradicted() ? "theory: " + of.theory() : "";
    return headlines
        .measured(of.measured() == null ? theory : measured, row)
        .map(one -> new Table.Cell(one.bareText(), List.of(one.id()), detail))
        .orElse(missing());
  }

  private boolean isSaturated(Row row) {
    return data.table().rows().stream()
        .anyMatch(
            one ->
                one.cell().equals(Headlines.loaded(row))
                    && data.marks(one).contains(Mark.SATURATED));
  }

  /** What rules a cell out whatever the requirements are; empty if nothing does. */
  private String failure(Row row) {
    Caveats caveats = new Caveats(data);
    return Setup.join(
        caveats.isUnsafe(row) ? "violated a safety guarantee" : "",
        caveats.isInvalid() ? "invalid run" : "",
        isSaturated(row) ? "missed the offered rate" : "");
  }

  private Table.Cell latencyCell(Row row, Role percentile) {
    return headlines
        .measured(percentile, row)
        .map(one -> time(one, "cluster", one.id().cell().equals(row.cell()) ? "" : "at min ISR 1"))
        .orElse(isSaturated(row) ? Table.Cell.of("saturated") : missing());
  }

  private Table.Cell failover(Row row) {
    if (Objects.equals(row.faults().writesResume().measured(), 0)) {
      return Table.Cell.of("writes stop");
    }
    return headlines
        .measured(Role.FAILOVER, row)
        .map(one -> time(one, "trial", one.note()))
        .orElse(missing());
  }

  private Table.Cell time(CitedFigure figure, String sample, String remark) {
    String marks = Mark.suffix(figure.marks());

    String spread =
        Figures.hasInterval(figure)
            ? figure.shortInterval()
            : Figures.sample(List.of(figure), sample);
    return new Table.Cell(
        figure.shortText().replace(marks, ""),
        List.of(figure.id()),
        Setup.join(spread, data.book().pooling(List.of(figure)).orElse(""), remark) + marks);
  }

  private Map<String, String> facts(Choice choice) {
    Row row = choice.row();
    Caveats caveats = new Caveats(data);
    Map<String, String> facts = new HashMap<>();
    facts.put("replicas", Integer.toString(row.replicas()));
    facts.put(
        "zookeeper", Boolean.toString(data.needsZooKeeper(row.backend()) && !choice.isColocated()));
    if (data.has(row.backend(), Cell.Trait.CONTROLLERS)) {
      facts.put("controllers", "true");
    }
    if (choice.isColocated()) {
      CitedFigure crashes = headlines.colocated(row).figure().orElseThrow();
      facts.put("crashes", crashes.bareText());
      facts.put("crashes-measured", Boolean.toString(headlines.colocated(row).isMeasured()));
    } else {
      addTolerance(facts, "crashes", row.faults().writesResume());
    }
    addTolerance(facts, "losses", row.faults().permanentLoss());
    facts.put("failed", failure(row));
    headlines
        .measured(Role.P99, row)
        .ifPresent(
            p99 -> {
              List<String> doubts = new ArrayList<>(caveats.of(List.of(p99)));
              p99.marks().forEach(mark -> doubts.add(mark.label()));
              facts.put(
                  "remark",
                  Setup.join(
                      Figures.hasInterval(p99) ? "" : "has no interval",
                      p99.id().cell().equals(row.cell()) ? "" : "measured at min ISR 1"));
              facts.put("doubt", String.join(", ", doubts));
              facts.put("low", Figures.plain(Figures.low(p99)));
              facts.put("high", p99.atLeast() ? "Infinity" : Figures.plain(Figures.high(p99)));
            });
    return facts;
  }

  private static void addTolerance(Map<String, String> facts, String key, Tolerance of) {
    if (of.measured() != null || (of.hasTheory() && !of.undecided())) {
      facts.put(key, Objects.requireNonNullElse(of.measured(), of.theory()).toString());
      facts.put(key + "-measured", Boolean.toString(of.measured() != null));
    }
  }

  /** What the columns mean. */
  String legend() {
    String minIsr = " Min ISR is min.insync.replicas; raising it trades crashes for disk losses.";
    String zooKeeper =
        " Crash counts assume that ZooKeeper stays up on three more machines, which survive only"
            + " one failure. Co-located, it runs on the replicas' machines and fails with them.";
    return "Crashes: replicas that can be down while writes continue. Disk losses:"
        + " replicas that can be lost for good, in the worst case, without losing an"
        + " acknowledged record."
        + (data.backends().stream().anyMatch(data::usesInSyncSet) ? minIsr : "")
        + (data.backends().stream().anyMatch(data::needsZooKeeper) ? zooKeeper : "")
        + (data.hasControllers()
            ? " Controllers take three more machines and are assumed to stay up."
            : "")
        + " Ranges are 95% confidence intervals.";
  }
}
