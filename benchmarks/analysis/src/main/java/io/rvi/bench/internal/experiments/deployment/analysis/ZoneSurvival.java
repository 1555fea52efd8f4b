package io.rvi.bench.internal.experiments.deployment.analysis;

import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.internal.meaning.Problem;
import io.rvi.bench.result.internal.meaning.Severity;
import java.util.Optional;

/** What the zone losses of a run did to one design, gravest first. */
public enum ZoneSurvival {
  /** Acknowledged records were lost, in a zone loss or in a node kill on the same cluster. */
  LOST_RECORDS,
  /** Some partition accepted no writes for as long as a zone was lost. */
  STOPPED,
  /** A cluster failed, broke a promise or could not be read back, so no trial proves survival. */
  UNDECIDED,
  /** The trials lost one node, although the fullest of three zones would hold several. */
  ONE_NODE_ONLY,
  /** Every partition resumed in every trial, and every acknowledged record was read back. */
  SURVIVED;

  /** Empty if the cell completed no zone loss. */
  public static Optional<ZoneSurvival> of(ReportData data, String cell) {
    return DeploymentMetric.ZONE_LOSS_WORST
        .of(data.book(), cell)
        .map(worst -> judge(data, cell, worst));
  }

  private static ZoneSurvival judge(ReportData data, String cell, CitedFigure worst) {
    Optional<CitedFigure> lost = DeploymentMetric.RECORDS_LOST.of(data.book(), cell);
    if (lost.isPresent() && Figures.value(lost.get()) > 0) {
      return LOST_RECORDS;
    }
    if (worst.atLeast()) {
      return STOPPED;
    }
    if (data.cells().stream()
        .anyMatch(one -> one.name().equals(cell) && !data.rules().losesWholeZone(one.replicas()))) {
      return ONE_NODE_ONLY;
    }
    return lost.isEmpty() || data.meanings().problems().stream().anyMatch(one -> fails(one, cell))
        ? UNDECIDED
        : SURVIVED;
  }

  private static boolean fails(Problem problem, String cell) {
    return (problem.severity() == Severity.INVALID || problem.severity() == Severity.UNSAFE)
        && problem.scope().experiment().equals(DeploymentPlan.NAME)
        && problem.scope().cell().equals(cell);
  }
}
