package io.rvi.bench.experiment.faults;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Judges the histories that were recorded under a fault schedule, and reports each fault. */
public abstract class FaultsAnalysis implements Analysis {
  /** The experiment's name in the configuration key {@code experiment}. */
  public static final String NAME = "faults";

  private static final String TITLE = "Faults under load";
  private static final String LEGEND =
      "Each trial uses a fresh cluster and records every operation. Times count"
          + " from the start of the load. health after: observed until recovery or the"
          + " next fault. A fault that did not take effect voids the trial, but a"
          + " violation still counts.";

  /** The contents of {@code derived/faults.json}. */
  public record Judged(List<FaultFinding> trials) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (FaultFinding found : FaultTrials.judged(run)) {
      String name = found.trial().cell();
      CellVerdict cell = verdict.cell(name(), name, name + ": faults");
      if (found.violated()) {
        cell.add(Severity.UNSAFE, Mark.PROMISE_BROKEN, "VIOLATED", found.lines().get(0));
      }
      if (!found.conclusive()) {
        cell.add(Severity.INVALID, Mark.FAILED, found.word(), found.lines().get(0));
      }
    }
  }

  /**
   * A table row for one fault. A trial without faults gets one row with a null event, to show its
   * verdict.
   */
  private record Row(FaultFinding finding, FaultOutcome.@Nullable Event event) {}

  private static Columns<Row> columns() {
    Columns<Row> c = new Columns<>();
    c.show("cell", row -> row.finding().trial().cell()).csv("cell");
    c.show("fork", row -> row.finding().trial().fork()).csv("fork").wide();
    c.show("fault", of(FaultOutcome.Event::what)).csv("fault");
    c.csv("injectedMs", of(event -> millis(event.injectedNs())));
    c.show("from ms", of(event -> millis(event.effectiveNs()))).csv("effectiveMs");
    c.show("to ms", of(event -> millis(event.healedNs()))).csv("healedMs");
    c.show("landed", of(event -> event.proof().landed()))
        .csv("landed")
        .text(row -> row.event() == null ? "-" : row.event().proof().landed() ? "yes" : "NO");
    c.show("evidence", of(event -> event.proof().evidence())).csv("evidence").wide();
    c.show("health before", of(FaultOutcome.Event::healthBefore)).csv("healthBefore");
    c.show("health after", of(FaultOutcome.Event::healthAfter)).csv("healthAfter");
    c.show("verdict", row -> row.finding().word()).csv("verdict");
    return c;
  }

  private static Csv.Field<Row> of(Csv.Field<FaultOutcome.Event> field) {
    return row -> row.event() == null ? null : field.of(row.event());
  }

  private static String millis(long ns) {
    return String.format(Locale.ROOT, "%.0f", ns / 1e6);
  }

  private static List<Row> rows(FaultFinding finding) {
    return finding.trial().events().stream().map(event -> new Row(finding, event)).toList();
  }

  /** Returns CSV text with a row for each injected fault. */
  public static String csv(List<FaultFinding> findings) {
    return columns().csvText(findings.stream().flatMap(one -> rows(one).stream()).toList());
  }

  /** Returns the table of the trials, or an empty list if there are no trials. */
  public static List<Section> sections(List<FaultFinding> findings) {
    List<Row> rows = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (FaultFinding finding : findings) {
      rows.addAll(rows(finding).isEmpty() ? List.of(new Row(finding, null)) : rows(finding));
      String cell = finding.trial().cell() + ", repetition " + (finding.trial().fork() + 1) + ": ";
      finding.lines().forEach(line -> notes.add(cell + line.strip()));
    }
    notes.add(LEGEND);
    long safe = findings.stream().filter(one -> one.conclusive() && !one.violated()).count();
    String finding = "All guarantees held in " + safe + " of " + findings.size() + " trials";
    // This experiment has no figures, so its table is shown on the report's first screen instead.
    return findings.isEmpty()
        ? List.of()
        : List.of(columns().section(TITLE, finding, rows, notes).onFirstScreen());
  }

  @Override
  public Map<String, String> files(RunData run) {
    List<FaultFinding> findings = FaultTrials.judged(run);
    return findings.isEmpty()
        ? Map.of()
        : Map.of("faults.json", RunFiles.write(new Judged(findings)), "faults.csv", csv(findings));
  }

  /** Shows the stored verdicts, because judging the histories again is slow. */
  @Override
  public List<Section> tables(RunData run) {
    return sections(
        run.read(FaultFiles.JSON_PATH, Judged.class).map(Judged::trials).orElse(List.of()));
  }

  @Override
  public void addJson(RunData run, ObjectNode root) {
    run.read(FaultFiles.JSON_PATH, JsonNode.class)
        .ifPresent(judged -> root.set("faults", judged.path("trials")));
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (String path : List.of(FaultFiles.JSON_PATH, FaultFiles.CSV_PATH)) {
      if (run.has(FaultFiles.PLAN_PATH) && !run.has(path)) {
        check.complain(path, "missing");
      }
    }
  }
}
