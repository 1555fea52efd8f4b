package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.LossFinding.Revival;
import io.rvi.bench.plan.Cell;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The scenarios that test whether a cluster serves again after disk losses. Each scenario destroys
 * as many disks as possible without losing records.
 */
enum DiskRecovery {
  /** All replicas but one lose their disks while they are in sync. */
  IN_SYNC(
      "permanent-loss-full",
      "all replicas but one lost their disks while in sync, and restarted empty",
      "acknowledged appends and served every record again"),
  /**
   * As many replicas lose their disks as the cluster tolerates in the worst case, in which a record
   * was acknowledged with the fewest copies allowed.
   */
  WORST_CASE(
      "permanent-loss",
      "all replicas crashed, as many as the worst case tolerates lost their disks, and only the others restarted",
      "served every record again");

  private final String metric;
  private final String scenario;
  private final String success;

  DiskRecovery(String metric, String scenario, String success) {
    this.metric = metric;
    this.scenario = scenario;
    this.success = success;
  }

  /** Describes a trial's outcome in words. */
  public static String outcome(Revival revival) {
    if (revival.lost() > 0) {
      return "records lost";
    }
    return revival.served() ? "serves again" : "stays offline";
  }

  /** The metric name of the number of trials in which service returned. */
  String served() {
    return metric + ".served";
  }

  /** The metric name of the number of trials that ran this scenario. */
  String tried() {
    return metric + ".restarts";
  }

  /** The metric name for the number of acknowledged records that were missing after the restart. */
  String lost() {
    return metric + ".lost";
  }

  List<Revival> trials(RunData run, Cell cell) {
    return CellFilter.found(run.findings(), cell, CellFinding::loss).stream()
        .flatMap(this::revival)
        .toList();
  }

  private Stream<Revival> revival(LossFinding loss) {
    return Stream.ofNullable(this == IN_SYNC ? loss.replaced() : loss.revived());
  }

  /** Returns a cell's figures for this scenario, or an empty list if no trial ran it. */
  List<DescribedFigure> figures(RunData run, Cell cell) {
    List<Revival> trials = trials(run, cell);
    if (trials.isEmpty()) {
      return List.of();
    }
    Supplier<Measurement> how =
        () ->
            Measurement.ofTrials(ToleranceFigures.NAME, cell.name(), trials.size())
                .under(
                    Measurement.Condition.FAILURE_DETECTION,
                    Measurement.Condition.SERVICE_KEPT_RUNNING);
    String id = ToleranceFigures.NAME + "/" + cell.name() + "/";
    long served = trials.stream().filter(one -> one.served() && one.lost() == 0).count();
    long lost = trials.stream().mapToLong(Revival::lost).sum();
    return List.of(
        how.get()
            .total(
                Figures.cite(id + tried(), Figure.of(trials.size(), "trials", 1)),
                "Trials in which " + scenario + "."),
        how.get()
            .outOf(tried())
            .total(
                Figures.cite(id + served(), Figure.of((double) served, "trials", 1)),
                "Trials in which the cluster " + success + " after " + scenario + "."),
        how.get()
            .total(
                Figures.cite(id + lost(), Figure.of((double) lost, "records", 1)),
                "Acknowledged records missing from the log that was served after "
                    + scenario
                    + "."));
  }
}
