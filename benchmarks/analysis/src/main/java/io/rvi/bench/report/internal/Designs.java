package io.rvi.bench.report.internal;

import io.rvi.bench.analysis.internal.CrashCounts;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.report.internal.Headlines.Role;
import io.rvi.bench.report.internal.document.Table;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cells of a run as designs that a reader chooses between, with a table cell for each trait.
 */
record Designs(ReportData data, Headlines headlines) {
  static final Table.Cell MISSING = Table.Cell.of("-");

  /** The decision table has each design's smallest clusters that survive up to so many crashes. */
  private static final int CRASHES_MAX = 2;

  /** A number of failures that was measured, or else is expected. */
  private record Count(CitedFigure figure, boolean isMeasured) {
    int value() {
      return (int) Figures.value(figure);
    }

    String text() {
      return isMeasured ? figure.bareText() : "(" + figure.bareText() + ")";
    }
  }

  /** The rows of the decision table, by crashes survived and then by replicas. */
  List<Row> main() {
    Map<List<Object>, List<Row>> designs = new LinkedHashMap<>();
    for (Row row : data.table().rows()) {
      int minInSync = CellName.of(row).minInSync();
      // A min ISR that follows the replica count is one design.
      int rule = minInSync > 1 && minInSync == row.replicas() / 2 + 1 ? 0 : minInSync;
      designs
          .computeIfAbsent(
              List.of(row.backend(), rule, row.flush(), row.recordBytes()),
              absent -> new ArrayList<>())
          .add(row);
    }

    Set<Row> chosen = new HashSet<>();
    for (List<Row> sizes : designs.values()) {
      sizes.sort(Comparator.comparingInt(Row::replicas));
      for (int need = 1; need <= CRASHES_MAX; need++) {
        int least = need;
        sizes.stream().filter(row -> survived(row) >= least).findFirst().ifPresent(chosen::add);
      }
      if (Collections.disjoint(sizes, chosen)) {
        chosen.add(Collections.min(sizes, ReportData.PREFERRED));
      }
    }
    return data.table().rows().stream()
        .filter(chosen::contains)
        .sorted(
            Comparator.comparingInt(this::survived)
                .thenComparingInt(Row::replicas)
                .thenComparing(Row::backend)
                .thenComparingInt(row -> CellName.of(row).minInSync()))
        .toList();
  }

  /** The crashes that a cell survives; -1 if that is undecided or unknown. */
  int survived(Row row) {
    return crashes(row).map(Count::value).orElse(-1);
  }

  private Optional<Count> crashes(Row row) {
    return count(row, Role.CRASHES, Role.CRASHES_IN_THEORY)
        .filter(unused -> !row.faults().writesResume().undecided());
  }

  private Optional<Count> diskLosses(Row row) {
    return count(row, Role.DISK_LOSSES, Role.DISK_LOSSES_IN_THEORY)
        .filter(unused -> !row.faults().permanentLoss().undecided());
  }

  private Optional<Count> count(Row row, Role measured, Role theory) {
    return headlines
        .measured(measured, row)
        .map(one -> new Count(one, true))
        .or(() -> headlines.measured(theory, row).map(one -> new Count(one, false)));
  }

  /** The design in words, and below them what restricts its latency. */
  Table.Cell name(Row row) {
    Caveats caveats = new Caveats(data);
    Set<String> notes = new LinkedHashSet<>(caveats.marks(row));
    notes.addAll(caveats.of(headlines.measured(Role.P50, row).stream().toList()));
    String name =
        ConditionsText.join(
            row.backend(),
            Figures.count(row.replicas(), "replica", "replicas"),
            data.minIsr(row),
            ConditionsText.flush(row),
            DecisionView.varies(data.table().rows(), Row::recordBytes)
                ? row.recordBytes() + " B"
                : "");
    return new Table.Cell(name, List.of(), String.join(", ", notes));
  }

  Table.Cell machines(Row row) {
    String service = data.service(row.backend());
    return service.isEmpty()
        ? Table.Cell.of(Integer.toString(row.replicas()))
        : new Table.Cell(
            Integer.toString(row.replicas() + Deployments.ZOOKEEPER_MACHINES),
            List.of(),
            row.replicas() + " + " + Deployments.ZOOKEEPER_MACHINES + " " + service);
  }

  Table.Cell crashCell(Row row) {
    return counts(row.faults().writesResume(), crashes(row).stream().toList());
  }

  /** With all replicas in sync, and in the worst case. */
  Table.Cell diskCell(Row row) {
    Optional<Count> inSync =
        count(row, Role.DISK_LOSSES_IN_SYNC, Role.DISK_LOSSES_IN_SYNC_IN_THEORY);
    Table.Cell both =
        counts(
            row.faults().permanentLoss(),
            diskLosses(row).stream()
                .flatMap(worst -> Stream.concat(inSync.stream(), Stream.of(worst)))
                .toList());
    return both.ids().isEmpty()
        ? both
        : new Table.Cell(
            (both.ids().size() == 1 ? "- / " : "") + both.text(),
            both.ids(),
            ConditionsText.join(both.detail(), losses().copies(row)));
  }

