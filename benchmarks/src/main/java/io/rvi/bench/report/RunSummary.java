package io.rvi.bench.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.LoadNotes;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a run prints when it ends: one table, a few notes, and the tables of other experiments. */
public final class RunSummary {
  private final Plan plan;
  private final Findings findings;
  private final Derived derived;
  private final List<Row> rows;

  /** The summary of a finished run. */
  public RunSummary(Plan plan, Findings findings, Derived derived) {
    this.plan = plan;
    this.findings = findings;
    this.derived = derived;
    this.rows =
        findings.cells().isEmpty()
            ? List.of()
            : derived.table().rows().stream().filter(Row::tried).toList();
  }

  /** The lines, with notes wrapped at {@code width}. */
  public List<String> lines(int width) {
    List<String> lines = new ArrayList<>();
    if (!plan.differences().isEmpty()) {
      lines.addAll(wrap(derived.table().stamp(), width));
    }
    if (!rows.isEmpty()) {
      lines.addAll(table());
      lines.add("");
      notes().forEach(note -> lines.addAll(wrap(note, width)));
    }
    ReportFiles.experimentTables(plan, findings).forEach(side -> lines.addAll(side.text(width)));
    return lines;
  }

  /** Breaks a text into terminal lines, without its control characters. */
  public static List<String> wrap(String text, int width) {
    return DecisionText.wrap(PlainText.escape(text), width);
  }

  private List<String> table() {
    FigureBook book = derived.book();
    Map<String, Function<Row, String>> columns = new LinkedHashMap<>();
    columns.put("n", row -> Integer.toString(row.replicas()));
    columns.put("backend", ReportData::backend);
    if (varies(Row::flush)) {
      columns.put("flush", Row::flush);
    }
    if (varies(Row::recordBytes)) {
      columns.put("bytes", row -> Integer.toString(row.recordBytes()));
    }
    columns.put("p50", row -> row.load().p50().briefText());
    columns.put("p99", row -> row.load().p99().briefText());
    columns.put("records/s", row -> Column.bare(row.load().throughput()));
    columns.put("crashes", row -> Column.tolerance(row.faults().writesResume()));
    columns.put("disk losses", row -> Column.tolerance(row.faults().permanentLoss()));
    columns.put(
        "failover",
        row ->
            book.measured("outage", row, "leader-kill.p50")
                .map(CitedFigure::shortText)
                .orElse(row.faults().outage().text()));
    TextTable table = new TextTable(columns.keySet().stream().map(title -> false).toList());
    table.add(List.copyOf(columns.keySet()));
    rows.forEach(row -> table.add(columns.values().stream().map(cell -> cell.apply(row)).toList()));
    return table.lines();
  }

  private boolean varies(Function<Row, Object> setting) {
    return rows.stream().map(setting).distinct().count() > 1;
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (findings.cells().stream().anyMatch(cell -> cell.load() != null)) {
      notes.add(conditions());
      notes.add(LoadNotes.warmUp(plan, findings));
    }
    notes.add(
        "Crashes and disk losses: the number tolerated (in parentheses: theory only)."
            + " Failover: a leader kill on cold JVMs.");
    Column.legend(rows).ifPresent(notes::add);
    for (Row row : rows) {
      addContradiction(row, "crashes", row.faults().writesResume(), notes);
      addContradiction(row, "disk losses", row.faults().permanentLoss(), notes);
      addContradiction(
          row, "disk losses once fully replicated", row.faults().permanentLossFull(), notes);
      if (row.faults().lost() > 0) {
        notes.add("(!) " + row.cell() + " lost " + row.faults().lost() + " acked records.");
      }
    }
    return notes;
  }

  private static void addContradiction(
      Row row, String what, @Nullable Tolerance seen, List<String> notes) {
    if (seen != null && seen.contradicted()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "(!) %s tolerated %d %s; theory says %d.",
              row.cell(),
              seen.measured(),
              what,
              seen.theory()));
    }
  }

  private String conditions() {
    Row first = rows.get(0);
    String delay = plan.shape().linkDelay();
    return "Latency at "
        + ReportText.plain(plan.shape().ratePerSecond())
        + "/s, records/s at full speed; "
        + (varies(Row::recordBytes) ? "" : first.recordBytes() + " B records, ")
        + (varies(Row::flush) ? "" : "flush " + first.flush() + ", ")
        + (first.topology().equals("embedded") ? "one JVM (not citable)" : "one host")
        + (delay == null ? "." : ", links delayed by " + delay + ".");
  }
}
