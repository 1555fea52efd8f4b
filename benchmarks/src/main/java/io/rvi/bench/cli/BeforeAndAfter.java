package io.rvi.bench.cli;

import static io.rvi.bench.report.TextTable.Align.LEFT;
import static io.rvi.bench.report.TextTable.Align.RIGHT;

import io.rvi.bench.compare.BundlePair;
import io.rvi.bench.compare.BundlePair.Row;
import io.rvi.bench.compare.Judgement;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.render.Table;
import io.rvi.bench.report.SummaryEntry;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.stats.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures that the main tables of two runs share, as before, after and ratio. */
final class BeforeAndAfter {
  private final BundlePair pair;
  private final ComparedSide first;
  private final ComparedSide second;
  private final List<Line> lines = new ArrayList<>();

  private record Line(Row row, SummaryEntry before, SummaryEntry after) {}

  /** Selects from {@code matched}, which pairs the figures of the two bundles. */
  BeforeAndAfter(BundlePair pair, List<Row> matched, ComparedSide first, ComparedSide second) {
    this.pair = pair;
    this.first = first;
    this.second = second;
    Map<FigureId, List<Row>> byId = matched.stream().collect(Collectors.groupingBy(Row::id));
    Map<FigureId, SummaryEntry> others = second.everySize();
    for (SummaryEntry before : first.mainTable().values()) {
      for (Row row : byId.getOrDefault(before.figure().id(), List.of())) {
        Optional.ofNullable(row.b())
            .map(figure -> others.get(figure.id()))
            .ifPresent(after -> lines.add(new Line(row, before, after)));
      }
    }
  }

  List<Row> rows() {
    return lines.stream().map(Line::row).toList();
  }

  /** Returns the table, in which each measure heads the rows of its designs. */
  List<String> text() {
    TextTable table = new TextTable(List.of(LEFT, RIGHT, RIGHT, LEFT));
    table.add(List.of("", "Before (A)", "After (B)", "B/A"));
    for (Line line : lines) {
      table.add(List.of("  " + design(line), first.text(line.before), after(line), ratio(line)));
    }
    // A measure's name is long, so it has a line of its own and does not widen the columns.
    List<String> aligned = table.lines();
    List<String> text = new ArrayList<>(aligned.subList(0, 1));
    for (int i = 0; i < lines.size(); i++) {
      String measure = lines.get(i).before.measure();
      if (i == 0 || !measure.equals(lines.get(i - 1).before.measure())) {
        text.add(measure);
      }
      text.add(aligned.get(i + 1));
    }
    return text;
  }

  /** Returns the table for a document, in which each measure is named in its first row. */
  Table table() {
    List<Table.Row> rows = new ArrayList<>();
    String previous = "";
    for (Line line : lines) {
      String measure = line.before.measure();
      rows.add(
          new Table.Row(
              "",
              Stream.of(
                      measure.equals(previous) ? "" : measure,
                      design(line),
                      first.text(line.before),
                      after(line),
                      ratio(line))
                  .map(Table.Cell::of)
                  .toList()));
      previous = measure;
    }
    return new Table(
        "",
        List.of(
            Table.Heading.text(""),
            Table.Heading.text("Design"),
            Table.Heading.number("Before (A)"),
            Table.Heading.number("After (B)"),
            Table.Heading.text("B/A")),
        rows);
  }

  /** Explains the table's asterisks, if it has any. */
  List<String> cautions() {
    String marks =
        lines.stream()
            .flatMap(line -> Stream.concat(first.marks(line.before), second.marks(line.after)))
            .distinct()
            .map(PlainWords::of)
            .collect(Collectors.joining("; "));
    return marks.isEmpty() ? List.of() : List.of("* Use with caution: " + marks + ".");
  }

  private static String design(Line line) {
    boolean isSame = line.before.figure().id().equals(line.after.figure().id());
    return line.before.design() + (isSame ? "" : " against " + line.after.design());
  }

  /** The measure is named as in the first run, which may have had another load. */
  private String after(Line line) {
    String load = second.load(line.after.figure());
    boolean isSame = load.isEmpty() || load.equals(first.load(line.before.figure()));
    return second.text(line.after) + (isSame ? "" : " (" + load + ")");
  }

  private String ratio(Line line) {
    Double ratio = line.row.ratio();
    if (ratio == null || first.withholds(line.row.a()) || second.withholds(line.row.b())) {
      return "-";
    }
    String value = String.format(Locale.ROOT, "%.2f", ratio);
    if (!(pair.judge(line.row) instanceof Judgement.Found found)) {
      return value;
    }
    Interval interval = found.comparison().ratio();
    return value
        + String.format(Locale.ROOT, " (%.2f to %.2f) ", interval.low(), interval.high())
        + ComparisonText.word(found);
  }
}
