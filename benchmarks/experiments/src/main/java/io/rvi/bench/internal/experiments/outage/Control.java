package io.rvi.bench.internal.experiments.outage;

import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.experiment.OutageFinding;
import io.rvi.bench.experiment.OutageTable;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an event stalled writes at all. A healthy cluster has gaps between
 * acknowledgements too, which the trials without a fault show. The margins are fixed, because a
 * test of significance would find no stall whenever trials are few or noisy.
 */
record Control(List<OutageFinding> clusters) {

  private static final int EVENT_TRIALS_MIN = 5;
  private static final int CONTROL_TRIALS_MIN = 2;
  private static final double MEDIAN_FACTOR = 1.25;

  /** Keeps the median from hiding a minority of trials that did stall. */
  private static final double LONGEST_FACTOR = 2;

  private static final double NS_PER_MS = 1e6;

  /** Whether a row's gaps equal those of its cell's trials without a fault. */
  boolean explains(OutageTable.Row row) {
    double[] controlMs =
        clusters.stream()
            .filter(cluster -> cluster.cell().equals(row.cell()))
            .flatMap(cluster -> cluster.trials().stream())
            .filter(trial -> trial.event() == OutageEvent.NONE)
            .flatMap(trial -> Stream.ofNullable(trial.gap()))
            .mapToDouble(gap -> gap.lengthNs() / NS_PER_MS)
            .sorted()
            .toArray();
    Double medianMs = row.outage().value();
    Double longestMs = row.longest().value();
    return row.event() != OutageEvent.NONE
        && row.trials() >= EVENT_TRIALS_MIN
        && row.resumed() == row.trials()
        && controlMs.length >= CONTROL_TRIALS_MIN
        && medianMs != null
        && longestMs != null
        // The lower middle value, because one disturbed trial of two would raise their average.
        && medianMs <= MEDIAN_FACTOR * controlMs[(controlMs.length - 1) / 2]
        && longestMs <= LONGEST_FACTOR * controlMs[controlMs.length - 1];
  }
}
