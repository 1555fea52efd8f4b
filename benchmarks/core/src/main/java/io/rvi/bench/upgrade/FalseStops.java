package io.rvi.bench.upgrade;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Corrects the outage figures of bundles that took an ordinary gap in writes for a stop, because it
 * was still open when the observation ended. Such a gap is shorter than the failure detection time,
 * whereas a stop was only concluded after a wait of seconds.
 */
final class FalseStops {
  private static final int LONG_DETECTIONS = 3;

  private FalseStops() {}

  /** Whether a figure reports a stop, which may be a false one. */
  static boolean mayAffect(CitedFigure figure, Rules rules) {
    Double value = figure.value();
    if (rules.closesLastGap() || !figure.id().experiment().equals("outage") || value == null) {
      return false;
    }
    boolean hasRemark = figure.id().metric().endsWith(".p50") && !figure.note().isEmpty();
    return figure.atLeast() || hasRemark || (countsLongOnes(figure) && value > 0);
  }

  private static boolean countsLongOnes(CitedFigure figure) {
    return figure.id().metric().endsWith(".above-3-detections");
  }

  /** Returns the correction of a figure that a false stop {@link #mayAffect}, if it needs one. */
  static Optional<String> correction(CitedFigure figure, List<OutageFinding> clusters) {
    double value = Objects.requireNonNull(figure.value());
    List<Seen> all = gaps(clusters, figure.id().cell(), figure.id().metric().split("\\.", 2)[0]);
    long wrong = all.stream().filter(Seen::isFalseStop).count();
    long stops = all.stream().filter(one -> !one.gap().ended()).count() - wrong;
    String cause =
        "correction: an ordinary gap at the end of "
            + (wrong == 1 ? "one trial" : wrong + " trials")
            + " was taken for a stop, so ";
    if (wrong == 0 || (figure.id().isSingleTrial() && value >= all.get(0).detectionMs())) {
      return Optional.empty();
    }
    return Optional.of(
        countsLongOnes(figure)
            ? cause + "the right count is " + all.stream().filter(Seen::isLong).count()
            : cause + "writes resumed in " + (all.size() - stops) + " of " + all.size());
  }

  private record Seen(OutageFinding.Gap gap, long detectionMs) {
    boolean isFalseStop() {
      return !gap.ended() && gap.lengthNs() < TimeUnit.MILLISECONDS.toNanos(detectionMs);
    }

    boolean isLong() {
      return gap.ended()
          ? gap.lengthNs() > TimeUnit.MILLISECONDS.toNanos(LONG_DETECTIONS * detectionMs)
          : !isFalseStop();
    }
  }

  private static List<Seen> gaps(List<OutageFinding> clusters, String cell, String event) {
    List<Seen> gaps = new ArrayList<>();
    for (OutageFinding cluster : clusters) {
      for (OutageFinding.Trial trial : cluster.trials()) {
        OutageFinding.Gap gap = trial.gap();
        if (gap != null && cluster.cell().equals(cell) && trial.event().label().equals(event)) {
          gaps.add(new Seen(gap, cluster.detectionMs()));
        }
      }
    }
    return gaps;
  }
}
