package io.rvi.bench.experiment.slow;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SlowRow;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.CellVerdict;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Judges and reports the effects of slow followers, pauses and a cut link. The code calls each such
 * slowdown a level.
 */
public abstract class SlowAnalysis implements Analysis {
  /** The experiment's name in the {@code experiment} setting. */
  public static final String NAME = "slow";

  /**
   * The suffix that figure ids add to a slowdown's label if it was measured with matched windows,
   * that is, with the same large limits on messages in flight for all backends.
   */
  static final String MATCHED = "-matched";

  private static final List<String> LEGEND =
      List.of(
          "delay-D: one follower's links are delayed by D each way; xK: those of K"
              + " followers. pauses-D: a follower is frozen for D in every second. link-cut:"
              + " the leader is partitioned from one follower only.",
          "Values are medians over clusters. settled: excluding the first detection"
              + " timeout. acked: the lowest share of settled appends that were acknowledged."
              + " kept: the acknowledgement rate relative to before. evictions: removals from"
              + " the in-sync set.");

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void judge(RunData run, RunVerdict verdict) {
    for (SlowFinding found : run.findings().slow()) {
      CellVerdict cell =
          verdict.cell(
              name(), found.cell(), "slow, " + found.cell() + ", cluster " + (found.fork() + 1));
      cell.addTrial(found.failure(), found.audit());
      List<List<Mark>> marks =
          run.findings().slow().stream()
              .filter(other -> other.cell().equals(found.cell()))
              .map(SlowFinding::marks)
              .toList();
      cell.addMarks(found.marks().stream().filter(Mark.ofMedian(marks)::contains).toList());
      for (SlowFinding.Level level : found.levels()) {
        String label = level.level().label();
        cell.part(label)
            .addIf(
                level.voidBecause() != null,
                Severity.DEGRADED,
                label + " void",
                level.voidBecause());
      }
    }
    SlowPlan plan = run.plan().slow();
    for (Cell cell : plan == null ? List.<Cell>of() : plan.cells()) {
      verdict
          .cell(name(), cell.name(), "slow, " + cell.name())
          .addIfApart(SlowRatios.wasApart(run, cell));
    }
    // The trials with matched windows give all backends the same large in-flight limits, and only
    // help to explain the main trials. Their warning marks and void results therefore affect only
    // their figures, and not the run's verdict.
    for (SlowFinding found : SlowAnalysis.matched(run)) {
      String where = "slow, " + found.cell() + ", matched windows, cluster " + (found.fork() + 1);
      verdict.cell(name(), found.cell(), where).addTrial(found.failure(), found.audit());
    }
  }

  private static List<SlowRow> rows(RunData run) {
    return run.rows(SlowRow.class, SlowRow::of);
  }

  /**
   * Returns the findings of the clusters with matched windows. Older bundles, whose {@code
   * Plan.rules()} is below 5, have none.
   */
  public static List<SlowFinding> matched(RunData run) {
    return run.stored(NAME, SlowFinding.class);
  }

  private static List<SlowRow> matchedRows(RunData run) {
    return SlowRow.ofClusters(run.plan(), matched(run));
  }

  private static List<SlowRow> counted(List<SlowRow> rows) {
    return rows.stream().filter(row -> row.trials() > 0).toList();
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    List<SlowRow> matched = matchedRows(run);
    List<DescribedFigure> figures =
        new ArrayList<>(SlowColumns.levels("").described(counted(rows(run)), row -> how(run, row)));
    figures.addAll(
        SlowColumns.levels(MATCHED)
            .described(
                counted(matched),
                row ->
                    how(run, row)
                        .part(row.level().label() + MATCHED)
                        .on(WindowSplit.matchedCell(run.plan(), row))
                        .under("raised limits on requests in flight")));
    figures.addAll(
        WindowSplit.columns()
            .described(
                WindowSplit.of(run.plan(), rows(run), matched),
                split -> how(run, split.configured())));
    figures.addAll(SlowRatios.of(run).figures());
    return figures;
  }

