package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.CrashFinding;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.internal.analysis.CellFilter;
import io.rvi.bench.internal.analysis.CrashCounts;
import io.rvi.bench.internal.analysis.LoadFigures;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures of crash and loss trials. */
public final class ToleranceFigures {
  private static final String NOT_ASKED = "not asked: writes had stopped before";

  private ToleranceFigures() {}

  /** Those of a row of the decision table. */
  public static List<CitedFigure> of(Row row) {
    List<CitedFigure> figures = new ArrayList<>();
    DecisionTable.Faults faults = row.faults();
    String prefix = "tolerance/" + row.cell() + "/";
    add(prefix + "writes-resume", faults.writesResume(), figures);
    add(prefix + "permanent-loss", faults.permanentLoss(), figures);
    if (faults.permanentLossFull() != null) {
      add(prefix + "permanent-loss-full", faults.permanentLossFull(), figures);
    }
    figures.add(Figures.cite(prefix + "acked.lost", records(faults.lost(), faults)));
    figures.add(Figures.cite(prefix + "acked.duplicated", records(faults.duplicated(), faults)));
    figures.add(Figures.cite(prefix + "acked.checked", records(faults.acked(), faults)));
    figures.add(Figures.cite(prefix + "trials", Figure.of(faults.trials(), "trials", 1)));
    figures.add(Figures.cite("outage/" + row.cell() + "/leader-kill", faults.outage()));
    return figures;
  }

  private static void add(String id, Tolerance of, List<CitedFigure> figures) {
    if (of.hasTheory()) {
      figures.add(Figures.cite(id + ".theory", Figure.of(of.theory(), "crashes", 1)));
    }
    Figure measured =
        of.measured() == null
            ? Figure.missing("crashes", of.remark())
            : Figure.of(of.measured(), "crashes", of.trials()).withRemark(of.remark());
    figures.add(Figures.cite(id + ".measured", measured));
  }

  private static Figure records(long count, DecisionTable.Faults faults) {
    return faults.trials() == 0
        ? Figure.missing("records", "no crash-and-restart trial was run")
        : Figure.of((double) count, "records", 1);
  }

  /** The time of each kill of a trial, and the outage that followed. */
  static List<CitedFigure> kills(CellFinding finding, CrashFinding crash) {
    List<CitedFigure> figures = new ArrayList<>();
    int number = 1;
    for (CrashFinding.Kill kill : crash.kills()) {
      String id =
          String.format(
                  Locale.ROOT, "outage/%s/f%02d.kill%d-", finding.cell(), finding.fork(), number++)
              + (kill.leader() ? "leader" : "follower");
      Double ms = Figures.ms(kill.outageNs());
      Figure outage =
          ms == null ? Figure.missing("ms", noOutage(crash, kill)) : Figure.of(ms, "ms", 1);
      figures.add(Figures.cite(id + ".at", Figure.of((double) kill.atMs(), "ms", 1)));
      figures.add(Figures.cite(id, outage));
    }
    return figures;
  }

  private static String noOutage(CrashFinding crash, CrashFinding.Kill kill) {
    if (kill.resumed() == null) {
      return crash.undecided() == null ? NOT_ASKED : CrashCounts.UNDECIDED;
    }
    return "writes did not resume by themselves";
  }

  /** The median stall after the follower kills of a cell's crash trials; empty without any. */
  static Optional<CitedFigure> followerStall(RunData run, Cell cell) {
    List<Long> stalls =
        CellFilter.found(run.findings(), cell, CellFinding::crash).stream()
            .flatMap(trial -> Stream.ofNullable(trial.follower()))
            .flatMap(kill -> Stream.ofNullable(kill.outageNs()))
            .toList();
    return stalls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Figures.cite(
                "outage/" + cell.name() + "/follower-kill",
                new LoadFigures(run.plan()).median(stalls, ns -> ns / 1e6, "ms")));
  }
}
