package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The figures of crash and loss trials. */
public final class ToleranceFigures {
  /** The part of the experiment that kills replicas. */
  public static final String CRASHES = "crashes";

  /** The part of the experiment that kills replicas together with their ZooKeeper servers. */
  public static final String MACHINES = "machines";

  static final String NAME = "tolerance";
  private static final String NOT_ASKED = "not asked: writes had stopped before";

  private ToleranceFigures() {}

  /** Returns the fault tolerance figures for a row of the decision table. */
  public static List<DescribedFigure> of(Row row) {
    List<DescribedFigure> figures = new ArrayList<>();
    DecisionTable.Faults faults = row.faults();
    String prefix = "tolerance/" + row.cell() + "/";
    Supplier<Measurement> crashes = () -> crashes(row.cell(), faults.trials());
    add(
        prefix + "writes-resume",
        faults.writesResume(),
        crashes.get().under(Measurement.Condition.SERVICE_KEPT_RUNNING),
        "Crashes survived, with writes continuing",
        figures);
    add(
        prefix + "permanent-loss",
        faults.permanentLoss(),
        losses(row, faults.permanentLoss()),
        "Disk losses survived in the worst case, when the fewest replicas acknowledged a record",
        figures);
    if (faults.permanentLossFull() != null) {
      add(
          prefix + "permanent-loss-full",
          faults.permanentLossFull(),
          losses(row, faults.permanentLossFull()),
          "Disk losses survived once all replicas hold a record",
          figures);
    }
    Measurement how = crashes.get();
    Measurement ofChecked = crashes.get().outOf("acked.checked");
    figures.add(
        ofChecked.total(
            Figures.cite(prefix + "acked.lost", records(faults.lost(), faults)),
            "Acknowledged records that crash trials lost."));
    figures.add(
        ofChecked.total(
            Figures.cite(prefix + "acked.duplicated", records(faults.duplicated(), faults)),
            "Acknowledged records that crash trials duplicated."));
    figures.add(
        how.total(
            Figures.cite(prefix + "acked.checked", records(faults.acked(), faults)),
            "Acknowledged records that crash trials put at risk and checked."));
    figures.add(
        how.total(
            Figures.cite(prefix + "trials", Figure.of(faults.trials(), "trials", 1)),
            "Crash trials that were run."));
    boolean isRepeated =
        faults.outage().value() != null && faults.outage().forks() > faults.trials();
    figures.add(
        (isRepeated ? crashes.get().onClusters(faults.trials()) : how)
            .statistic(
                Figures.cite("outage/" + row.cell() + "/leader-kill", faults.outage()),
                "Median of the longest gap in writes after a leader kill with all replicas running."));
    return figures;
  }

  /** Describes how a cell's crash trials were measured. */
  static Measurement crashes(String cell, int trials) {
    return Measurement.ofTrials(NAME, cell, trials)
        .part(CRASHES)
        .load(run -> rate(run, cell))
        .under(Measurement.Condition.GRID_CRASH, Measurement.Condition.FAILURE_DETECTION);
  }

  /**
   * Formats the append rates of a cell's crash trials. A repeated trial may have run at less than
   * the planned rate.
   */
  private static String rate(RunData run, String cell) {
    return run.findings().cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(found -> Stream.ofNullable(found.crash()))
        .flatMap(crash -> Stream.ofNullable(crash.ratePerSecond()))
        .map(Measurement::rate)
        .distinct()
        .reduce((first, second) -> first + " or " + second)
        .orElse(Measurement.rate(run.plan().loadSpec().ratePerSecond()));
  }

  private static Measurement losses(Row row, Tolerance of) {
    return Measurement.ofTrials(NAME, row.cell(), of.trials())
        .counting("disk losses")
        .under(Measurement.Condition.FAILURE_DETECTION);
  }

  private static void add(
      String id, Tolerance of, Measurement how, String meaning, List<DescribedFigure> figures) {
    if (of.hasTheory()) {
      figures.add(
          how.theory(
              Figures.cite(id + ".theory", Figure.of(of.theory(), "crashes", 1)),
              meaning + ", in theory."));
    }
    Figure measured =
        of.measured() == null
            ? Figure.missing("crashes", of.remark())
            : Figure.of(of.measured(), "crashes", of.trials()).withRemark(of.remark());
    figures.add(how.statistic(Figures.cite(id + ".measured", measured), meaning + "."));
  }

  private static Figure records(long count, DecisionTable.Faults faults) {
    return faults.trials() == 0
        ? Figure.missing("records", "no crash-and-restart trial was run")
        : Figure.of((double) count, "records", 1);
  }

  /** Returns figures for the time of each kill in a trial, and for the outage that followed it. */
  static List<DescribedFigure> kills(CellFinding finding, CrashFinding crash) {
    List<DescribedFigure> figures = new ArrayList<>();
    Measurement how = crashes(finding.cell(), 1);
    int number = 1;
    for (CrashFinding.Kill kill : crash.kills()) {
      String id =
          String.format(
                  Locale.ROOT, "outage/%s/f%02d.kill%d-", finding.cell(), finding.fork(), number++)
              + (kill.leader() ? "leader" : "follower");
      Double ms = Figures.ms(kill.outageNs());
      Figure outage =
          ms == null ? Figure.missing("ms", noOutage(crash, kill)) : Figure.of(ms, "ms", 1);
      figures.add(
          how.statistic(
              Figures.cite(id + ".at", Figure.of((double) kill.atMs(), "ms", 1)),
              "When one kill happened, from the start of its trial's load."));
      figures.add(
          how.statistic(Figures.cite(id, outage), "The longest gap in writes after one kill."));
    }
    return figures;
  }

  private static String noOutage(CrashFinding crash, CrashFinding.Kill kill) {
    if (kill.resumed() == null) {
      return crash.undecided() == null ? NOT_ASKED : CrashCounts.UNDECIDED;
    }
    return "writes did not resume by themselves";
  }

  /**
   * Returns the median gaps between acknowledgements in a cell's crash trials, both without a fault
   * and after a follower is killed.
   */
  static List<DescribedFigure> gaps(RunData run, Cell cell) {
    List<CrashFinding> trials = CellFilter.found(run.findings(), cell, CellFinding::crash);
    return Stream.of(
            median(
                run,
                cell,
                OutageEvent.NONE,
                trials.stream().flatMap(trial -> Stream.ofNullable(trial.healthyGapNs())).toList(),
                "Median of the longest gap in writes before a crash trial's first kill."),
            median(
                run,
                cell,
                OutageEvent.FOLLOWER_KILL,
                trials.stream()
                    .flatMap(trial -> Stream.ofNullable(trial.follower()))
                    .flatMap(kill -> Stream.ofNullable(kill.outageNs()))
                    .toList(),
                "Median of the longest gap in writes after a crash trial's follower kill."))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<DescribedFigure> median(
      RunData run, Cell cell, OutageEvent event, List<Long> gapsNs, String meaning) {
    if (gapsNs.isEmpty()) {
      return Optional.empty();
    }
    Figure median = new LoadFigures(run.plan()).median(gapsNs, ns -> ns / 1e6, "ms");
    return Optional.of(
        crashes(cell.name(), gapsNs.size())
            .statistic(
                Figures.cite("outage/" + cell.name() + "/" + event.label(), median), meaning));
  }
}