  private static Measurement how(RunData run, SlowRow row) {
    return Measurement.ofTrials(NAME, row.cell(), row.trials())
        .part(row.level().label())
        .atLevel(row.level().condition())
        .atRate(run.plan().slow(), SlowPlan::ratePerSecond)
        .with(Basis.Trait.SPEED)
        .under(Measurement.Condition.FAILURE_DETECTION);
  }

  @Override
  public Map<String, String> files(RunData run) {
    Map<String, String> files = new TreeMap<>();
    if (!run.findings().slow().isEmpty()) {
      files.put(DerivedTables.SLOW, SlowColumns.levels("").csvText(rows(run)));
      files.put(DerivedTables.SLOW_TRIALS, SlowColumns.trialsCsv(run.findings().slow()));
    }
    List<SlowRow> matched = matchedRows(run);
    if (!matched.isEmpty()) {
      List<WindowSplit> splits = WindowSplit.of(run.plan(), rows(run), matched);
      files.put("slow-matched.csv", SlowColumns.levels(MATCHED).csvText(matched));
      files.put("slow-windows.csv", WindowSplit.columns().csvText(splits));
    }
    return files;
  }

  @Override
  public List<Section> tables(RunData run) {
    if (run.findings().slow().isEmpty()) {
      return List.of();
    }
    List<String> notes = problems(run.findings().slow());
    List<SlowRow> rows = rows(run);
    notes.addAll(LEGEND);
    String caption = "Append latency and changes of role, by disturbance";
    List<Section> sections = new ArrayList<>();
    sections.add(SlowColumns.levels("").section("Slow followers", caption, rows, notes));
    sections.addAll(
        SlowRatios.of(run)
            .sections("Slow followers in pairs", "Settled median, one backend over the other"));
    if (!matched(run).isEmpty()) {
      List<SlowRow> matched = matchedRows(run);
      sections.add(
          SlowColumns.levels(MATCHED)
              .section(
                  "Slow followers with matched windows", caption, matched, problems(matched(run))));
      sections.add(
          WindowSplit.columns()
              .section(
                  "Protocol and windows",
                  "What a delay added to the median, by cause",
                  WindowSplit.of(run.plan(), rows, matched),
                  WindowSplit.LEGEND));
    }
    return sections;
  }

  private static List<String> problems(List<SlowFinding> clusters) {
    List<String> notes = new ArrayList<>();
    for (SlowFinding one : clusters) {
      notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure()));
      for (SlowFinding.Level level : one.levels()) {
        String what = level.level().label() + " void";
        notes.addAll(Figures.note(one.cell(), one.fork(), what, level.voidBecause()));
      }
    }
    return notes;
  }

  @Override
  public void check(RunData run, RawCheck check) {
    run.findings().slow().forEach(finding -> check(finding, finding.raw(), check));
    for (SlowFinding finding : matched(run)) {
      check(finding, "raw/" + RunData.place(finding.cell(), finding.fork()), check);
    }
  }

  private static void check(SlowFinding finding, String directory, RawCheck check) {
    if (finding.audit() != null) {
      check.audit(directory + "slow.history", finding.audit());
      check.file(directory + "slow.csv.gz", file -> checkLevels(file, finding));
    }
  }

  private static List<String> checkLevels(Path file, SlowFinding finding) throws IOException {
    List<OperationLines.Line> lines = new ArrayList<>();
    OperationLines.read(file, lines::add);
    List<String> complaints = new ArrayList<>();
    for (SlowFinding.Level level : finding.levels()) {
      SlowFinding.Times at = level.times();
      long settledNs =
          Math.min(at.effectiveNs() + finding.detectionMs() * 1_000_000, at.healedNs());
      List<SlowFinding.Window> stored = List.of(level.before(), level.during(), level.settled());
      List<SlowFinding.Window> again =
          List.of(
              new OperationTimes(lines::forEach, at.fromNs(), at.injectedNs()).window(),
              new OperationTimes(lines::forEach, at.effectiveNs(), at.healedNs()).window(),
              new OperationTimes(lines::forEach, settledNs, at.healedNs()).window());
      if (!again.equals(stored)) {
        String what = level.level().label() + " (before, during, settled)";
        complaints.add("the appends of " + what + " are " + again + ", not " + stored);
      }
    }
    return complaints;
  }
}
