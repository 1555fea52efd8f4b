package io.rvi.bench.experiment.outage;

import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.OutageEvent;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an event stalled writes at all. Even a healthy cluster has gaps between
 * acknowledgements, so the event's gaps are compared with those of the control trials, which have
 * no fault. The margins are fixed, because a significance test would find no stall whenever trials
 * are few or noisy.
 */
record Control(List<OutageFinding> clusters) {

  private static final int EVENT_TRIALS_MIN = 5;
  private static final int CONTROL_TRIALS_MIN = 2;
  private static final double MEDIAN_FACTOR = 1.25;

  /**
   * The maximum ratio of the event's longest gap to the longest gap in the control trials. This is
   * checked because the median alone would hide a minority of trials that did stall.
   */
  private static final double LONGEST_FACTOR = 2;

  private static final double NS_PER_MS = 1e6;

  /** Whether a row's gaps are within the margins of the gaps in the same cell's control trials. */
  boolean explains(OutageRow row) {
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
        // Use the lower of the two middle values, because with two control trials a single
        // disturbed one would raise their average.
        && medianMs <= MEDIAN_FACTOR * controlMs[(controlMs.length - 1) / 2]
        && longestMs <= LONGEST_FACTOR * controlMs[controlMs.length - 1];
  }
}