  LossCells losses() {
    return new LossCells(headlines);
  }

  private static Table.Cell counts(Tolerance of, List<Count> counts) {
    if (counts.isEmpty()) {
      return of.undecided() ? Table.Cell.of(CrashCounts.UNDECIDED) : MISSING;
    }
    return new Table.Cell(
        counts.stream().map(Count::text).collect(Collectors.joining(" / "))
            + (of.contradicted() ? " (!)" : ""),
        counts.stream().map(count -> count.figure().id()).toList(),
        of.contradicted() ? "theory: " + of.theory() : "");
  }

  /** Trials without a loss do not make a design safe that acknowledges before it syncs. */
  private boolean survivesPowerLoss(Row row) {
    return !row.flush().equals("none") && powerLosses(row).orElse(0.0) == 0;
  }

  private Optional<Double> powerLosses(Row row) {
    return headlines.measured(Role.POWER_LOSSES, row).map(Figures::value);
  }

  Table.Cell powerCell(Row row) {
    Optional<Double> losses = powerLosses(row);
    String text = losses.isEmpty() ? "(safe)" : "safe";
    if (!survivesPowerLoss(row)) {
      text = losses.orElse(0.0) > 0 ? "lost data" : "(may lose)";
    }
    String trials =
        headlines
            .measured(Role.POWER_TRIALS, row)
            .map(
                all ->
                    "lost in "
                        + Math.round(losses.orElse(0.0))
                        + " of "
                        + all.bareText()
                        + " trials")
            .orElse("");
    return new Table.Cell(text, List.of(), trials);
  }

  Table.Cell stallCell(Row row, Role role) {
    if (role == Role.FOLLOWER_STALL && row.replicas() == 1) {
      return MISSING;
    }
    if (Objects.equals(row.faults().writesResume().measured(), 0)) {
      return Table.Cell.of("writes stop");
    }
    return headlines.measured(role, row).map(one -> time(one, "trial", one.note())).orElse(MISSING);
  }

  Table.Cell latencyCell(Row row, Role percentile) {
    return headlines
        .measured(percentile, row)
        .map(one -> time(one, "cluster", one.id().cell().equals(row.cell()) ? "" : "at min ISR 1"))
        .orElse(isSaturated(row) ? Table.Cell.of("saturated") : MISSING);
  }

  /** Whether the median is that of the cell which differs only in its min ISR. */
  boolean borrowsLatency(Row row) {
    return headlines
        .measured(Role.P50, row)
        .filter(one -> !one.id().cell().equals(row.cell()))
        .isPresent();
  }

  private boolean isSaturated(Row row) {
    return data.table().rows().stream()
        .anyMatch(
            one ->
                one.cell().equals(Headlines.loaded(row))
                    && data.marks(one).contains(Mark.SATURATED));
  }

  private Table.Cell time(CitedFigure figure, String sample, String remark) {
    String spread =
        Figures.hasInterval(figure)
            ? figure.shortInterval()
            : Figures.sample(List.of(figure), sample);
    return new Table.Cell(
        figure.shortText().replace(Mark.suffix(figure.marks()), Mark.letters(figure.marks())),
        List.of(figure.id()),
        ConditionsText.join(spread, data.book().pooling(List.of(figure)).orElse(""), remark));
  }

  /** Explains the letters of the marks that some figures of these rows have. */
  String markLegend(List<Row> rows, Role... roles) {
    return Mark.legend(
            rows.stream()
                .flatMap(
                    row -> Stream.of(roles).flatMap(role -> headlines.measured(role, row).stream()))
                .flatMap(figure -> figure.marks().stream()))
        .map(legend -> " " + legend + ".")
        .orElse("");
  }

  /** A table without the columns that no row has a value for. */
  static <T> Table table(
      List<T> rows,
      Function<T, Row> cell,
      Function<T, String> opens,
      Map<String, Function<T, Table.Cell>> columns) {
    columns.values().removeIf(column -> rows.stream().map(column).allMatch(MISSING::equals));
    List<Table.Heading> headings = new ArrayList<>();
    columns
        .keySet()
        .forEach(title -> headings.add(new Table.Heading(title, !headings.isEmpty(), 0)));

    List<Table.Row> lines = new ArrayList<>();
    for (T row : rows) {
      List<Table.Cell> cells = columns.values().stream().map(one -> one.apply(row)).toList();
      lines.add(new Table.Row(cell.apply(row).backend(), "", cells, opens.apply(row)));
    }
    return new Table("", headings, lines);
  }
}
