package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.stats.Mark;
import java.util.List;

/**
 * Computes the share of the median latency that replication adds, by comparing paired loads with
 * and without replication.
 */
final class ReplicationShares {
  static final Share.Kind KIND =
      new Share.Kind(
          "p50.added-by-replication",
          "Cost of replication",
          "The share of the median append latency that replication adds to one replica's, measured in turns.");

  private ReplicationShares() {}

  /**
   * Returns a share for each cell that was measured alongside the same design with a single
   * replica.
   */
  static List<Share> of(RunData run) {
    List<Cell> cells = Share.cells(run).toList();
    return cells.stream()
        .flatMap(
            cell ->
                cells.stream()
                    .filter(single -> isSingleOf(single, cell))
                    .limit(1)
                    .map(single -> of(run, single, cell)))
        .filter(share -> share.own().value() != null)
        .toList();
  }

  private static boolean isSingleOf(Cell single, Cell cell) {
    return single.replicas() == 1
        && cell.replicas() > 1
        && single.backend().equals(cell.backend())
        && single.flush() == cell.flush()
        && single.recordBytes() == cell.recordBytes();
  }

  private static Share of(RunData run, Cell single, Cell cell) {
    return new Share(
        cell,
        added(Pairing.medians(run.findings(), single), Pairing.medians(run.findings(), cell))
            .withMarks(Mark.union(Share.marks(run, single), Share.marks(run, cell))),
        added(
            medians(run.findings().baselinesOf(single, run.plan().loadSpec())),
            medians(Share.baselines(run, cell))));
  }

  private static List<Series> medians(List<BaselineFinding> baselines) {
    return baselines.stream().flatMap(one -> Series.of(one.fork(), one.slices())).toList();
  }

  /**
   * Returns the percentage of the median that replication adds. The figure has no value if the two
   * loads were paired in too few repetitions for a confidence interval.
   */
  static Figure added(List<Series> single, List<Series> replicated) {
    return PairedRatio.of(single, replicated)
        .flatMap(
            ratio ->
                ratio
                    .acrossRepetitions()
                    .map(
                        kept ->
                            new Figure(
                                rest(kept.estimate()),
                                Share.UNIT,
                                rest(kept.high()),
                                rest(kept.low()),
                                false,
                                ratio.figure().forks(),
                                "")))
        .orElse(Share.NONE);
  }

  private static double rest(double fraction) {
    return PairedRatio.rounded(100 * (1 - fraction));
  }
}
