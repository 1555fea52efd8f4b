package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.verify.RawCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Derives the timeline of committed records during the crash trial of each cell's first repetition.
 * If that repetition needed several trials, the last one is used.
 */
final class CrashTimeline {
  private static final int INTERVAL_MS = 100;
  private static final int INTERVALS_MAX = 600;

  private CrashTimeline() {}

  static List<DescribedFigure> figures(RunData run, CellFinding finding) throws IOException {
    String path = RawCheck.directory(finding.cell(), 0) + "crash.csv.gz";
    if (finding.fork() != 0 || !run.has(path)) {
      return List.of();
    }
    int[] acked = new int[INTERVALS_MAX];
    int last = -1;
    for (long ackNs : OperationTimes.acksNs(run.path(path))) {
      long interval = ackNs / (INTERVAL_MS * 1_000_000L);
      if (interval < INTERVALS_MAX) {
        last = (int) interval;
        acked[last]++;
      }
    }
    List<DescribedFigure> figures = new ArrayList<>();
    Measurement how = ToleranceFigures.crashes(finding.cell(), 1);
    for (int i = 0; i <= last; i++) {
      String id = String.format(Locale.ROOT, "timeline/%s/f00.acked.%03d", finding.cell(), i);
      figures.add(
          how.statistic(
              Figures.cite(id, Figure.of(acked[i], "records in " + INTERVAL_MS + " ms", 1)),
              "Records acknowledged in one interval of the first repetition's last crash trial."));
    }
    return figures;
  }
}
