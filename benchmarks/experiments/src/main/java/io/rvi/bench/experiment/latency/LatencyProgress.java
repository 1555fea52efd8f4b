package io.rvi.bench.experiment.latency;

import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.TrialContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The progress line of a repetition. */
final class LatencyProgress {
  private LatencyProgress() {}

  /**
   * Describes what a finished repetition found.
   *
   * @param baselinesBefore how many of the trial's baseline findings precede the repetition
   */
  static String describe(
      TrialContext trial, LatencyRun run, int baselinesBefore, List<String> followUps) {
    Set<String> parts = new LinkedHashSet<>();
    for (Cell cell : run.step().cells()) {
      trial.found().cells.stream()
          .filter(found -> found.cell().equals(cell.name()) && found.fork() == run.step().fork())
          .forEach(found -> parts.add(progress(run, cell, found)));
    }
    trial.found().baselines.stream()
        .skip(baselinesBefore)
        .filter(found -> found.failure() != null)
        .forEach(found -> parts.add(found.baseline() + " FAILED: " + found.failure()));
    parts.addAll(followUps);
    return String.join("; ", parts);
  }

  private static String progress(LatencyRun run, Cell cell, CellFinding found) {
    List<Cell> cells = run.step().cells();
    String backend =
        cells.stream().allMatch(one -> one.backend().equals(cell.backend()))
            ? ""
            : cell.backend() + " ";
    LoadFinding load = found.load();
    if (load == null || (AuditMarks.hasLoss(load) && found.failure() != null)) {
      return backend + "FAILED: " + found.failure();
    }
    LoadFinding high = found.highRateLoad();
    return backend
        + (run.plan().loadSpec().rounds() == null ? "" : "n=" + cell.replicas() + " ")
        + (cells.stream().allMatch(one -> one.flush() == cell.flush())
            ? ""
            : cell.flush().name().toLowerCase(Locale.ROOT) + " ")
        + (cells.stream().allMatch(one -> one.recordBytes() == cell.recordBytes())
            ? ""
            : cell.recordBytes() + " B ")
        + (load.openLoopRefusal().isPresent() ? "" : "p50 ")
        + median(load)
        + (high == null ? "" : ", at " + run.rate(LoadLevel.HIGH) + " " + median(high))
        + (LoadLevel.BASE.isLong(run.plan())
            ? AuditMarks.checked(List.of(load)).map(text -> " (" + text + ")").orElse("")
            : "");
  }

  private static String median(LoadFinding load) {
    if (load.openLoopRefusal().isPresent()) {
      return "appends refused";
    }
    List<Mark> marks =
        Mark.union(
            load.marks(load.p50()), AuditMarks.warnings(load).stream().map(Warning::mark).toList());
    return load.p50().text() + Mark.suffix(marks);
  }
}
