package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.internal.document.BarPlot;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Plot.Point;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.DecisionView;
import io.rvi.bench.internal.report.Deployments;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Outline;
import io.rvi.bench.internal.report.Outline.Rank;
import io.rvi.bench.internal.report.Readings;
import io.rvi.bench.internal.report.Readings.Reading;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.internal.report.Setup;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the failures that each cell tolerated, and the replicas that a requirement takes. */
record ToleranceAnswers(ReportData data, Outline outline) {
  private static final String CRASHES = "writes-resume.measured";
  private static final String LOSSES = "permanent-loss.measured";
  private static final String COLOCATED = ColocatedColumns.METRIC + ".measured";
  private static final String RUN = "-P experiment=tolerance";

  /** Failures to survive. */
  private record Need(int crashes, int losses) {
    String words() {
      return crashText(crashes) + (losses == 0 ? "" : " or " + lossText(losses));
    }
  }

  void add() {
    Readings crashes = Readings.of(data, "tolerance", CRASHES);
    violations();
    violation("The crashes tolerated are undecided in ", this::isUndecided);
    if (crashes.isEmpty()) {
      outline.unmeasured("Crashes and disk losses tolerated", RUN);
      return;
    }
    Row first = crashes.rows().get(0);
    List<Row> rows =
        data.table().rows().stream()
            .filter(
                row ->
                    row.flush().equals(first.flush()) && row.recordBytes() == first.recordBytes())
            .filter(row -> find(row, CRASHES).isPresent() || isUndecided(row))
            .toList();
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Replicas", false),
            new LinePlot.Axis("Failures tolerated", false));
    curves(plot, "Crashes (writes resume)", CRASHES, rows);
    curves(plot, "Crashes (writes resume)", COLOCATED, rows);
    curves(plot, "Disk losses (worst case)", LOSSES, rows);
    String title =
        "Failures tolerated "
            + (plot.hasOnePosition() ? "with " + crashes.replicas() : "by replica count");
    Sentence finding =
        finding(crashes, rows.stream().filter(row -> find(row, CRASHES).isPresent()).toList())
            .append(colocated(first.replicas(), rows));
    outline.overview(
        new Setup(data).chart("tolerance", finding, title, plot, "trial", machines(rows)));
    if (data.backends().stream().anyMatch(data::needsZooKeeper)
        && rows.stream().allMatch(row -> find(row, COLOCATED).isEmpty())) {
      outline.unmeasured(
          "Machine failures tolerated with ZooKeeper co-located",
          RUN + " -P colocatedReplicas=every");
    }
    if (crashes.with("tolerance", LOSSES).isEmpty()
        && !data.backends().stream()
            .allMatch(name -> data.has(name, Cell.Trait.NO_OFFLINE_READING))) {
      outline.unmeasured("Disk losses tolerated", RUN);
    }
    if (data.lacksHigherMinIsr()) {
      outline.unmeasured(
          "Failures tolerated with a higher min ISR", RUN + " -P minInSync=1,majority");
    }
    // An undecided cell could be the smallest that meets a requirement.
    if (!plot.hasOnePosition() && rows.stream().noneMatch(this::isUndecided)) {
      replicasNeeded(rows);
    }
  }

  private boolean isUndecided(Row row) {
    return row.faults().writesResume().undecided()
        || ColocatedColumns.of(data.book(), row).isUndecided();
  }

  private Optional<CitedFigure> find(Row row, String metric) {
    return data.book().measured("tolerance", row.cell(), metric);
  }

  private Chart chart(String id, Sentence finding, String title, Plot plot) {
    return new Setup(data).chart(id, finding, title, plot, "trial", keptRunning());
  }

  private String keptRunning() {
    return data.services().isEmpty() ? "" : data.services() + " kept running";
  }

  private String machines(List<Row> rows) {
    boolean hasColocated = rows.stream().anyMatch(row -> find(row, COLOCATED).isPresent());
    return Setup.join(
        keptRunning().isEmpty()
            ? ""
            : "one machine per replica plus "
                + Deployments.ZOOKEEPER_MACHINES
                + " for "
                + data.services().replace(" and ", " or ")
                + (data.hasControllers()
                    ? " (kept running; controllers are counted as three machines, and these trials ran one)"
                    : " (kept running)"),
        hasColocated ? "or none if co-located" : "");
  }

  /** What remains when the machines of the replicas also run ZooKeeper; may be empty. */
  private Sentence colocated(int replicas, List<Row> rows) {
    List<Sentence> parts = new ArrayList<>();
    for (Row row : rows.stream().filter(one -> one.replicas() == replicas).toList()) {
      ColocatedColumns.of(data.book(), row)
          .figure()
          .ifPresent(
              one ->
                  parts.add(
                      Sentence.of(
                              data.name(row)
                                  + (ColocatedColumns.of(data.book(), row).isMeasured()
                                      ? " tolerated "
                                      : " in theory tolerates "))
                          .show(one, crashText((int) Figures.value(one)))));
    }
    String machines =
        Figures.count(replicas, "machine", "machines")
            + " instead of "
            + (replicas + Deployments.ZOOKEEPER_MACHINES);
    return Sentence.list(parts).between(". With ZooKeeper co-located, on " + machines + ", ", "");
  }

  private void violations() {
    violation(
        "Crash trials lost acknowledged records in ",
        row ->
            row.faults().lost() > 0
                || find(row, "colocated.lost.measured").map(Figures::value).orElse(0.0) > 0);
    violation(
        "The failures tolerated differ from theory in ",
        row ->
            ColocatedColumns.of(data.book(), row).contradicted().isPresent()
                || Stream.concat(
                        Stream.of(row.faults().writesResume(), row.faults().permanentLoss()),
                        Stream.ofNullable(row.faults().permanentLossFull()))
                    .anyMatch(Tolerance::contradicted));
  }

  private void violation(String opening, Predicate<Row> condition) {
    String cells = Sentence.names(data.table().rows().stream().filter(condition).map(Row::cell));
    if (!cells.isEmpty()) {
      outline.finding(Rank.SAFETY, Sentence.of(opening + cells));
    }
  }

  private void curves(LinePlot plot, String panel, String metric, List<Row> rows) {
    for (String backend : data.backends()) {
      List<Row> own = rows.stream().filter(row -> row.backend().equals(backend)).toList();
      // Min ISR values that follow the replica count belong on one curve.
      List<Row> majority =
          own.stream()
              .filter(
                  row ->
                      row.replicas() > 1 && CellName.of(row).minInSync() == row.replicas() / 2 + 1)
              .toList();
      Map<String, List<Row>> curves =
          own.stream()
              .collect(Collectors.groupingBy(data::minIsr, TreeMap::new, Collectors.toList()));
      if (DecisionView.varies(majority, data::minIsr)) {
        curves.values().removeIf(majority::containsAll);
        curves.put("min ISR majority", majority);
      }
      String placement = metric.equals(COLOCATED) ? "co-located" : "";
      curves.forEach(
          (name, cells) ->
              plot.curve(
                  panel, backend, Setup.join(backend, name, placement), points(cells, metric)));
    }
  }

  private List<Point> points(List<Row> rows, String metric) {
    return rows.stream()
        .flatMap(
            row ->
                find(row, metric)
                    .map(one -> new Point(row.replicas(), Integer.toString(row.replicas()), one))
                    .stream())
        .toList();
  }

  /** Names the cells of one replica count together where they tolerated the same. */
  private Sentence finding(Readings crashes, List<Row> rows) {
    Map<String, List<Row>> alike =
        rows.stream()
            .filter(row -> row.replicas() == crashes.rows().get(0).replicas())
            .collect(
                Collectors.groupingBy(
                    row -> tolerated(row).text(), LinkedHashMap::new, Collectors.toList()));
    Sentence words = new Sentence();
    for (List<Row> group : alike.values()) {
      words.separate("; ").say(names(group) + " tolerated ").append(tolerated(group.get(0)));
    }
    List<Reading> stated = new ArrayList<>();
    for (Row row : alike.values().stream().flatMap(List::stream).toList()) {
      Stream.of(CRASHES, LOSSES)
          .flatMap(metric -> find(row, metric).stream())
          .forEach(one -> stated.add(new Reading(row, one)));
    }
    return words.between(
        "With " + crashes.replicas() + ", ",
        new Readings(data, stated).reservations("trial", "worst case", keptRunning()));
  }

  private String names(List<Row> rows) {
    return Sentence.names(rows.stream().map(data::name));
  }

  private Sentence tolerated(Row row) {
    Sentence words = new Sentence();
    find(row, CRASHES).ifPresent(one -> words.show(one, crashText((int) Figures.value(one))));
    find(row, LOSSES)
        .ifPresent(
            one ->
                words
                    .say(Figures.value(one) == 0 ? " and " : " or ")
                    .show(one, lossText((int) Figures.value(one))));
    return words;
  }

  private static String crashText(int count) {
    return Figures.count(count, "crash", "crashes");
  }

  private static String lossText(int count) {
    return Figures.count(count, "disk loss", "disk losses");
  }

  /** Each backend's smallest cell that was seen to meet a need. */
  private List<Row> smallest(List<Row> rows, Need need) {
    Map<String, Row> smallest = new TreeMap<>();
    rows.stream()
        .filter(row -> find(row, CRASHES).map(Figures::value).orElse(0.0) >= need.crashes())
        .filter(row -> find(row, LOSSES).map(Figures::value).orElse(0.0) >= need.losses())
        .sorted(Comparator.comparingInt(Row::replicas))
        .forEach(row -> smallest.putIfAbsent(row.backend(), row));
    return List.copyOf(smallest.values());
  }

  private void replicasNeeded(List<Row> rows) {
    BarPlot plot = new BarPlot(data.backends(), "Replicas");
    for (Need need : List.of(new Need(1, 0), new Need(1, 1), new Need(2, 0), new Need(2, 2))) {
      // Without a higher min ISR, a missing bar would suggest that an in-sync set cannot do it.
      if (need.losses() > 0 && data.lacksHigherMinIsr()) {
        continue;
      }
      for (Row row : smallest(rows, need)) {
        String name = Setup.join(row.backend(), data.minIsr(row));
        plot.add(
            new BarPlot.Bar(
                need.words(),
                row.backend(),
                name,
                row.replicas(),
                size(row),
                data.book().find("tolerance", row, CRASHES, LOSSES)));
      }
    }
    if (plot.figures().isEmpty()) {
      return;
    }
    Map<String, List<Row>> bySize =
        smallest(rows, new Need(1, 0)).stream()
            .collect(Collectors.groupingBy(this::size, TreeMap::new, Collectors.toList()));
    String sizes =
        Sentence.names(
            bySize.entrySet().stream().map(one -> one.getKey() + " for " + names(one.getValue())));
    Sentence finding =
        Sentence.of("The smallest tested cluster that kept writing after a crash had " + sizes);
    Sentence text =
        Sentence.of(
            "Each replica stores a full copy of the log, so fewer replicas need less disk"
                + " and network.");
    if (data.backends().stream().anyMatch(data::usesInSyncSet)) {
      text.say(
          " With min ISR 1, a record acknowledged after a crash may exist on one disk"
              + " only. In theory, min ISR set to a majority tolerates the same failures as a"
              + " majority quorum.");
    }
    if (data.backends().stream().anyMatch(data::needsZooKeeper)) {
      text.say(" Two machines are not enough, because ZooKeeper needs a majority of its own.");
    }
    outline.answer(
        Rank.MINOR,
        "How many replicas do I need?",
        chart("cost", finding, "Smallest tested cluster that met each requirement", plot),
        text);
  }

  private String size(Row row) {
    return row.replicas()
        + " replicas"
        + (data.service(row.backend()).isEmpty() ? "" : " + " + data.service(row.backend()));
  }
}
