package io.rvi.bench.internal.experiments.slow.report;

import io.rvi.bench.experiment.SlowFinding;
import io.rvi.bench.experiment.SlowLevel;
import io.rvi.bench.experiment.SlowTable;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.analysis.SlowTables;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.raw.OperationLines;
import io.rvi.bench.internal.raw.OperationTimes;
import io.rvi.bench.internal.raw.RawCheck;
import io.rvi.bench.internal.report.ExperimentReport;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.result.CitedFigure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reports what slow followers, pauses and a cut link did. */
public final class SlowReporter implements ExperimentReport {
  private static final List<String> LEGEND =
      List.of(
          "delay-D: bytes between a follower and all other nodes come D later, each way, so that a"
              + " round trip takes 2 D more; xK: of K followers. pauses-D: a follower's process is"
              + " frozen for D in every second. link-cut: nothing passes between the leader and one"
              + " follower, both of which reach all others.",
          "Medians over trials, each on a cluster of its own, under one open loop. settled: from"
              + " one failure detection after the begin on; acked: the least share of the appends"
              + " since then that were acknowledged. kept: acknowledgements a second, in parts of"
              + " those before. evictions: replicas that left the in-sync set, each time counted;"
              + " the voters of a majority do not change.");

  private static List<SlowTable.Row> rows(RunData run) {
    return run.derived(SlowTable.class, SlowTables::of).rows();
  }

  @Override
  public List<CitedFigure> figures(RunData run) {
    return SlowColumns.levels()
        .figures(rows(run).stream().filter(row -> row.trials() > 0).toList());
  }

  @Override
  public Map<String, String> files(RunData run) {
    return run.findings().slow().isEmpty()
        ? Map.of()
        : Map.of(
            DerivedTables.SLOW,
            SlowColumns.levels().csvText(rows(run)),
            DerivedTables.SLOW_TRIALS,
            SlowColumns.trialsCsv(run.findings().slow()));
  }

  @Override
  public List<Section> tables(RunData run) {
    if (run.findings().slow().isEmpty()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    for (SlowFinding one : run.findings().slow()) {
      notes.addAll(Figures.note(one.cell(), one.fork(), "FAILED", one.failure()));
      for (SlowFinding.Level level : one.levels()) {
        String what = level.level().label() + " void";
        notes.addAll(Figures.note(one.cell(), one.fork(), what, level.voidBecause()));
      }
    }
    List<SlowTable.Row> rows = rows(run);
    rows.stream()
        .filter(row -> row.level().kind() == SlowLevel.Kind.LINK_CUT && row.trials() > 0)
        .forEach(row -> notes.add(linkCut(row)));
    notes.addAll(LEGEND);
    return List.of(SlowColumns.levels().section("Slow, not dead", finding(rows), rows, notes));
  }

  private static String finding(List<SlowTable.Row> rows) {
    return String.format(
        Locale.ROOT,
        "Over all levels %d replicas were evicted from the in-sync set, and the leader changed %d"
            + " times",
        rows.stream().mapToInt(SlowTable.Row::evictions).sum(),
        rows.stream().mapToInt(SlowTable.Row::leaderChanges).sum());
  }

  private static String linkCut(SlowTable.Row row) {
    return String.format(
        Locale.ROOT,
        "%s, one link cut for %d s: at most %d leader changes in a trial, %s of the appends after"
            + " the first detection time acknowledged at the least",
        row.cell(),
        row.level().millis() / 1_000,
        row.leaderChangesMost(),
        SlowColumns.share(row.ackedSettled()));
  }

  @Override
  public List<Block> charts(ReportData data) {
    return List.of(new FollowerDelay(data).chart());
  }

  @Override
  public List<Answer> answers(ReportData data) {
    return List.of(new FollowerDelay(data).answer());
  }

  @Override
  public void check(RunData run, RawCheck check) {
    for (SlowFinding finding : run.findings().slow()) {
      if (finding.audit() != null) {
        check.audit(finding.raw() + "slow.history", finding.audit());
        check.file(finding.raw() + "slow.csv.gz", file -> checkLevels(file, finding));
      }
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
